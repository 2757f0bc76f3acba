package io.fencegate.benchmarks.sequencer;

import io.aeron.cluster.service.ClusteredService;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.benchmarks.local.Gate;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.WrongResponseException;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.core.grant.SealKey;
import io.fencegate.sequencer.FreePorts;
import io.fencegate.sequencer.IdleMode;
import io.fencegate.sequencer.NodeStorage;
import io.fencegate.sequencer.SequencerCluster;
import io.fencegate.sequencer.SequencerConfig;
import io.fencegate.sequencer.SequencerNode;
import io.fencegate.sequencer.service.StopListener.StopReason;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * A sequencer and an {@link EchoService} cluster of as many nodes, in this process. Their clients share another media
 * driver. The product's own code assembles both from the same settings. Only the service differs, and the sequencer's
 * also has a timer every 100 ms. One thread.
 */
final class ClusterPair implements AutoCloseable {
    private static final String KEY = "000102030405060708090a0b0c0d0e0f";
    private static final long LEADER_TIMEOUT_MS = 30_000;
    private static final int AWAKENING = 3;
    private static final long AWAKENING_NS = 3 * Gate.CLUSTER_PARK_NS;
    private static final String NO_LEADER = "none";

    private final Gate subjectGate = Gate.ofCluster();
    private final Gate baselineGate = Gate.ofCluster();
    private long gatedCpuNs;
    private long gatedNs;
    private volatile String failure;
    private MediaDriver driver;
    private SequencerCluster subject;
    private SequencerCluster baseline;
    private EchoClient echo;
    private FencegateClient client;

    /**
     * Starts both clusters, waits for their leaders, and connects a client to each.
     *
     * @param directory for their logs, on the disk that is measured
     * @param memory for the buffers of their drivers
     * @param resource whose name sets the length of the baseline's messages
     */
    ClusterPair(
            final Shape shape,
            final Path directory,
            final Path memory,
            final String resource,
            final Supplier<? extends ClusteredService> baselineServices) {
        try {
            driver = MediaDriver.launch(new MediaDriver.Context()
                    .aeronDirectoryName(memory.resolve("clients").toString())
                    .threadingMode(ThreadingMode.SHARED)
                    .sharedIdleStrategy(shape.idling().strategy())
                    .dirDeleteOnShutdown(true));
            subject = SequencerCluster.launch(
                    shape.configs("sequencer", directory, memory), shape.behind(subjectGate), this::onStopped);
            baseline = SequencerCluster.launchHosting(
                    shape.configs("floor", directory, memory),
                    baselineServices,
                    shape.behind(baselineGate),
                    this::onStopped);
            if (!subject.awaitLeader(LEADER_TIMEOUT_MS) || !baseline.awaitLeader(LEADER_TIMEOUT_MS)) {
                throw new WrongResponseException("no leader: " + shape + " waitedMs=" + LEADER_TIMEOUT_MS);
            }
            echo = new EchoClient(driver.aeronDirectoryName(), baseline.ingressEndpoints(), resource);
            client = newClient();
        } catch (final Throwable t) {
            CloseHelper.quietClose(this);
            throw t;
        }
    }

    /** Another client of the sequencer, closed by whoever asks for it. */
    FencegateClient newClient() {
        subjectGate.open(true);
        return FencegateClient.connect(
                ClientConfig.of(driver.aeronDirectoryName()).withSequencer(subject.ingressEndpoints()));
    }

    /** A block of the sequencer, beside the gated baseline. */
    <T> T ofSubject(final Runnable awakening, final Supplier<T> block) {
        return alone(subjectGate, baselineGate, awakening, block);
    }

    /** A block of the baseline, beside the gated sequencer. */
    <T> T ofBaseline(final Supplier<T> block) {
        return alone(baselineGate, subjectGate, echo::exchange, block);
    }

