package io.fencegate.cluster.latency;

import io.aeron.Aeron;
import io.fencegate.cluster.config.ClusterThread;
import io.fencegate.cluster.config.NodeConfig;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingIdleStrategy;

/**
 * The sync and commit times of a node, and the threads that measure and publish them. A node that does not sync its log
 * has neither thread.
 *
 * <p>Start and close it on one thread. Any thread may call the accessors.
 */
public final class NodeLatency implements AutoCloseable {
    private static final int CLOSE_RETRY_MS = 5;

    private final OperationTimer syncs = new OperationTimer();
    private final OperationTimer commits = new OperationTimer();
    private final NodeConfig config;
    private final ErrorHandler errors;
    private Aeron aeron;
    private volatile LatencyCounters counters;
    private AgentRunner probeRunner;
    private AgentRunner countersRunner;

    /** Creates the timers without starting a thread. */
    public NodeLatency(final NodeConfig config, final ErrorHandler errors) {
        this.config = config;
        this.errors = errors;
    }

    /**
     * Starts the threads.
     *
     * @param client for the node's running media driver, with a conductor invoker
     * @param directory for the probe's file, on the disk of the log
     */
    public void start(final Aeron.Context client, final Path directory) {
        if (config.storage().fileSyncLevel() > 0) {
            aeron = Aeron.connect(client);
            counters = new LatencyCounters(aeron, syncs, commits);
            probeRunner = run(new SyncProbe(directory, syncs, errors), SyncProbe.INTERVAL_MS, "probe");
            countersRunner = run(counters, LatencyCounters.INTERVAL_MS, "latency");
        }
    }

    /** {@return how long a sync takes now, or 0 if that is not measured} */
    public long syncNs() {
        return syncs.durationNs(System.nanoTime());
    }

    /** {@return the timer that the consensus thread runs} */
    public OperationTimer commits() {
        return commits;
    }

    /** {@return whether syncs have recently been slow enough to explain a timeout in Aeron} */
    public boolean hasDiskStalled() {
        return counters != null && counters.hasDiskStalled();
    }

    /** Waits for a sync in progress, which the counters show until then. */
    @Override
    public void close() {
        CloseHelper.closeAll(() -> stop(probeRunner), () -> stop(countersRunner), aeron);
    }

    private AgentRunner run(final Agent agent, final long intervalMs, final String label) {
        final AgentRunner runner = new AgentRunner(
                new SleepingIdleStrategy(TimeUnit.MILLISECONDS.toNanos(intervalMs)), errors, null, agent);
        final ThreadFactory threads = config.threading().factories().apply(ClusterThread.MAINTENANCE);
        final Thread thread = threads.newThread(runner);
        thread.setName(config.role().threadPrefix() + "-" + config.memberId() + "-" + label);
        thread.start();
        return runner;
    }

    /** The runner interrupts its thread after the timeout, which ends a sleep. */
    private static void stop(final AgentRunner runner) {
        if (runner != null) {
            runner.close(CLOSE_RETRY_MS, Thread::interrupt);
        }
    }
}
