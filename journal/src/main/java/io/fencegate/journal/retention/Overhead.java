package io.fencegate.journal.retention;

import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.segment.SegmentMaker;
import java.io.File;
import java.util.Arrays;

/**
 * Internal: the disk space that a running gateway's history takes besides its records. It counts towards a size limit,
 * but for at most a quarter of it, so that a limit of few segments still leaves history.
 *
 * @param fixedLength the preallocated bytes
 * @param lengthPerSegment a segment's Chronicle metadata, and its index file on average
 */
public record Overhead(long fixedLength, long lengthPerSegment) {
    /** Counts only the records. */
    public static final Overhead NONE = new Overhead(0, 0);

    private static final int LIMIT_DIVISOR = 4;

    /** The segments and the fence log each have a current and a next file. */
    private static final int PREALLOCATED_FILES = 2;

    /** Measures a journal's overhead. An index that cannot be listed counts as empty. */
    public static Overhead of(final JournalConfig config) {
        final File[] indexes =
                new JournalDirectory(config.directory()).index().toFile().listFiles();
        final double indexLength = indexes == null
                ? 0
                : Arrays.stream(indexes).mapToLong(File::length).average().orElse(0);
        return new Overhead(
                PREALLOCATED_FILES * (config.segmentLength() + config.fenceLogReserveLength()),
                SegmentMaker.METADATA_LENGTH + (long) indexLength);
    }

    /** Returns the bytes of a limit that are left for the records of a number of segments. */
    public long roomForRecords(final long limit, final int segments) {
        return limit - Math.min(fixedLength + segments * lengthPerSegment, limit / LIMIT_DIVISOR);
    }
}
