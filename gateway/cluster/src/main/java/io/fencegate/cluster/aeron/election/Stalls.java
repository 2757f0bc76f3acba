package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusterClock;
import java.util.concurrent.TimeUnit;

/**
 * Extends the leader timeout after signs of an overload, to which an election would only add. A follower takes late
 * heartbeats as such a sign, and any other member its own long duty cycles.
 *
 * <p>Each stall adds twice its length, and the sum drains with time. One pause of a process therefore has little effect.
 *
 * <p>Runs on the consensus thread.
 */
final class Stalls {
    /** The time of the last heartbeat of a member that follows no leader. */
    static final long NO_HEARTBEAT = Long.MIN_VALUE;

    /** A duty cycle has stalled if it takes this part of the leader timeout. */
    private static final int CYCLE_DIVISOR = 3;

    private static final long EXTENSION_MAX_NS = TimeUnit.SECONDS.toNanos(4);

    /** The extension shrinks by this part of the time that passes. */
    private static final int DRAIN_DIVISOR = 6;

    private final long timeoutNs;
    private final long lateHeartbeatNs;
    private final ClusterClock clock;
    private ElectionState last = ElectionState.CLOSED;
    private boolean isInFirstRound;
    private boolean hasStarted;
    private long cycleEndNs;
    private long lastHeartbeatNs = NO_HEARTBEAT;
    private long sumNs;
    private long extensionNs;

    Stalls(final long timeoutNs, final long heartbeatIntervalNs, final ClusterClock clock) {
        this.timeoutNs = timeoutNs;
        this.clock = clock;
        lateHeartbeatNs = heartbeatIntervalNs + timeoutNs / CYCLE_DIVISOR;
    }

    /** Called at the end of each duty cycle, with the time of a follower's last heartbeat. */
    void onDutyCycle(final ElectionState state, final long heartbeatNs) {
        final long nowNs = clock.timeNanos();
        final long cycleNs = hasStarted ? nowNs - cycleEndNs : 0;
        // A starting member has long duty cycles on any host.
        hasStarted |= state == ElectionState.CLOSED;
        cycleEndNs = nowNs;
        sumNs = Math.max(0, sumNs - cycleNs / DRAIN_DIVISOR);
        if (heartbeatNs == NO_HEARTBEAT || lastHeartbeatNs == NO_HEARTBEAT) {
            addIfAtLeast(cycleNs, timeoutNs / CYCLE_DIVISOR);
        } else {
            addIfAtLeast(heartbeatNs - lastHeartbeatNs, lateHeartbeatNs);
        }
        lastHeartbeatNs = heartbeatNs;
        // The first step of an election is slow on any host, and must not delay a failover that needs one ballot.
        isInFirstRound = (last == ElectionState.CLOSED || isInFirstRound) && isInSameRound(state);
        last = state;
        extensionNs = isInFirstRound ? Math.min(extensionNs, sumNs) : sumNs;
    }

    /** Returns what is added to the leader timeout. */
    long extensionNs() {
        return extensionNs;
    }

    private void addIfAtLeast(final long durationNs, final long stallNs) {
        if (durationNs >= stallNs) {
            sumNs = Math.min(sumNs + 2 * Math.min(durationNs, timeoutNs), EXTENSION_MAX_NS);
        }
    }

    /** A round ends when a leader is known, or when its ballot has failed. */
    private boolean isInSameRound(final ElectionState state) {
        return switch (state) {
            case INIT, NOMINATE, CANDIDATE_BALLOT, FOLLOWER_BALLOT -> true;
            case CANVASS -> last != ElectionState.CANDIDATE_BALLOT && last != ElectionState.FOLLOWER_BALLOT;
            default -> false;
        };
    }
}
