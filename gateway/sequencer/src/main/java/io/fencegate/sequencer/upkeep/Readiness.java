package io.fencegate.sequencer.upkeep;

import io.fencegate.cluster.maintenance.NodeState;

/**
 * Public API: whether a sequencer node is serving and, if not, why. The numeric codes are published in a counter and
 * are stable across releases.
 */
public enum Readiness {
    /** The node is waiting for other members, to confirm that their logs belong to the same cluster. */
    WAITING(NodeState.WAITING),
    /** The node has no log and is copying the leader's. */
    SEEDING(NodeState.SEEDING),
    /** The node is in an election or is catching up with the leader. */
    JOINING(NodeState.JOINING),
    /** The node is a leader or follower, and its state machine is within the configured lag limits. */
    READY(NodeState.READY),
    /** The state machine lags too far behind the commit position. */
    LAGGING(NodeState.LAGGING),
    /** The state machine is unresponsive or is not applying committed entries. */
    STUCK(NodeState.STUCK);

    private final int code;

    Readiness(final NodeState state) {
        this.code = state.code();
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
    public static Readiness ofCode(final long code) {
        for (final Readiness readiness : values()) {
            if (readiness.code == code) {
                return readiness;
            }
        }
        return null;
    }
}
