package io.fencegate.journal.index.segment;

import static io.fencegate.journal.index.segment.SegmentIndex.high;
import static io.fencegate.journal.index.segment.SegmentIndex.low;

import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;

/**
 * A reusable view of one handle's accepted writes, or its resets, in one segment, numbered from 0. It is valid until the
 * index next does work. Any method may throw {@link IndexPendingException}.
 */
public final class SegmentRun {
    /** More than a write's length without its payload. */
    private static final int OVERHEAD_LENGTH = 96;

    /** Copying this many bytes of other resources costs about as much as another system call. */
    private static final int GAP_LENGTH_MAX = 4096;

    private final SegmentCatalog catalog;
    private IndexedSegment segment;
    private SegmentIndex index;
    private int handle;
    private int start;
    private int count;

    public SegmentRun(final SegmentCatalog catalog) {
        this.catalog = catalog;
    }

    /** Returns whether a record sets its handle's next offset: a deletion, a reclaim or an assignment. */
    public static boolean isReset(final RecordView record) {
        return record.isDeletion()
                || record.kind() == RecordView.Kind.FENCE_RECLAIMED
                || record.kind() == RecordView.Kind.OFFSETS_ASSIGNED && !record.isNumbering();
    }

    public SegmentRun load(final IndexedSegment newSegment, final int newHandle) {
        return load(newSegment, newHandle, RunKeys.ofWrites(newHandle));
    }

    /** Loads a handle's resets, which can be counted and {@linkplain #readReset read}. */
    public SegmentRun loadResets(final IndexedSegment newSegment, final int newHandle) {
        return load(newSegment, newHandle, RunKeys.ofResets(newHandle));
    }

    private SegmentRun load(final IndexedSegment newSegment, final int newHandle, final int key) {
        index = catalog.indexOf(newSegment);
        final long run = index.run(key);
        segment = newSegment;
        handle = newHandle;
        start = high(run);
        count = low(run);
        return this;
    }

    /** Returns the number of writes, including those before the start of history. */
    public int count() {
        return count;
    }

    /** Returns the number of writes after the start of history, which are the last ones. */
    public int countRetained() {
        return count - firstAfter(segment.fileOffsetRemoved());
    }

    /** Returns the number of the first write after a file offset, or {@link #count()}. */
    public int firstAfter(final int fileOffset) {
        int first = 0;
        int end = fileOffset == 0 ? 0 : count;
        while (first < end) {
            final int middle = first + end >>> 1;
            if (fileOffsetOf(middle) <= fileOffset) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        return first;
    }

    /** Returns the payload bytes of the last few writes. */
    public long payloadLengthOfLast(final int writes) {
        return payloadLengthBefore(count) - payloadLengthBefore(count - writes);
    }

    /**
     * Reads and verifies a write.
     *
     * @param end the number before which the caller means to stop reading
     * @param record receives it; valid until the next read of any segment
     */
    public void read(final int number, final int end, final RecordView record) {
        final RecordWindow window = catalog.window();
        final int fileOffset = fileOffsetOf(number);
        final String defect = window.tryBuffered(segment, fileOffset, record)
                ? null
                : window.read(segment, fileOffset, aheadLength(number, end), record);
        check(defect, record.kind() == RecordView.Kind.WRITE_ACCEPTED && record.handle() == handle, fileOffset);
    }

    /** Reads and verifies a reset, and returns its file offset. */
    public int readReset(final int number, final RecordView record) {
        final int fileOffset = fileOffsetOf(number);
        final String defect = catalog.window().read(segment, fileOffset, 0, record);
        check(defect, isReset(record) && record.handle() == handle, fileOffset);
        return fileOffset;
    }

    private void check(final String defect, final boolean isExpected, final int fileOffset) {
        if (defect != null || !isExpected) {
            throw new JournalCorruptException(
                    segment.file().toString(),
                    segment.positionFirst(),
                    (defect == null ? "the index names another record" : defect) + ": fileOffset=" + fileOffset);
        }
    }

    /** Returns the length of one read that covers this write and those that follow closely. */
    private int aheadLength(final int number, final int end) {
        final int from = fileOffsetOf(number);
        int to = from;
        int lengthBefore = payloadLengthBefore(number);
        for (int i = number; i < Math.min(end, count); i++) {
            final long entry = index.entry(start + i);
            final int recordEnd = high(entry) + low(entry) - lengthBefore + OVERHEAD_LENGTH;
            if (high(entry) - to > GAP_LENGTH_MAX || recordEnd - from > RecordWindow.LENGTH) {
                break;
            }
            to = recordEnd;
            lengthBefore = low(entry);
        }
        return to - from;
    }

    private int fileOffsetOf(final int number) {
        return high(index.entry(start + number));
    }

    private int payloadLengthBefore(final int number) {
        return number == 0 ? 0 : low(index.entry(start + number - 1));
    }
}
