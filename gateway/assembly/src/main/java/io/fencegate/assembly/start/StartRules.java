package io.fencegate.assembly.start;

import static io.fencegate.assembly.start.BootstrapFacts.Decision.ALLOW;
import static io.fencegate.assembly.start.BootstrapFacts.Decision.REFUSE_DATA_BESIDE_RESTORE;
import static io.fencegate.assembly.start.BootstrapFacts.Decision.REFUSE_LOG_LOST;
import static io.fencegate.assembly.start.BootstrapFacts.Decision.REFUSE_NOT_CREATED;

import io.fencegate.assembly.start.LayoutFacts.Content;
import io.fencegate.assembly.start.LayoutFacts.Kind;
import io.fencegate.assembly.start.NodeFacts.Node;
import io.fencegate.assembly.start.NodeFacts.Scope;
import java.util.Set;

/**
 * Decides whether a data directory may start, for every preset. A start asks in the order of these methods. In each,
 * the first rule that applies decides. These classes read the facts, and turn a refusal into its error:
 *
 * <pre>
 *   LayoutFacts      LayoutCheck
 *   NodeFacts        NodeGuard
 *   BootstrapFacts   Creation, HostBootstrap
 *   StartFacts       GatewayStart
 * </pre>
 *
 * <p>Before that, {@code HostChecks} compares a host of a cluster with the other hosts.
 *
 * <p>Deterministic and stateless.
 */
public final class StartRules {
    private StartRules() {}

    /** Decides whether a directory has the shape that is asked for. Any other would start without its fences or leases. */
    public static LayoutFacts.Decision decide(final LayoutFacts facts) {
        final Set<Content> contents = facts.contents();
        if (contents.contains(Content.SPLIT_PLAN)) {
            return LayoutFacts.Decision.REFUSE_UNFINISHED_SPLIT;
        }
        if (facts.partitions().differs()) {
            return LayoutFacts.Decision.REFUSE_PARTITION_COUNT;
        }
        if (contents.contains(Content.LOST_PARTITION)) {
            return LayoutFacts.Decision.REFUSE_LOST_PARTITION;
        }
        final boolean hasMembers = contents.contains(Content.MEMBER_JOURNAL);
        if (facts.kind() == Kind.SINGLE && (hasMembers || facts.members().stored() > 0)) {
            return LayoutFacts.Decision.REFUSE_MEMBERS_AS_SINGLE;
        }
        if (facts.members().differs()) {
            return LayoutFacts.Decision.REFUSE_MEMBER_COUNT;
        }
        if (facts.kind() == Kind.REPLICATED && contents.contains(Content.PARTIAL_IMPORT)) {
            return LayoutFacts.Decision.REFUSE_UNFINISHED_IMPORT;
        }
        if (facts.kind() == Kind.REPLICATED && contents.contains(Content.SINGLE_JOURNAL) && !hasMembers) {
            return LayoutFacts.Decision.REFUSE_SINGLE_AS_MEMBER;
        }
        return facts.sequencerNodes().differs() ? LayoutFacts.Decision.REFUSE_NODE_COUNT : LayoutFacts.Decision.FITS;
    }

    /** Decides about Raft directories, which must not serve an earlier state when no peer is left to notice it. */
    public static NodeFacts.Decision decide(final NodeFacts facts) {
        final long logs = facts.nodes().stream().filter(Node::hasLog).count();
        final long copies = facts.nodes().stream().filter(Node::isCopy).count();
        if (facts.nodes().stream().anyMatch(Node::isRolledBack)) {
            return NodeFacts.Decision.REFUSE_ROLLED_BACK;
        }
        if (facts.scope() == Scope.ONE_OF_SEVERAL) {
            // An empty node copies the log of its peers. If none has one, each applies the bootstrap rules.
            return copies > 0 ? NodeFacts.Decision.AWAIT_MAJORITY : NodeFacts.Decision.START;
        }
        if (logs == 0 && !facts.mayBootstrap().getAsBoolean()) {
            return facts.scope() == Scope.ONLY_NODE
                    ? NodeFacts.Decision.AWAIT_CREATION
                    : NodeFacts.Decision.REFUSE_NOT_CREATED;
        }
        // Originals find out whether a minority of copies is outdated.
        return 2 * copies > logs ? NodeFacts.Decision.REFUSE_COPY : NodeFacts.Decision.START;
    }

    /** Decides whether a new sequencer may form. One that replaces a lost one by mistake grants held locks. */
    public static BootstrapFacts.Decision decide(final BootstrapFacts facts) {
        final boolean isCreated = !facts.isFirstNode() || facts.isRequested();
        return switch (facts.kind()) {
            case SEQUENCER -> allowIf(isCreated || facts.hasGrantDelay(), REFUSE_NOT_CREATED);
            case HOST ->
                facts.hasServed() && !facts.hasGrantDelay() ? REFUSE_LOG_LOST : allowIf(isCreated, REFUSE_NOT_CREATED);
            case RESTORED_HOST -> ALLOW;
            case BESIDE_RESTORED_HOST ->
                allowIf(!facts.hasServed() && !facts.isRequested(), REFUSE_DATA_BESIDE_RESTORE);
        };
    }

    /** Decides about a gateway's journals and its token floor. It asks only for a response that the facts lack. */
    public static StartDecision decide(final StartFacts facts) {
        return new JournalRules(facts).decide();
    }

    private static BootstrapFacts.Decision allowIf(final boolean isAllowed, final BootstrapFacts.Decision refusal) {
        return isAllowed ? ALLOW : refusal;
    }
}
