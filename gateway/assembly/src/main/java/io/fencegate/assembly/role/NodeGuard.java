package io.fencegate.assembly.role;

import io.fencegate.assembly.control.HostReports;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.assembly.start.NodeFacts;
import io.fencegate.assembly.start.NodeFacts.Node;
import io.fencegate.assembly.start.NodeFacts.Scope;
import io.fencegate.assembly.start.StartRules;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusReport;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.membership.DirectoryState;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.startup.WriterOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Keeps Raft nodes from serving an earlier state when no peer is left to notice it. Methods throw
 * {@link AssemblyException}.
 *
 * <pre>
 *   NODE/writer.origin   a {@link WriterOrigin}, by which a copy is recognised; a directory without it is no copy
 *   NODE/state.lost      the proof that the node lacks a part of its cluster's history
 * </pre>
 *
 * <p>One thread at a time, except for {@link #condemn} and {@link #onProof}.
 */
public final class NodeGuard {
    /** What the operator of a {@code fencegate server} does about an earlier state. */
    public static final String RESTORE = "stop all hosts, and restore the cluster from the newest backup or directory:"
            + " see \"Restore a cluster\" in docs/operate/recovery.md";

    /** The same for a sequencer that runs by itself. */
    public static final String REBUILD = "see \"Rebuild the sequencer\" in docs/reference/role-procedures.md";

    /** The same for the members of a gateway that runs by itself. */
    public static final String REFOUND = "see \"Restore a cluster\" in docs/operate/recovery.md";

    private static final String LOST = "state.lost";
    private static final Duration PEER_INTERVAL = Duration.ofMillis(500);
    private static final Duration CREATION_INTERVAL = Duration.ofMillis(100);

    /** A minute, because tasks run about once a second. */
    private static final int RUNS_PER_RENEWAL = 60;

    private final List<Path> nodes;
    private final String remedy;
    private long runs;
    private volatile AssemblyException condemned;

    /**
     * Guards the nodes that one process runs.
     *
     * @param nodes their directories
     * @param remedy what the operator does if they are an earlier state
     */
    public NodeGuard(final List<Path> nodes, final String remedy) {
        this.nodes = nodes;
        this.remedy = remedy;
    }

    /** Returns the directories that nodes can have in a role's directory. */
    public static List<Path> nodesIn(final Path role) {
        return IntStream.range(0, NodeConfig.MEMBERS_MAX)
                .mapToObj(node -> role.resolve("node" + node))
                .toList();
    }

    /** Returns whether a node has a log, or files that its start will report as damaged. */
    static boolean hasLog(final Path node) {
        try {
            final Membership membership = Membership.read(node.resolve("cluster"));
            return membership == null
                    ? Files.exists(node.resolve("archive"))
                    : membership.state() != DirectoryState.EMPTY;
        } catch (final CorruptFileException | UncheckedIOException reportedByTheNode) {
            return true;
        }
    }

    /**
     * Returns once {@link StartRules} let the nodes start.
     *
     * @param cluster the one that they belong to
     * @param obstacle returns why no new cluster may form now, or an empty string
     */
    public void awaitStart(
            final Plan plan,
            final MemberAddresses cluster,
            final Supplier<String> obstacle,
            final Components components) {
        final List<MemberAddress> members = cluster.listed(plan.configuration());
        final Scope scope =
                plan.node().isEmpty() ? Scope.ALL_NODES : members.size() == 1 ? Scope.ONLY_NODE : Scope.ONE_OF_SEVERAL;
        final List<Node> found = nodes.stream()
                .map(node -> new Node(hasLog(node), isCopy(node), Files.exists(node.resolve(LOST))))
                .toList();
        final Runnable wait = switch (StartRules.decide(
                new NodeFacts(scope, found, () -> obstacle.get().isEmpty()))) {
            case START -> () -> {};
            case AWAIT_CREATION -> () -> awaitCreation(obstacle, components);
            case AWAIT_MAJORITY -> () -> awaitMajority(plan, members, cluster, components);
            case REFUSE_ROLLED_BACK -> throw lost(storedProof());
            case REFUSE_COPY -> throw new AssemblyException(FailureKind.INVALID, copyText(copies(), ""));
            case REFUSE_NOT_CREATED ->
                throw new AssemblyException(FailureKind.INVALID, "the sequencer " + obstacle.get());
        };
        wait.run();
    }

    private void awaitCreation(final Supplier<String> obstacle, final Components components) {
        String reported = "";
        for (String reason = obstacle.get(); !reason.isEmpty() && !hasLog(nodes.getFirst()); reason = obstacle.get()) {
            if (!reason.equals(reported)) {
                reported = reason;
                components.listener().onBackgroundEvent(Event.info("this host " + reason));
            }
            components.pause(CREATION_INTERVAL);
        }
    }

    private void awaitMajority(
            final Plan plan,
            final List<MemberAddress> members,
            final MemberAddresses cluster,
            final Components components) {
        final int node = plan.node().getAsInt();
        final HostReports reports = new HostReports(cluster.sealingOf(plan));
        components
                .listener()
                .onBackgroundEvent(
                        Event.warning(
                                copyText(
                                        nodes,
                                        " It starts once a majority serves without it, and it can reach that majority on TCP port P+2.")));
        while (!copies().isEmpty()
                && IntStream.range(0, members.size())
                        .noneMatch(other -> other != node && isReady(members.get(other), cluster.role(), reports))) {
            components.pause(PEER_INTERVAL);
        }
    }

    /** Returns whether a node is a copy, or has a proof that it lacks a part of its history. */
    public boolean mayBeOutdated() {
        return !proofs().isEmpty() || !copies().isEmpty();
    }

    /** Takes the operator's word that copies lack nothing. */
    public void acceptCopies() {
        copies().forEach(node -> originOf(node).renew());
    }

    /** Makes the directories originals, and every earlier state of them a copy: now, once a minute, and at the end. */
    public void keepOriginal(final Components components) {
        nodes.stream().filter(Files::isDirectory).forEach(node -> originOf(node).renew());
        components.<AutoCloseable>add(() -> renewOriginals(components.listener()));
        components.addTask(() -> {
            if (++runs % RUNS_PER_RENEWAL == 0) {
                renewOriginals(components.listener());
            }
        });
    }

    /** A copy that has taken the place of a running node's directory stays a copy. */
    private void renewOriginals(final AssemblyListener listener) {
        try {
            final List<Path> copies = copies();
            nodes.stream()
                    .filter(node -> Files.isDirectory(node) && !copies.contains(node))
                    .forEach(node -> originOf(node).renew());
        } catch (final UncheckedIOException unusable) {
            listener.onBackgroundEvent(Event.warning(
                    "a copy of this directory may pass for the original: " + FailureText.describe(unusable)));
        }
    }

    /** Stops the process within about a second of {@link #onProof}, so that the other nodes learn of the proof too. */
    public void stopAtProof(final Components components) {
        components.addTask(() -> {
            if (condemned != null) {
                throw condemned;
            }
        });
    }

    /** Stops the process at once if {@link #onProof} was called. Any thread may call this. */
    public void stopIfCondemned(final AssemblyListener listener) {
        if (condemned != null) {
            listener.onFatalFailure(FailureKind.INVALID, condemned.getMessage(), null);
        }
    }

    /** Stores a proof that the nodes lack a part of their history, and returns whether that has succeeded. */
    public boolean onProof(final String finding) {
        condemned = condemn(finding);
        return nodes.stream().filter(Files::isDirectory).allMatch(node -> Files.exists(node.resolve(LOST)));
    }

    /** Stores a proof that the nodes lack a part of their history, and returns the error with which they stop. */
    public synchronized AssemblyException condemn(final String finding) {
        final String proof = finding + ". It would repeat tokens and grant held locks, so " + remedy;
        try {
            for (final Path node : nodes) {
                if (Files.isDirectory(node)) {
                    SyncedFile.replace(node.resolve(LOST), proof);
                }
            }
        } catch (final IOException unwritable) {
            return lost(proof + " (this could not be stored: " + FailureText.describe(unwritable) + ")");
        }
        return lost(proof);
    }

    private String storedProof() {
        try {
            return new String(Files.readAllBytes(proofs().getFirst()), StandardCharsets.UTF_8);
        } catch (final IOException unreadable) {
            return FailureText.describe(unreadable);
        }
    }

    private AssemblyException lost(final String proof) {
        return new AssemblyException(
                FailureKind.INVALID,
                "this directory was rolled back, or created in the place of a lost one: " + proof
                        + ". If the proof is a ticket of another deployment with this seal key, or no earlier holder or"
                        + " write matters, run: rm " + textOf(proofs()));
    }

    private List<Path> proofs() {
        return nodes.stream()
                .map(node -> node.resolve(LOST))
                .filter(Files::exists)
                .toList();
    }

    private List<Path> copies() {
        return nodes.stream().filter(NodeGuard::isCopy).toList();
    }

    private static boolean isCopy(final Path node) {
        return Files.exists(originFile(node)) && hasLog(node) && !originOf(node).isOriginal();
    }

    private String copyText(final List<Path> copies, final String wait) {
        return "this directory is a copy, and may lack later leases and writes: dir=" + copies.get(0) + "." + wait
                + " If it was only moved, and the original has not run since, delete the original and run: rm "
                + textOf(copies.stream().map(NodeGuard::originFile).toList()) + ". Otherwise " + remedy;
    }

    private static boolean isReady(final MemberAddress member, final String role, final HostReports reports) {
        return reports
                .ask(HostPort.parse("member", member.endpoint(member.ingressPort()), 0))
                .thenApply(StatusReport::servers)
                .exceptionally(down -> List.of())
                .join()
                .stream()
                .anyMatch(server -> role.equals(server.get("role")) && "READY".equals(server.get("state")));
    }

    private static WriterOrigin originOf(final Path node) {
        return WriterOrigin.of(new JournalDirectory(node));
    }

    private static Path originFile(final Path node) {
        return new JournalDirectory(node).writerOrigin();
    }

    private static String textOf(final List<Path> files) {
        return files.stream().map(Path::toString).collect(Collectors.joining(" "));
    }
}
