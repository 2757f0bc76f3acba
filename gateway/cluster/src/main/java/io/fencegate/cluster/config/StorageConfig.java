package io.fencegate.cluster.config;

import java.nio.file.Path;

/**
 * The directories and durability of a cluster node.
 *
 * <p>Immutable.
 *
 * @param directory the persistent directory for this node's log, snapshots and votes; it must not be shared
 * @param aeronDirectory the media driver's directory, preferably in memory; emptied at start-up and removed on close
 * @param fileSyncLevel 0 for the page cache only, which does not survive power loss; 1 to sync data; 2 to sync data and
 *     metadata
 * @param segmentLength the size of a log segment in bytes, a power of two from 1 MiB to 1 GiB; the log is purged in
 *     whole segments
 */
public record StorageConfig(Path directory, Path aeronDirectory, int fileSyncLevel, int segmentLength) {
    /** The default segment size: 16 MiB. */
    public static final int SEGMENT_LENGTH_DEFAULT = 16 << 20;

    /** The minimum segment size: 1 MiB, the length of one term buffer. */
    public static final int SEGMENT_LENGTH_MIN = 1 << 20;

    private static final int SEGMENT_LENGTH_MAX = 1 << 30;
    private static final int FILE_SYNC_LEVEL_MAX = 2;
    private static final int SEGMENTS_PER_BUDGET = 8;

    /**
     * Validates the values.
     *
     * @throws IllegalArgumentException if a value is invalid or the directories overlap
     */
    public StorageConfig {
        directory = directory.toAbsolutePath().normalize();
        aeronDirectory = aeronDirectory.toAbsolutePath().normalize();
        if (fileSyncLevel < 0 || fileSyncLevel > FILE_SYNC_LEVEL_MAX) {
            throw new IllegalArgumentException(
                    "fileSyncLevel=" + fileSyncLevel + " must be 0 to " + FILE_SYNC_LEVEL_MAX);
        }
        if (segmentLength < SEGMENT_LENGTH_MIN
                || segmentLength > SEGMENT_LENGTH_MAX
                || Integer.bitCount(segmentLength) != 1) {
            throw new IllegalArgumentException("segmentLength=" + segmentLength + " must be a power of two, from "
                    + SEGMENT_LENGTH_MIN + " to " + SEGMENT_LENGTH_MAX);
        }
        if (aeronDirectory.startsWith(directory) || directory.startsWith(aeronDirectory)) {
            throw new IllegalArgumentException("aeronDirectory is emptied at start and must not share a path with"
                    + " directory: aeronDirectory=" + aeronDirectory + " directory=" + directory);
        }
    }

    /**
     * Creates a storage configuration with the default segment size.
     *
     * @param directory the persistent directory for this node's log, snapshots and votes; it must not be shared
     * @param aeronDirectory the media driver's directory, preferably in memory; emptied at start-up and removed on
     *     close
     * @param fileSyncLevel 0 for the page cache only, which does not survive power loss; 1 to sync data; 2 to sync data
     *     and metadata
     * @return the configuration
     * @throws IllegalArgumentException if the sync level is invalid or the directories overlap
     */
    public static StorageConfig of(final Path directory, final Path aeronDirectory, final int fileSyncLevel) {
        return new StorageConfig(directory, aeronDirectory, fileSyncLevel, SEGMENT_LENGTH_DEFAULT);
    }

    /**
     * Returns a copy whose segments are short enough for a log budget, which is exceeded by up to two of them. A log
     * that exists keeps its segment length.
     *
     * @param logBudget the budget in bytes, or 0 for none
     * @return the copy
     */
    public StorageConfig fittedTo(final long logBudget) {
        final long fitting = Math.max(SEGMENT_LENGTH_MIN, Long.highestOneBit(logBudget / SEGMENTS_PER_BUDGET));
        return logBudget == 0 || fitting >= segmentLength
                ? this
                : new StorageConfig(directory, aeronDirectory, fileSyncLevel, (int) fitting);
    }
}
