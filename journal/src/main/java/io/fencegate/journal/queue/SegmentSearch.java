package io.fencegate.journal.queue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * Finds the segment that holds a position, by binary search over the segments' first records.
 *
 * <p>Not thread-safe.
 */
public final class SegmentSearch {
    private final JournalDirectory directory;
    private final long journalId;
    private final Checkpoint start;
    private final RecordView record = new RecordView();

    /**
     * Creates a search without opening any files.
     *
     * @param journalId the journal to which every segment must belong
     * @param start the start of history, before which only isolated segments are retained
     */
    public SegmentSearch(final JournalDirectory directory, final long journalId, final Checkpoint start) {
        this.directory = directory;
        this.journalId = journalId;
        this.start = start;
    }

    /**
     * Finds a starting point for reading from a position.
     *
     * @return the point after a segment's first record or atomic batch, for the last segment in which that ends before
     *     the position; the start of history if there is none
     */
    public Checkpoint before(final long position) {
        final List<Long> generations = directory.generations();
        // Newest first, because an older generation's records are void from where a later one takes over.
        for (int i = generations.size() - 1; i >= 0 && generations.get(i) >= start.generation(); i--) {
            final Checkpoint found = before(position, generations.get(i));
            if (found.position() > start.position()) {
                return found;
            }
        }
        return start;
    }

    /** Returns the position of a segment's first record, or 0 if it is missing or damaged. */
    public long positionFirst(final long generation, final int segment) {
        return readFirst(generation, segment, false) ? record.position() : 0;
    }

    /**
     * Like {@link #positionFirst}, but if that record begins an atomic batch, returns the batch's last position. This is
     * where {@link #before} starts in the segment.
     */
    public long positionOfFirstBatchEnd(final long generation, final int segment) {
        return readFirst(generation, segment, true) ? record.position() : 0;
    }

    /**
     * Returns the timestamp of a segment's first record in nanoseconds since the Unix epoch, or {@link Long#MAX_VALUE}
     * if that record is missing or damaged.
     */
    public long timestampFirstNs(final long generation, final int segment) {
        return readFirst(generation, segment, false) ? record.timestampNs() : Long.MAX_VALUE;
    }

    private Checkpoint before(final long position, final long generation) {
        final int first = generation == start.generation() ? SegmentLocator.segment(start.locator()) : 0;
        final List<Integer> segments = directory.segments(generation).stream()
                .filter(number -> number >= first)
                .toList();
        Checkpoint found = Checkpoint.NONE;
        int low = 0;
        int high = segments.size() - 1;
        while (low <= high) {
            final int middle = low + high >>> 1;
            // A segment without records cannot steer the search, so probe the following ones.
            int probed = middle;
            long positionFirst = positionOfFirstBatchEnd(generation, segments.get(probed));
            while (positionFirst == 0 && probed < high) {
                positionFirst = positionOfFirstBatchEnd(generation, segments.get(++probed));
            }
            if (positionFirst > 0 && positionFirst < position) {
                found = Checkpoint.behind(record);
                low = probed + 1;
            } else {
                high = middle - 1;
            }
        }
        return found;
    }

    /**
     * Reads a segment's first record, or on to the end of that record's batch. Returns false if a record is damaged, or
     * the segment is empty or was removed.
     */
    private boolean readFirst(final long generation, final int number, final boolean isToBatchEnd) {
        try (SegmentFile segment = SegmentFile.forReads(
                directory.segmentFile(generation, number), new SegmentId(journalId, generation, number))) {
            do {
                if (!segment.next(record) || !record.isIntact()) {
                    return false;
                }
            } while (isToBatchEnd && !record.isBatchEnd());
            record.found(generation, SegmentLocator.of(number, segment.recordOffset()));
            return true;
        } catch (final NoSuchFileException removed) {
            return false;
        } catch (final IOException e) {
            throw new UncheckedIOException(
                    "segment cannot be read: generation=" + generation + " segment=" + number, e);
        }
    }
}
