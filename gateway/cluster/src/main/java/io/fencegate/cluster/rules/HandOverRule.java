package io.fencegate.cluster.rules;

import java.util.Arrays;

/**
 * Decides when a leader hands over because of its disk. Nothing commits before the leader has synced it, so its disk
 * limits the whole cluster. It hands over only to followers that are a majority by themselves and much faster, so
 * disks that are all slow cause no election.
 *
 * <p>One thread; does not allocate.
 */
public final class HandOverRule {
    /** A quicker sync is not worth an election. */
    public static final long SLOW_NS = 250_000_000;

    /** Rides out a single slow sync, and the delay until all members have noticed a slowdown that they share. */
    static final long PERSISTENCE_MS = 1500;

    private static final long FACTOR = 4;
    private static final long REPORT_AGE_MAX_MS = 500;

    /** A longer gap between two checks may be a pause of the whole process, and counts as only this long. */
    private static final long STEP_MAX_MS = 250;

    private final long[] syncsNs;
    private final long[] reportsMs;
    private long checkedMs;
    private long slowerMs;

    /** Creates the rule for a cluster of this size. */
    public HandOverRule(final int members) {
        syncsNs = new long[members];
        reportsMs = new long[members];
    }

    /** Forgets all reports, because this member has begun or ceased to lead. */
    public void onTerm() {
        Arrays.fill(syncsNs, 0);
        slowerMs = 0;
    }

    /**
     * Takes the report of a follower that confirms this leader's log.
     *
     * @param syncNs how long its syncs take, or 0 if it does not measure them
     */
    public void onFollower(final int member, final long syncNs, final long nowMs) {
        syncsNs[member] = syncNs;
        reportsMs[member] = nowMs;
    }

    /** Returns whether a leader whose syncs take this long should hand over. Call it at each heartbeat. */
    public boolean isDue(final long ownSyncNs, final long nowMs) {
        final boolean isSlower = ownSyncNs >= SLOW_NS && countWithin(ownSyncNs / FACTOR, nowMs) > syncsNs.length / 2;
        slowerMs = isSlower ? slowerMs + Math.min(nowMs - checkedMs, STEP_MAX_MS) : 0;
        checkedMs = nowMs;
        return slowerMs >= PERSISTENCE_MS;
    }

    private int countWithin(final long syncMaxNs, final long nowMs) {
        int count = 0;
        for (int member = 0; member < syncsNs.length; member++) {
            final boolean isKnown = syncsNs[member] > 0 && nowMs - reportsMs[member] <= REPORT_AGE_MAX_MS;
            count += isKnown && syncsNs[member] <= syncMaxNs ? 1 : 0;
        }
        return count;
    }
}
