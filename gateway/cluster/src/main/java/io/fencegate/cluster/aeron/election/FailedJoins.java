package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusterClock;

/**
 * Doubles a follower's leader timeout after each failed attempt to join a leader, until the election ends.
 *
 * <p>Aeron allows one leader timeout for setting up a log replication, a catch-up or the live log. That takes many round
 * trips and commands to the media driver, so on a slow link or host the follower would start again forever.
 *
 * <p>It relies on {@code Election.handleError}, which returns to the first state. No upstream issue is known.
 *
 * <p>Runs on the consensus thread.
 */
final class FailedJoins {
    private static final int DOUBLINGS_MAX = 3;

    private final long timeoutNs;
    private final ClusterClock clock;
    private ElectionState last = ElectionState.INIT;
    private long canvassStartNs;
    private int doublings;

    FailedJoins(final long timeoutNs, final ClusterClock clock) {
        this.timeoutNs = timeoutNs;
        this.clock = clock;
    }

    /** Called at the end of each duty cycle. */
    void onDutyCycle(final ElectionState state) {
        if (state == ElectionState.INIT && isJoining(last)) {
            doublings = Math.min(doublings + 1, DOUBLINGS_MAX);
        } else if (state == ElectionState.CANVASS && last != ElectionState.CANVASS) {
            canvassStartNs = clock.timeNanos();
        } else if (state == ElectionState.CLOSED || state == ElectionState.CANVASS && isLeaderGone()) {
            doublings = 0;
        }
        last = state;
    }

    /** Returns what is added to the leader timeout. */
    long extensionNs() {
        return (timeoutNs << doublings) - timeoutNs;
    }

    /** A leader responds to a canvass. Without one, the longer timeout would delay this member's nomination. */
    private boolean isLeaderGone() {
        return clock.timeNanos() - canvassStartNs >= timeoutNs;
    }

    private static boolean isJoining(final ElectionState state) {
        return switch (state) {
            case FOLLOWER_LOG_REPLICATION,
                    FOLLOWER_CATCHUP_INIT,
                    FOLLOWER_CATCHUP_AWAIT,
                    FOLLOWER_CATCHUP,
                    FOLLOWER_LOG_AWAIT,
                    FOLLOWER_READY -> true;
            default -> false;
        };
    }
}
