package io.fencegate.verification.parts;

import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.core.grant.SealKey;
import io.fencegate.sequencer.SequencerConfig;
import io.fencegate.sequencer.SequencerNode;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

/**
 * The nodes of a sequencer in this process, on ports that they keep: each can be stopped, started, wiped, and set back to
 * what its disk held before. One thread.
 */
public final class Nodes implements AutoCloseable {
    private static final ClusterTimings TIMINGS = new ClusterTimings(50, 500, 200, 1000, 10_000);
    private static final int SESSIONS_MAX = 50;

    private final List<MemberAddress> members = new ArrayList<>();
    private final Queue<String> stops = new ConcurrentLinkedQueue<>();
    private final SequencerNode[] nodes;
    private final Path directory;
    private final SealKey.Source keys;

    public Nodes(final int size, final Path directory, final SealKey.Source keys) {
        this.directory = directory;
        this.keys = keys;
        final int portBase = PortFinder.inARow("localhost", size * MemberAddress.PORTS);
        for (int i = 0; i < size; i++) {
            members.add(MemberAddress.of("localhost", portBase + i * MemberAddress.PORTS));
        }
        nodes = new SequencerNode[size];
        startAll();
    }

    public String ingressEndpoints() {
        return MemberAddress.ingressEndpoints(members);
    }

    public Path aeronDirectory(final int memberId) {
        return config(memberId).aeronDirectory();
    }

    public void start(final int memberId) {
        nodes[memberId] = SequencerNode.launch(config(memberId), (member, reason, fact, cause) -> stops.add(fact));
    }

    public void startAll() {
        IntStream.range(0, nodes.length).forEach(this::start);
        awaitLeader();
    }

    public void stop(final int memberId) {
        CloseHelper.close(nodes[memberId]);
        nodes[memberId] = null;
    }

    public void stopAll() {
        CloseHelper.closeAll(Arrays.asList(nodes));
        Arrays.fill(nodes, null);
    }

    /** All nodes lose all that they ever knew. */
    public void wipeAll() {
        stopAll();
        IoUtil.delete(directory.toFile(), false);
        startAll();
    }

    public int awaitLeader() {
        Await.until("there is a leader", () -> leader() >= 0);
        return leader();
    }

    /** A node has applied as much of the log as the leader. */
    public void awaitApplied(final int memberId) {
        final long position = nodes[awaitLeader()].counters().positionApplied();
        Await.until(
                "node " + memberId + " has applied the log up to " + position,
                () -> nodes[memberId].counters().positionApplied() >= position);
    }

    /** Keeps what the disk of a stopped node holds. */
    public void keepDisk(final int memberId) {
        copy(disk(memberId), keptDisk(memberId));
    }

    /**
     * A stopped node's disk holds what was kept, and nothing that came later: that was never synced, and is lost. Only
     * its progress stays, which a node always syncs. Without that, its peers would find a rollback, not a power cut.
     */
    public void setDiskBack(final int memberId) {
        final Path progress = Path.of("cluster", "progress");
        try {
            Files.copy(
                    disk(memberId).resolve(progress),
                    keptDisk(memberId).resolve(progress),
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        IoUtil.delete(disk(memberId).toFile(), false);
        copy(keptDisk(memberId), disk(memberId));
    }

    @Override
    public void close() {
        stopAll();
        if (!stops.isEmpty()) {
            throw new AssertionError("a node stopped by itself: " + stops);
        }
    }

    private int leader() {
        return IntStream.range(0, nodes.length)
                .filter(i -> nodes[i] != null && nodes[i].isLeader())
                .findFirst()
                .orElse(-1);
    }

    private Path disk(final int memberId) {
        return directory.resolve("node" + memberId);
    }

    private Path keptDisk(final int memberId) {
        return directory.resolve("kept" + memberId);
    }

    private SequencerConfig config(final int memberId) {
        return SequencerConfig.of(
                        memberId,
                        members,
                        StorageConfig.of(
                                disk(memberId),
                                directory.resolveSibling(directory.getFileName() + "-aeron" + memberId),
                                0),
                        TIMINGS,
                        keys)
                .withNode(node -> node.with(ThreadingConfig.of(IdlePolicy.SLEEP)))
                .with(LoginConfig.anonymous(SESSIONS_MAX))
                .withTickMs(20);
    }

    private static void copy(final Path from, final Path to) {
        try (Stream<Path> files = Files.walk(from)) {
            for (final Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
