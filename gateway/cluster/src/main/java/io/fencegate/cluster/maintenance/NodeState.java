package io.fencegate.cluster.maintenance;

/**
 * Whether a cluster node is serving and, if not, why. The numeric codes are published in a counter and
 * are stable across releases.
 */
public enum NodeState {
    /** The node is waiting for other members, to confirm that their logs belong to the same cluster. */
    WAITING(1),
    /** The node has no log and is copying the leader's. */
    SEEDING(2),
    /** The node is in an election or is catching up with the leader. */
    JOINING(3),
    /** The node is a leader or follower, and its state machine is within the configured lag limits. */
    READY(4),
    /** The state machine lags too far behind the commit position. */
    LAGGING(5),
    /** The state machine is unresponsive or is not applying committed entries. */
    STUCK(6);

    private final int code;

    NodeState(final int code) {
        this.code = code;
    }

    /** {@return the counter value for this state, from 1} */
    public int code() {
        return code;
    }

    /**
     * Looks up a state by its counter value.
     *
     * @param code the counter value
     * @return the state, or null if the value is unknown
     */
    public static NodeState ofCode(final long code) {
        for (final NodeState readiness : values()) {
            if (readiness.code == code) {
                return readiness;
            }
        }
        return null;
    }
}
