package io.fencegate.cluster.maintenance;

import io.aeron.cluster.ClusterBackup;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.CountersReader;

/**
 * Monitors the {@link ClusterBackup} that copies the leader's snapshot and log into this node's directory.
 *
 * <p>The copy has its own thread; this class runs on the maintenance thread.
 */
final class LogCopy implements AutoCloseable {
    private final ClusterBackup copy;
    private final CountersReader counters;
    private final int stateId;
    private final int positionId;

    LogCopy(final ClusterBackup copy, final CountersReader counters) {
        this.copy = copy;
        this.counters = counters;
        stateId = copy.context().stateCounter().id();
        positionId = copy.context().liveLogPositionCounter().id();
    }

    /** Returns whether the snapshot has been copied, and the log up to this position. */
    boolean hasReached(final long logPosition) {
        return counters.getCounterValue(stateId) == ClusterBackup.State.BACKING_UP.code()
                && counters.getCounterValue(positionId) >= logPosition;
    }

    @Override
    public void close() {
        CloseHelper.close(copy);
    }
}
