package io.fencegate.journal.queue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * Finds the segment in which to begin for whoever wants late positions only: by the first records of a few segments, whatever
 * the journal's length.
 *
 * <p>One thread.
 */
public final class SegmentSearch {
    private final JournalDirectory directory;
    private final long journalId;
    private final Checkpoint begin;
    private final RecordView record = new RecordView();

    /**
     * Reads nothing yet.
     *
     * @param directory of the journal
     * @param journalId to which every segment must belong
     * @param begin where history begins: before it only single segments are kept
     */
    public SegmentSearch(final JournalDirectory directory, final long journalId, final Checkpoint begin) {
        this.directory = directory;
        this.journalId = journalId;
        this.begin = begin;
    }

    /**
     * Finds a place to begin.
     *
     * @param position that is wanted
     * @return the first record of the last segment that begins before that position, as a checkpoint behind which to read;
     *     the beginning of history if none does
     */
    public Checkpoint before(final long position) {
        final List<Long> generations = directory.generations();
        // The newest one first: what an older one holds behind a take-over is void.
        for (int i = generations.size() - 1; i >= 0 && generations.get(i) >= begin.generation(); i--) {
            final Checkpoint found = before(position, generations.get(i));
            if (found.position() > begin.position()) {
                return found;
            }
        }
        return begin;
    }

    /**
     * Where a segment begins.
     *
     * @param generation of the segment
     * @param segment its number
     * @return position of its first record; 0 if there is none, or it is damaged
     */
    public long positionFirst(final long generation, final int segment) {
        return readFirst(generation, segment) ? record.position() : 0;
    }

    /**
     * When a segment was begun.
     *
     * @param generation of the segment
     * @param segment its number
     * @return time of its first record in nanoseconds since 1970; the highest there is if it has none, or a damaged one
     */
    public long timestampFirstNs(final long generation, final int segment) {
        return readFirst(generation, segment) ? record.timestampNs() : Long.MAX_VALUE;
    }

    private Checkpoint before(final long position, final long generation) {
        final int first = generation == begin.generation() ? SegmentLocator.segment(begin.locator()) : 0;
        final List<Integer> segments = directory.segments(generation).stream()
                .filter(number -> number >= first)
                .toList();
        Checkpoint found = Checkpoint.NONE;
        int low = 0;
        int high = segments.size() - 1;
        while (low <= high) {
            final int middle = low + high >>> 1;
            // A segment without records does not say on which side the position is.
            int probed = middle;
            long positionFirst = positionFirst(generation, segments.get(probed));
            while (positionFirst == 0 && probed < high) {
                positionFirst = positionFirst(generation, segments.get(++probed));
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

    /** What is damaged, only prepared, or removed meanwhile is no place to begin. */
    private boolean readFirst(final long generation, final int number) {
        try (SegmentFile segment = SegmentFile.forReads(
                directory.segmentFile(generation, number), new SegmentId(journalId, generation, number))) {
            if (!segment.next(record) || !record.isIntact()) {
                return false;
            }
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
