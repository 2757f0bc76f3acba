package io.fencegate.journal.index.segment;

import static io.fencegate.journal.index.segment.SegmentIndex.high;
import static io.fencegate.journal.index.segment.SegmentIndex.low;

import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;

/**
 * Reads all indexed records in order, from any position and across segments. It is valid until the index next does work.
 * Other reads of the catalog leave its record intact. Does not allocate.
 */
public final class CatalogScan implements AutoCloseable {
    private final SegmentCatalog catalog;
    private final RecordWindow window;
    private final SegmentScan scan;
    private IndexedSegment segment;

    public CatalogScan(final SegmentCatalog catalog) {
        this.catalog = catalog;
        window = catalog.window().another();
        scan = new SegmentScan(window);
    }

    /**
     * Moves after a position that the catalog covers, or to the start for 0.
     *
     * @param record receives the record at that position
     * @throws IndexPendingException if the segment's index has yet to be built
     */
    public void seek(final long position, final RecordView record) {
        segment = catalog.at(position);
        scan.start(segment);
        if (position > segment.positionFirst()) {
            skipTo((int) (position - segment.positionFirst()));
        }
        while (scan.position() < position) {
            peek(record);
            scan.pass(record);
        }
    }

    /** Moves to the last seek point that is at most so many records after the segment's first. */
    private void skipTo(final int distance) {
        final SegmentIndex index = catalog.indexOf(segment);
        final long run = index.run(RunKeys.SEEK_POINTS);
        int first = high(run);
        int end = first + low(run);
        while (first < end) {
            final int middle = first + end >>> 1;
            if (low(index.entry(middle)) <= distance) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        if (first > high(run)) {
            final long point = index.entry(first - 1);
            scan.startAt(segment, high(point), segment.positionFirst() + low(point));
        }
    }

    /**
     * Reads the record after {@link #position()}, which must be indexed, without passing it.
     *
     * @throws JournalCorruptException if it is damaged or missing
     */
    public void peek(final RecordView record) {
        if (scan.position() == segment.positionLast()) {
            segment = catalog.at(scan.position() + 1);
            scan.start(segment);
        }
        if (!scan.peek(catalog.position(), record)) {
            throw scan.damage();
        }
    }

    /** Passes the record that {@link #peek} has read. */
    public void pass(final RecordView record) {
        scan.pass(record);
    }

    /** Returns the position of the last record that was passed. */
    public long position() {
        return scan.position();
    }

    @Override
    public void close() {
        window.close();
    }
}
