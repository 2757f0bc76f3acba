package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusterClock;

/**
 * Extends the leader timeout of a member whose duty cycles stall, which means that its host is overloaded. The leader's
 * may be too, and an election would add to the load.
 *
 * <p>Each stall adds twice its length, and the sum drains with time. One pause of the process therefore has little effect.
 *
 * <p>Runs on the consensus thread.
 */
final class Stalls {
    /** A duty cycle has stalled if it takes this part of the leader timeout. */
    private static final int STALLS_PER_TIMEOUT = 3;

    private static final int TIMEOUTS_MAX = 7;

    /** The extension shrinks by this part of the time that passes. */
    private static final int DRAIN_DIVISOR = 6;

    private final long timeoutNs;
    private final ClusterClock clock;
    private boolean hasStarted;
    private long cycleEndNs;
    private long sumNs;
    private long extensionNs;

    Stalls(final long timeoutNs, final ClusterClock clock) {
        this.timeoutNs = timeoutNs;
        this.clock = clock;
    }

    /** Called at the end of each duty cycle. */
    void onDutyCycle(final ElectionState state) {
        final long nowNs = clock.timeNanos();
        final long cycleNs = hasStarted ? nowNs - cycleEndNs : 0;
        hasStarted = true;
        cycleEndNs = nowNs;
        sumNs = Math.max(0, sumNs - cycleNs / DRAIN_DIVISOR);
        if (cycleNs >= timeoutNs / STALLS_PER_TIMEOUT) {
            sumNs = Math.min(sumNs + 2 * Math.min(cycleNs, timeoutNs), TIMEOUTS_MAX * timeoutNs);
        }
        // The leader is already known to be silent, so the slow first step of an election must not delay a nomination.
        final boolean isSeekingLeader = state == ElectionState.INIT || state == ElectionState.CANVASS;
        extensionNs = isSeekingLeader ? Math.min(extensionNs, sumNs) : sumNs;
    }

    /** Returns what is added to the leader timeout. */
    long extensionNs() {
        return extensionNs;
    }
}
