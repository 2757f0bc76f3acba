package io.fencegate.cluster.latency;

import io.aeron.Aeron;
import io.aeron.Counter;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Publishes a node's sync and commit times in the counters file of its media driver.
 *
 * <p>It has a thread and an Aeron client of its own, because a hung disk blocks all the others.
 */
public final class LatencyCounters implements Agent {
    static final long INTERVAL_MS = 200;

    private static final int SYNC_TYPE_ID = 5290;
    private static final int COMMIT_TYPE_ID = 5291;
    private static final int COMMIT_PENDING_TYPE_ID = 5292;

    /** The counters' names, by type ID. */
    public static final Map<Integer, String> NAMES =
            Map.of(SYNC_TYPE_ID, "syncNs", COMMIT_TYPE_ID, "commitNs", COMMIT_PENDING_TYPE_ID, "commitPendingNs");

    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(1);

    /** A pause of the whole process can make one sync look slow, but not for this many samples. */
    private static final int STALL_SAMPLES = 5;

    /** Covers the timeouts of Aeron that expire after the disk has recovered. */
    private static final long STALL_MEMORY_NS = TimeUnit.SECONDS.toNanos(20);

    private final Aeron aeron;
    private final OperationTimer syncs;
    private final OperationTimer commits;
    private final Counter sync;
    private final Counter commit;
    private final Counter commitPending;
    private int stalledSamples;
    private volatile long stalledNs = System.nanoTime() - STALL_MEMORY_NS;

    LatencyCounters(final Aeron aeron, final OperationTimer syncs, final OperationTimer commits) {
        this.aeron = aeron;
        this.syncs = syncs;
        this.commits = commits;
        sync = add(SYNC_TYPE_ID);
        commit = add(COMMIT_TYPE_ID);
        commitPending = add(COMMIT_PENDING_TYPE_ID);
    }

    @Override
    public int doWork() {
        aeron.conductorAgentInvoker().invoke();
        if (aeron.isClosed()) {
            throw new AgentTerminationException("the Aeron client of the latency counters is closed");
        }
        final long nowNs = System.nanoTime();
        sync.setRelease(syncs.durationNs(nowNs));
        commit.setRelease(commits.durationNs(nowNs));
        commitPending.setRelease(commits.pendingNs(nowNs));
        stalledSamples = sync.getPlain() >= STALL_NS ? Math.min(stalledSamples + 1, STALL_SAMPLES) : 0;
        if (stalledSamples == STALL_SAMPLES) {
            stalledNs = nowNs;
        }
        return 0;
    }

    @Override
    public String roleName() {
        return "latency-counters";
    }

    /** Any thread. */
    boolean hasDiskStalled() {
        return System.nanoTime() - stalledNs < STALL_MEMORY_NS;
    }

    private Counter add(final int typeId) {
        return aeron.addCounter(typeId, NAMES.get(typeId));
    }
}