    /**
     * Opens the one gate and closes the other, sends messages that do not count until every thread is awake, and measures.
     * A block within which either cluster had another leader, or an election, is void.
     */
    private <T> T alone(final Gate open, final Gate closed, final Runnable awakening, final Supplier<T> block) {
        closed.open(false);
        open.open(true);
        stayAlive();
        final long awakeNs = System.nanoTime() + AWAKENING_NS;
        for (int i = 0; i < AWAKENING || System.nanoTime() - awakeNs < 0; i++) {
            awakening.run();
        }
        final String leaders = leaders();
        final long cpuNs = closed.cpuNs();
        final long begunNs = System.nanoTime();
        final T measured = block.get();
        gatedNs += System.nanoTime() - begunNs;
        gatedCpuNs += closed.cpuNs() - cpuNs;
        checkSame(leaders, leaders());
        stayAlive();
        return measured;
    }

    /** Throws unless both clusters had a leader, and still have the same. */
    static void checkSame(final String before, final String after) {
        if (before.contains(NO_LEADER) || !before.equals(after)) {
            throw new WrongResponseException("an election invalidated the block: before=" + before + " after=" + after);
        }
    }

    /** Who leads both clusters, and in which terms. */
    String leaders() {
        return "sequencer:" + leader(subject) + ",floor:" + leader(baseline);
    }

    private static String leader(final SequencerCluster cluster) {
        return cluster.nodes().stream()
                .filter(SequencerNode::isLeader)
                .map(node -> node.memberId() + "@" + node.leadershipTerm())
                .reduce((one, other) -> one + "+" + other)
                .orElse(NO_LEADER);
    }

    /** Returns the gated cluster's CPU use over all blocks so far, in percent of one core. */
    double gatedPercent() {
        return gatedNs == 0 ? Double.NaN : 100.0 * gatedCpuNs / gatedNs;
    }

    /** The sequencer's client. */
    FencegateClient client() {
        return client;
    }

    /** The baseline's client. */
    EchoClient echo() {
        return echo;
    }

    /** Between two blocks: keeps both sessions alive, and fails if a node of either cluster has stopped. */
    private void stayAlive() {
        if (failure != null) {
            throw new WrongResponseException(failure);
        }
        echo.stayAlive();
        client.poll();
    }

    /** Returns a new idle strategy like that of the library's blocking calls. The clients of both clusters use it. */
    static IdleStrategy clientIdle() {
        return new BackoffIdleStrategy(10, 20, TimeUnit.MICROSECONDS.toNanos(1), TimeUnit.MILLISECONDS.toNanos(1));
    }

    /** Called by the thread of a node that stopped. */
    private void onStopped(final int member, final StopReason reason, final String fact, final Throwable cause) {
        failure = "a node stopped: reason=" + reason + " fact=" + fact + " cause=" + cause;
    }

    @Override
    public void close() {
        subjectGate.open(true);
        baselineGate.open(true);
        CloseHelper.closeAll(client, echo, baseline, subject, driver);
    }

    /**
     * What both clusters have in common.
     *
     * @param nodes 1, 3 or 5
     * @param fileSyncLevel of archive and cluster: 0 for the page cache, 1 for the disk
     * @param idling of the measured cluster and the clients' driver; {@link Idling#BACKOFF} is as shipped
     */
    record Shape(int nodes, int fileSyncLevel, Idling idling) {
        List<SequencerConfig> configs(final String name, final Path directory, final Path memory) {
            return SequencerConfig.embedded(
                            FreePorts.find("localhost", nodes),
                            directory.resolve(name),
                            memory.resolve(name),
                            SealKey.Source.of(SealKey.parse(KEY)))
                    .stream()
                    .map(this::synced)
                    // The shipped mode has more threads, which share their work only under its own idle strategies.
                    .map(config -> idling == Idling.BACKOFF ? config : config.withIdleMode(IdleMode.YIELD))
                    .toList();
        }

        /** Returns what replaces the shipped idle strategy of each thread. */
        UnaryOperator<IdleStrategy> behind(final Gate gate) {
            return shipped -> gate.before(idling == Idling.BACKOFF ? shipped : idling.strategy());
        }

        private SequencerConfig synced(final SequencerConfig config) {
            return config.withStorage(NodeStorage.of(config.directory(), config.aeronDirectory(), fileSyncLevel));
        }
    }
}
