package io.fencegate.verification.simulator.sequencer;

import io.fencegate.codecs.wire.GrantedDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.RaiseFloorDecoder;
import io.fencegate.codecs.wire.RaiseFloorEncoder;
import io.fencegate.codecs.wire.StandingDecoder;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.TokenClock;
import io.fencegate.sequencer.service.RollbackEvidence;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks what the nodes take for proof of a rollback, with the properties of {@code LostSequencer.tla}.
 *
 * <ul>
 *   <li>A sequencer that has lost nothing since it was created, restored or rebuilt finds no proof.
 *   <li>A ticket that the log has granted is no proof, whatever else was lost.
 *   <li>A ticket that a rollback has lost from the last term of its snapshot is proof, until a floor is bound.
 * </ul>
 *
 * <p>One thread.
 */
final class ProofChecker {
    /** The rest of a term's tokens are skipped by the election after a rollback, and never issued again. */
    private record Snapshot(int size, long tokenHighest, Set<Ticket> laterInTerm) {}

    private record Ticket(String resource, long token, long clientId, long seal) {}

    private static final Snapshot NONE = new Snapshot(0, 0, Set.of());

    private final FaultCounters counters;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GrantedDecoder granted = new GrantedDecoder();
    private final StandingDecoder standing = new StandingDecoder();
    private final RaiseFloorDecoder raiseFloor = new RaiseFloorDecoder();

    /** The log's sealed tickets and their positions. Those that need no entry of this log are at 0. */
    private final Map<Ticket, Integer> positions = new LinkedHashMap<>();

    private Snapshot saved = NONE;
    private Snapshot rolledBackTo = NONE;
    private boolean continuesSaved;
    private boolean isIntact = true;

    /** Seals that are bound to another floor than the registered one do not verify, and so prove nothing. */
    private boolean mayHaveBoundFloor;

    private int examined;
    private String violation;

    ProofChecker(final FaultCounters counters) {
        this.counters = counters;
    }

    /** Returns a description of the first violation, or null. */
    String violation() {
        return violation;
    }

    /** Returns whether the last loss was a rollback. */
    boolean isRolledBack() {
        return rolledBackTo != NONE;
    }

    void onEgress(final int position, final byte[] message) {
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        final int template = header.wrap(buffer, 0).templateId();
        if (template == StandingDecoder.TEMPLATE_ID) {
            mayHaveBoundFloor |= standing.wrapAndApplyHeader(buffer, 0, header).token() >= TokenClock.START;
        } else if (template == GrantedDecoder.TEMPLATE_ID) {
            granted.wrapAndApplyHeader(buffer, 0, header);
            onGranted(position);
        }
    }

    private void onGranted(final int position) {
        if (granted.seal() == 0) {
            return;
        }
        final Ticket ticket = new Ticket(granted.resource(), granted.token(), granted.clientId(), granted.seal());
        positions.putIfAbsent(ticket, position);
        if (continuesSaved
                && ticket.token() > saved.tokenHighest()
                && Token.term(ticket.token()) == Token.term(saved.tokenHighest())) {
            saved.laterInTerm().add(ticket);
        }
    }

    /**
     * Called after a node has applied a command.
     *
     * @param restored the position of the snapshot that the node started from, or 0
     * @param evidence what it has found in the command, or null
     */
    void onCommand(final int position, final byte[] command, final int restored, final RollbackEvidence evidence) {
        final Ticket ticket = ticketIn(command);
        if (evidence != null && isIntact) {
            report("a sequencer that has lost nothing finds proof of a rollback: " + evidence.finding());
        }
        if (evidence != null && position > examined) {
            counters.count(ticket == null ? FaultKind.PROVEN_BY_CHECK_IN : FaultKind.PROVEN_BY_TICKET);
        }
        examined = Math.max(examined, position);
        // A node's own snapshot does not store the tokens that elections have skipped.
        final boolean hasSeenElection = restored <= rolledBackTo.size();
        if (evidence == null
                && ticket != null
                && hasSeenElection
                && !mayHaveBoundFloor
                && rolledBackTo.laterInTerm().contains(ticket)) {
            report("a sequencer that was rolled back ignores a lost ticket: token=" + Token.describe(ticket.token()));
        }
    }

    /** Presents every ticket of the log to a node that has applied all of it. The node must not be used afterwards. */
    void presentAll(final SimulatedNode node) {
        long requestId = 0;
        for (final Ticket ticket : positions.keySet()) {
            if (node.findsProofIn(presentation(ticket, ++requestId))) {
                report("a sequencer takes its own ticket for proof of a rollback: token="
                        + Token.describe(ticket.token()));
            }
        }
    }

    void onSaved(final int size, final long tokenHighest) {
        saved = new Snapshot(size, tokenHighest, new HashSet<>());
        continuesSaved = tokenHighest > 0;
    }

    /** The log has lost all but its first entries. */
    void onLost(final int kept) {
        positions.values().removeIf(position -> position > kept);
        onLoss(kept);
    }

    /** The log is another one. The nodes replay it, if it has entries. */
    void onReplaced() {
        positions.clear();
        onLoss(0);
    }

    /** The replacement is the last snapshot. */
    void onRolledBack() {
        rolledBackTo = saved;
    }

    /** The replacement was restored or rebuilt, and expects the holders of the lost one. */
    void onRecovered() {
        isIntact = true;
    }

    /** The next log begins at position 0, with the final state of this one. */
    void onContinued() {
        positions.replaceAll((ticket, position) -> 0);
        examined = 0;
    }

    private void onLoss(final int kept) {
        examined = Math.min(examined, kept);
        rolledBackTo = NONE;
        continuesSaved = false;
        isIntact = false;
    }

    private Ticket ticketIn(final byte[] command) {
        final UnsafeBuffer buffer = new UnsafeBuffer(command);
        if (header.wrap(buffer, 0).templateId() != RaiseFloorDecoder.TEMPLATE_ID) {
            return null;
        }
        raiseFloor.wrapAndApplyHeader(buffer, 0, header);
        return new Ticket(raiseFloor.resource(), raiseFloor.token(), raiseFloor.provenClientId(), raiseFloor.proof());
    }

    private static byte[] presentation(final Ticket ticket, final long requestId) {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = new RaiseFloorEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .clientId(Auditor.CLIENT)
                .requestId(requestId)
                .proof(ticket.seal())
                .token(ticket.token())
                .provenClientId(ticket.clientId())
                .resource(ticket.resource())
                .encodedLength();
        return Arrays.copyOf(buffer.byteArray(), MessageHeaderEncoder.ENCODED_LENGTH + length);
    }

    private void report(final String description) {
        if (violation == null) {
            violation = description;
        }
    }
}
