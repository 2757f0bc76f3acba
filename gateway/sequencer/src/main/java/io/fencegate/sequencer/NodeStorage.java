package io.fencegate.sequencer;

import io.fencegate.cluster.config.StorageConfig;
import java.nio.file.Path;

/**
 * The directories and durability of a sequencer node.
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
public record NodeStorage(Path directory, Path aeronDirectory, int fileSyncLevel, int segmentLength) {
    /** The default segment size: 16 MiB. */
    public static final int SEGMENT_LENGTH_DEFAULT = StorageConfig.SEGMENT_LENGTH_DEFAULT;

    /** The minimum segment size: 1 MiB, the length of one term buffer. */
    public static final int SEGMENT_LENGTH_MIN = StorageConfig.SEGMENT_LENGTH_MIN;

    /**
     * Creates a storage configuration and makes its paths absolute.
     *
     * @param directory the persistent directory for this node's log, snapshots and votes; it must not be shared
     * @param aeronDirectory the media driver's directory, preferably in memory; emptied at start-up and removed on
     *     close
     * @param fileSyncLevel 0 for the page cache only, which does not survive power loss; 1 to sync data; 2 to sync data
     *     and metadata
     * @param segmentLength the size of a log segment in bytes, a power of two from 1 MiB to 1 GiB; the log is purged in
     *     whole segments
     * @throws IllegalArgumentException if a value is invalid or the directories overlap
     */
    public NodeStorage {
        final StorageConfig checked = new StorageConfig(directory, aeronDirectory, fileSyncLevel, segmentLength);
        directory = checked.directory();
        aeronDirectory = checked.aeronDirectory();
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
    public static NodeStorage of(final Path directory, final Path aeronDirectory, final int fileSyncLevel) {
        return new NodeStorage(directory, aeronDirectory, fileSyncLevel, SEGMENT_LENGTH_DEFAULT);
    }
}
