package io.fencegate.journal;

import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.segment.Segment;
import io.fencegate.journal.segment.Segments;

/**
 * Internal: reads records in place from the segment being written. Older segments are read by {@link StoredRecords} on
 * another thread.
 *
 * <p>Event loop thread only. Does not allocate or open files.
 */
public final class RecordReader {
    private final long generation;
    private final Segments segments;
    private final RecordAdapter adapter = new RecordAdapter();

    RecordReader(final long generation, final Segments segments) {
        this.generation = generation;
        this.segments = segments;
    }

    /**
     * Reads a record and verifies it.
     *
     * @param recordGeneration of the record
     * @param position of the record
     * @param locator of the record
     * @param record receives the record; its bytes are valid until the next read or append
     * @return false if the record is in an older segment or is damaged; {@link StoredRecords} distinguishes the two
     */
    public boolean read(final long recordGeneration, final long position, final long locator, final RecordView record) {
        final Segment current = segments.current();
        if (recordGeneration != generation || SegmentLocator.segment(locator) != current.number()) {
            return false;
        }
        final long start = SegmentLocator.offset(locator) + Integer.BYTES;
        final int available = (int) Math.max(0, current.end() - start);
        adapter.salt(current.salt());
        adapter.decode(current.mapped(), (int) start, available, record);
        record.found(generation, locator);
        return StoredRecords.defectOf(record, position, locator) == null;
    }
}
