package io.fencegate.sequencer.upkeep;

import io.fencegate.cluster.config.MaintenanceConfig;

/**
 * Public API: the snapshot interval and readiness thresholds of a sequencer node.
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
 */
public record UpkeepConfig(long snapshotLength, long lagLengthMax, long lagMs, long stuckMs, long silenceMs) {
    /** The default snapshot interval: 64 MiB of log, which takes a few seconds to replay. */
    public static final long SNAPSHOT_LENGTH_DEFAULT = MaintenanceConfig.SNAPSHOT_LENGTH_DEFAULT;

    /** The minimum snapshot interval: 64 KiB of log. */
    public static final long SNAPSHOT_LENGTH_MIN = MaintenanceConfig.SNAPSHOT_LENGTH_MIN;

    /** The maximum snapshot interval: 1 TiB of log. */
    public static final long SNAPSHOT_LENGTH_MAX = MaintenanceConfig.SNAPSHOT_LENGTH_MAX;

    /** The defaults: a snapshot every 64 MiB, lagging after 1 s above 1 MiB, stuck after 3 s and silent after 5 s. */
    public static final UpkeepConfig DEFAULT = of(MaintenanceConfig.DEFAULT);

    /**
     * Creates the settings.
     *
     * @param snapshotLength the bytes of log after which the leader requests a new snapshot, 64 KiB to 1 TiB
     * @param lagLengthMax the bytes by which a ready node may trail the commit position, at least 1
     * @param lagMs the milliseconds for which a ready node may exceed that lag, at least 1
     * @param stuckMs the milliseconds for which the state machine may be unresponsive or leave committed entries
     *     unapplied, at least 100
     * @param silenceMs the milliseconds without a status message after which a member counts as silent, at least 500;
     *     members send five messages per period
     * @throws IllegalArgumentException if a value is out of range
     */
    public UpkeepConfig {
        // The internal type validates the values.
        new MaintenanceConfig(snapshotLength, lagLengthMax, lagMs, stuckMs, silenceMs);
    }

    /**
     * Returns a copy with a different snapshot interval.
     *
     * @param other the bytes of log between snapshots, 64 KiB to 1 TiB
     * @return the modified copy
     * @throws IllegalArgumentException if a value is out of range
     */
    public UpkeepConfig withSnapshotLength(final long other) {
        return new UpkeepConfig(other, lagLengthMax, lagMs, stuckMs, silenceMs);
    }

    private static UpkeepConfig of(final MaintenanceConfig config) {
        return new UpkeepConfig(
                config.snapshotLength(), config.lagLengthMax(), config.lagMs(), config.stuckMs(), config.silenceMs());
    }
}
