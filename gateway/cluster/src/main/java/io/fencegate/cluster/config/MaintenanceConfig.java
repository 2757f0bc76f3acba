package io.fencegate.cluster.config;

/**
 * The snapshot interval, log budget and readiness thresholds of a cluster node.
 *
 * <p>Immutable.
 *
 * @param snapshotLength the bytes of log after which the leader requests a new snapshot, 64 KiB to 1 TiB
 * @param lagLengthMax the bytes by which a ready node may trail the commit position, at least 1
 * @param lagMs the milliseconds for which a ready node may exceed that lag, at least 1
 * @param stuckMs the milliseconds for which the state machine may be unresponsive or leave committed entries unapplied,
 *     at least 100
 * @param silenceMs the milliseconds without a status message after which a member counts as silent, at least 500;
 *     members send five messages per period
 * @param logBudget the bytes of log that a node keeps for a silent or lagging member, or {@link #NO_LOG_BUDGET}; the
 *     log since the second-newest snapshot is kept in any case
 */
public record MaintenanceConfig(
        long snapshotLength, long lagLengthMax, long lagMs, long stuckMs, long silenceMs, long logBudget) {
    /** The log budget of a node that keeps the log for as long as any member may need it. */
    static final long NO_LOG_BUDGET = 0;

    /** The default snapshot interval: 64 MiB of log, which takes a few seconds to replay. */
    public static final long SNAPSHOT_LENGTH_DEFAULT = 64L << 20;

    /** The minimum snapshot interval: 64 KiB of log. */
    public static final long SNAPSHOT_LENGTH_MIN = 64L << 10;

    /** The maximum snapshot interval: 1 TiB of log. */
    public static final long SNAPSHOT_LENGTH_MAX = 1L << 40;

    private static final long TICKS_PER_SILENCE_TIMEOUT = 5;
    private static final long STUCK_MIN_MS = 100;
    private static final long SILENCE_MIN_MS = 500;

    /** The defaults: a snapshot every 64 MiB, lagging after 1 s above 1 MiB, stuck after 3 s and silent after 5 s. */
    public static final MaintenanceConfig DEFAULT =
            new MaintenanceConfig(SNAPSHOT_LENGTH_DEFAULT, 1L << 20, 1000, 3000, 5000, NO_LOG_BUDGET);

    /**
     * Validates the values.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public MaintenanceConfig {
        Ranges.check(
                snapshotLength >= SNAPSHOT_LENGTH_MIN && snapshotLength <= SNAPSHOT_LENGTH_MAX,
                "snapshotLength",
                snapshotLength,
                SNAPSHOT_LENGTH_MIN + " to " + SNAPSHOT_LENGTH_MAX);
        Ranges.check(lagLengthMax >= 1, "lagLengthMax", lagLengthMax, "at least 1");
        Ranges.check(lagMs >= 1, "lagMs", lagMs, "at least 1");
        Ranges.check(stuckMs >= STUCK_MIN_MS, "stuckMs", stuckMs, "at least " + STUCK_MIN_MS);
        Ranges.check(silenceMs >= SILENCE_MIN_MS, "silenceMs", silenceMs, "at least " + SILENCE_MIN_MS);
        Ranges.check(logBudget >= 0, "logBudget", logBudget, "at least 0");
    }

    /** Returns the milliseconds between two status messages, and between two checks of the log and snapshots. */
    public long tickMs() {
        return silenceMs / TICKS_PER_SILENCE_TIMEOUT;
    }

    /**
     * Returns a copy with a different snapshot interval.
     *
     * @param other the bytes of log between snapshots, 64 KiB to 1 TiB
     * @return the modified copy
     * @throws IllegalArgumentException if a value is out of range
     */
    public MaintenanceConfig withSnapshotLength(final long other) {
        return new MaintenanceConfig(other, lagLengthMax, lagMs, stuckMs, silenceMs, logBudget);
    }

    /** {@return a copy with a different log budget, in bytes} */
    public MaintenanceConfig withLogBudget(final long other) {
        return new MaintenanceConfig(snapshotLength, lagLengthMax, lagMs, stuckMs, silenceMs, other);
    }

    /** Returns a copy in which a service may be this many bytes behind the commit position. */
    public MaintenanceConfig withLagLengthMax(final long other) {
        return new MaintenanceConfig(snapshotLength, other, lagMs, stuckMs, silenceMs, logBudget);
    }
}
