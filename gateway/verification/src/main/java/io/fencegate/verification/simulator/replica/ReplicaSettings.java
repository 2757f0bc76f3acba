package io.fencegate.verification.simulator.replica;

import io.fencegate.verification.simulator.environment.SeededRandom;

/**
 * The settings of a replicated gateway in one simulation run. Immutable.
 *
 * @param members 3 or 5, or 1 for {@link #SINGLE}
 * @param heartbeatNs the interval of heartbeats and election messages
 * @param followerTimeoutNs after which a follower gives up a silent leader
 * @param leaderTimeoutNs after which a leader without a majority steps down; if it is the longer one, leaders overlap
 * @param backPressurePercent of the leader's offers to the log that are refused
 * @param bufferSlack bytes in the leader's buffer beyond the longest record
 */
public record ReplicaSettings(
        int members,
        long heartbeatNs,
        long followerTimeoutNs,
        long leaderTimeoutNs,
        int backPressurePercent,
        int bufferSlack) {
    /** Stands for a gateway that is not replicated. */
    public static final ReplicaSettings SINGLE = new ReplicaSettings(1, 0, 0, 0, 0, 0);

    static final int MEMBERS_MAX = 5;
    static final int BUFFER_SLACK_MAX = 1 << 18;

    private static final long MILLI_NS = 1_000_000L;

    /** Draws settings. @param random of the plan @return the settings */
    public static ReplicaSettings draw(final SeededRandom random) {
        final long heartbeatNs = random.between(150, 250) * MILLI_NS;
        final long timeoutNs = random.between(3, 4) * heartbeatNs;
        return new ReplicaSettings(
                random.once(70) ? 3 : MEMBERS_MAX,
                heartbeatNs,
                timeoutNs,
                random.once(50) ? timeoutNs : timeoutNs * random.between(2, 6),
                random.once(25) ? random.below(50) : 0,
                random.once(25) ? 512 : BUFFER_SLACK_MAX);
    }

    /** {@return whether the gateway has several members} */
    public boolean isReplicated() {
        return members > 1;
    }

    int majority() {
        return members / 2 + 1;
    }
}
