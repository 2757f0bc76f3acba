package io.fencegate.cluster.maintenance;

import io.aeron.cluster.ClusterBackup;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

/**
 * Monitors the {@link ClusterBackup} that copies the leader's snapshot and log into this node's directory.
 *
 * <p>The copy has its own thread; this class runs on the maintenance thread.
 */
final class LogCopy implements AutoCloseable {
    private static final long QUERY_DELAY_MS = 1000;

    private final ClusterBackup copy;
    private final CountersReader counters;
    private final int stateId;
    private final int positionId;
    private final AtomicCounter queryDeadlineMs;

    LogCopy(final ClusterBackup copy, final CountersReader counters) {
        this.copy = copy;
        this.counters = counters;
        stateId = copy.context().stateCounter().id();
        positionId = copy.context().liveLogPositionCounter().id();
        queryDeadlineMs = new AtomicCounter(
                counters.valuesBuffer(),
                copy.context().nextQueryDeadlineMsCounter().id());
    }

    /** Returns whether the snapshot has been copied, and the log up to this position. */
    boolean hasReached(final long logPosition) {
        return counters.getCounterValue(stateId) == ClusterBackup.State.BACKING_UP.code()
                && counters.getCounterValue(positionId) >= logPosition;
    }

    /**
     * Has the copy query the cluster again soon. It learns of a new term only from a query, and makes one by itself only
     * once an hour, or when its source fails.
     */
    void querySoon(final long nowMs) {
        queryDeadlineMs.set(Math.min(queryDeadlineMs.get(), nowMs + QUERY_DELAY_MS));
    }

    @Override
    public void close() {
        CloseHelper.close(copy);
    }
}
