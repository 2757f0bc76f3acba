package io.fencegate.benchmarks.sequencer;

import io.aeron.cluster.service.ClusteredService;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.BlockingCalls;
import io.fencegate.benchmarks.driver.Exchange;
import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.local.Gate;
import io.fencegate.benchmarks.peers.client.EchoSession;
import io.fencegate.benchmarks.peers.server.EchoService;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.cluster.NodeListener.Reason;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.core.grant.SealKey;
import io.fencegate.sequencer.SequencerCluster;
import io.fencegate.sequencer.SequencerConfig;
import io.fencegate.sequencer.SequencerNode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;

/**
 * A sequencer and an {@link EchoService} cluster of as many nodes, in this process. Their clients share another media
 * driver. The product's own code assembles both from the same settings. Only the service differs, and the sequencer's
 * also has a timer every 100 ms. One thread.
 */
final class ClusterPair implements AutoCloseable {
    private static final String KEY = "000102030405060708090a0b0c0d0e0f";
    private static final long LEADER_TIMEOUT_MS = 30_000;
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
    private EchoSession echo;
    private FencegateClient client;

    /**
     * Starts both clusters, waits for their leaders, and connects a client to each.
     *
     * @param directory for their logs, on the disk that is measured
     * @param memory for the buffers of their drivers
     */
    ClusterPair(
            final int nodes,
            final Path directory,
            final Path memory,
            final Supplier<? extends ClusteredService> baselineServices) {
        try {
            driver = MediaDriver.launch(new MediaDriver.Context()
                    .aeronDirectoryName(memory.resolve("clients").toString())
                    .threadingMode(ThreadingMode.SHARED)
                    .sharedIdleStrategy(Idling.YIELD.strategy())
                    .dirDeleteOnShutdown(true));
            subject = SequencerCluster.launch(
                    configs(nodes, directory.resolve("sequencer"), memory.resolve("sequencer"), subjectGate),
                    this::onStopped);
            baseline = SequencerCluster.launchHosting(
                    configs(nodes, directory.resolve("floor"), memory.resolve("floor"), baselineGate),
                    baselineServices,
                    this::onStopped);
            if (!subject.awaitLeader(LEADER_TIMEOUT_MS) || !baseline.awaitLeader(LEADER_TIMEOUT_MS)) {
                throw new WrongResponseException("no leader: nodes=" + nodes + " waitedMs=" + LEADER_TIMEOUT_MS);
            }
            echo = new EchoSession(
                    driver.aeronDirectoryName(),
                    baseline.ingressEndpoints(),
                    new BackoffIdleStrategy(
                            10, 20, TimeUnit.MICROSECONDS.toNanos(1), TimeUnit.MILLISECONDS.toNanos(1)));
            client = FencegateClient.connect(
                    ClientConfig.of(driver.aeronDirectoryName()).withSequencer(subject.ingressEndpoints()));
        } catch (final Throwable t) {
            CloseHelper.quietClose(this);
            throw t;
        }
    }

    /** Measures so many exchanges with the sequencer, beside the gated baseline. */
    Block ofSubject(final Exchange.Timed exchange, final int count) throws Exception {
        return alone(subjectGate, baselineGate, BlockingCalls.timedDriver(exchange, 0), count);
    }

    /** Measures so many echoes of a message, beside the gated sequencer. */
    Block ofBaseline(final byte[] message, final int count) throws Exception {
        return alone(baselineGate, subjectGate, BlockingCalls.driver(() -> echo.exchange(message), 0), count);
    }

    /** Opens one gate and closes the other, and measures once every thread is awake. An election invalidates the block. */
    private Block alone(final Gate open, final Gate closed, final LoadDriver load, final int count) throws Exception {
        closed.open(false);
        open.open(true);
        stayAlive();
        load.run(Long.MAX_VALUE, AWAKENING_NS);
        final String leaders = leaders();
        final long cpuNs = closed.cpuNs();
        load.run(count, Long.MAX_VALUE);
        gatedCpuNs += closed.cpuNs() - cpuNs;
        final Block block = load.result();
        gatedNs += block.elapsedNs();
        checkSame(leaders, leaders());
        stayAlive();
        return block;
    }

    private static List<SequencerConfig> configs(
            final int nodes, final Path directory, final Path memory, final Gate gate) {
        // The shipped mode has more threads, which share their work only under its own idle strategies.
        final ThreadingConfig yielding = new ThreadingConfig(
                IdlePolicy.YIELD, thread -> Thread::new, shipped -> gate.before(Idling.YIELD.strategy()));
        return SequencerConfig.embedded(
                        PortFinder.members("localhost", nodes),
                        directory,
                        memory,
                        SealKey.Source.of(SealKey.parse(KEY)))
                .stream()
                .map(config -> config.withNode(node -> node.with(yielding)))
                .toList();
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

    /** Between two blocks: keeps both sessions alive, and fails if a node of either cluster has stopped. */
    private void stayAlive() {
        if (failure != null) {
            throw new WrongResponseException(failure);
        }
        echo.keepAlive();
        client.poll();
    }

    /** Called by the thread of a node that stopped. */
    private void onStopped(final int member, final Reason reason, final String fact, final Throwable cause) {
        failure = "a node stopped: reason=" + reason + " fact=" + fact + " cause=" + cause;
    }

    @Override
    public void close() {
        subjectGate.open(true);
        baselineGate.open(true);
        CloseHelper.closeAll(client, echo, baseline, subject, driver);
    }
}
