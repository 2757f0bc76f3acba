package io.fencegate.journal;

import java.nio.file.Path;

/**
 * The location, file sizes and retention of a journal.
 *
 * <p>Immutable. Creating a configuration opens no files.
 *
 * @param directory the journal directory, created if necessary
 * @param segmentLength the size of a segment file in bytes, 1 MiB to 1 GiB; the current and the next segment are
 *     preallocated
 * @param freeFloorBytes the disk reserve: bytes to leave free on the file system
 * @param fenceLogReserveLength the bytes preallocated for the fence log, 64 KiB to 256 MiB
 * @param isSynced whether to expect continuous syncs and therefore avoid dirtying pages in advance; this does not by
 *     itself make writes durable
 * @param retainedBytes the bytes of history to keep, or {@link #RETAINED_BYTES_ALL}; data needed for recovery and each
 *     resource's last record are kept regardless
 * @param retainedNs the age of history to keep in nanoseconds, or {@link #RETAINED_NS_ALL}
 * @param ceilingHeadroom how many tokens ahead the gateway syncs a token ceiling; see {@link #withCeilingHeadroom}
 */
public record JournalConfig(
        Path directory,
        long segmentLength,
        long freeFloorBytes,
        int fenceLogReserveLength,
        boolean isSynced,
        long retainedBytes,
        long retainedNs,
        int ceilingHeadroom) {
    /** The default {@link #segmentLength()}: 64 MiB. */
    public static final long SEGMENT_LENGTH_DEFAULT = 64L << 20;

    /** The default {@link #freeFloorBytes()}: 256 MiB. */
    public static final long FREE_FLOOR_BYTES_DEFAULT = 256L << 20;

    /** The default {@link #fenceLogReserveLength()}: 1 MiB. */
    public static final int FENCE_LOG_RESERVE_LENGTH_DEFAULT = 1 << 20;

    /** No size limit; the default {@link #retainedBytes()}. */
    public static final long RETAINED_BYTES_ALL = Long.MAX_VALUE;

    /** No age limit; the default {@link #retainedNs()}. */
    public static final long RETAINED_NS_ALL = Long.MAX_VALUE;

    /** The largest {@link #ceilingHeadroom()}: 1,048,576 tokens. */
    public static final int CEILING_HEADROOM_MAX = 1 << 20;

    /**
     * Validates the values.
     *
     * @throws IllegalArgumentException if the directory is null or a value is out of range
     */
    public JournalConfig {
        if (directory == null) {
            throw new IllegalArgumentException("journal directory is missing");
        }
        check("segmentLength", segmentLength, 1L << 20, 1L << 30);
        check("freeFloorBytes", freeFloorBytes, 0, Long.MAX_VALUE >> 1);
        check("fenceLogReserveLength", fenceLogReserveLength, 64 << 10, 256 << 20);
        check("retainedBytes", retainedBytes, 0, RETAINED_BYTES_ALL);
        check("retainedNs", retainedNs, 0, RETAINED_NS_ALL);
        check("ceilingHeadroom", ceilingHeadroom, 0, CEILING_HEADROOM_MAX);
    }

    /**
     * Creates a configuration that keeps all history and does not expect continuous syncs.
     *
     * @param directory the journal directory, created if necessary
     * @param segmentLength the size of a segment file in bytes, 1 MiB to 1 GiB; the current and the next segment are
     *     preallocated
     * @param freeFloorBytes the disk reserve: bytes to leave free on the file system
     * @param fenceLogReserveLength the bytes preallocated for the fence log, 64 KiB to 256 MiB
     * @throws IllegalArgumentException if a value is out of range
     */
    public JournalConfig(
            final Path directory,
            final long segmentLength,
            final long freeFloorBytes,
            final int fenceLogReserveLength) {
        this(
                directory,
                segmentLength,
                freeFloorBytes,
                fenceLogReserveLength,
                false,
                RETAINED_BYTES_ALL,
                RETAINED_NS_ALL,
                0);
    }

    /**
     * Returns a copy with a different {@link #isSynced()}.
     *
     * @param isSynced whether to expect continuous syncs
     * @return the modified copy
     */
    public JournalConfig withSyncs(final boolean isSynced) {
        return new JournalConfig(
                directory,
                segmentLength,
                freeFloorBytes,
                fenceLogReserveLength,
                isSynced,
                retainedBytes,
                retainedNs,
                ceilingHeadroom);
    }

    /**
     * Returns a copy with retention limits. History that exceeds either limit may be removed.
     *
     * @param bytes the bytes of history to keep, or {@link #RETAINED_BYTES_ALL}
     * @param ageNs the age of history to keep in nanoseconds, or {@link #RETAINED_NS_ALL}
     * @return the modified copy
     * @throws IllegalArgumentException if a limit is negative
     */
    public JournalConfig withRetained(final long bytes, final long ageNs) {
        return new JournalConfig(
                directory,
                segmentLength,
                freeFloorBytes,
                fenceLogReserveLength,
                isSynced,
                bytes,
                ageNs,
                ceilingHeadroom);
    }

    /**
     * Returns a copy with which opens need not wait for a sync, because the gateway syncs a token ceiling ahead.
     * After power loss it refuses every token up to that ceiling, and holders must heal. This applies only to a single
     * gateway at durability {@code PROCESS}, with a seal key, the sequencer's tokens, and its driver on a tmpfs.
     *
     * @param headroom how many tokens ahead; 0, the default, makes every open wait for a sync
     * @return the modified copy
     * @throws IllegalArgumentException if the headroom is negative or above {@link #CEILING_HEADROOM_MAX}
     */
    public JournalConfig withCeilingHeadroom(final int headroom) {
        return new JournalConfig(
                directory,
                segmentLength,
                freeFloorBytes,
                fenceLogReserveLength,
                isSynced,
                retainedBytes,
                retainedNs,
                headroom);
    }

    /** {@return whether a retention limit is set} */
    public boolean isTrimmed() {
        return retainedBytes < RETAINED_BYTES_ALL || retainedNs < RETAINED_NS_ALL;
    }

    /**
     * Creates the default configuration for a directory.
     *
     * @param directory the journal directory, created if necessary
     * @return a configuration that keeps all history
     */
    public static JournalConfig of(final Path directory) {
        return new JournalConfig(
                directory, SEGMENT_LENGTH_DEFAULT, FREE_FLOOR_BYTES_DEFAULT, FENCE_LOG_RESERVE_LENGTH_DEFAULT);
    }

    private static void check(final String name, final long value, final long min, final long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException("out of range: " + name + "=" + value + " min=" + min + " max=" + max);
        }
    }
}
