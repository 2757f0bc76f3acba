package io.fencegate.journal.index;

import io.fencegate.journal.index.segment.BindingKeys;
import io.fencegate.journal.index.segment.IndexedSegment;
import io.fencegate.journal.index.segment.SegmentCatalog;
import io.fencegate.journal.index.segment.SegmentRun;
import io.fencegate.journal.recovery.RecordView;
import org.agrona.DirectBuffer;

/**
 * Walks through a name's writes in the segments. It takes a handle at the name's raised fence, and gives it up at that
 * handle's reclaim. A <i>span</i> is the writes of that handle in one segment, up to a reclaim. After an exception a call
 * can be repeated.
 */
final class HistoryScan {
    private final SegmentCatalog catalog;
    private final SegmentRun run;
    private final HistoryStart.Records records;
    private final DirectBuffer name;
    private final int nameKey;
    private final HistoryStart start;
    private IndexedSegment segment;

    /** The segment's records up to this one are done, or in the current span. */
    private int fileOffset;

    /** The name's handle after that record. */
    private int handle;

    /** Reclaims up to this position ended earlier names of the first handle. */
    private long positionBound;

    private int spanHandle;
    private int spanNext;
    private int spanEnd;
    private boolean isSeeking;

    HistoryScan(final SegmentCatalog catalog, final DirectBuffer name, final HistoryStart start) {
        this.catalog = catalog;
        this.name = name;
        this.start = start;
        nameKey = BindingKeys.ofName(name);
        run = new SegmentRun(catalog);
        records = (number, record) -> run.read((int) number, 0, record);
    }

    /**
     * Starts in the segment with a position.
     *
     * @param firstHandle the name's handle at the start of that segment, or from {@code boundPosition} on
     * @param boundPosition 0, or a position before which the reader wants nothing
     */
    void restart(final long position, final int firstHandle, final long boundPosition) {
        enter(catalog.at(position));
        handle = firstHandle;
        positionBound = boundPosition;
        spanNext = 0;
        spanEnd = 0;
        isSeeking = true;
    }

    private void enter(final IndexedSegment next) {
        segment = next;
        fileOffset = next.fileOffsetRemoved();
    }

    /** Reads the next write without passing it. Returns false if there is none, or none in reach of the limit. */
    boolean peek(final long positionLimit, final RecordView record) {
        while (spanNext == spanEnd) {
            if (segment.positionFirst() > positionLimit) {
                return false;
            }
            if (fileOffset < segment.fileOffsetIndexed() && segment.positionFirst() <= segment.positionLast()) {
                findNext(record);
            } else if (segment.isOpen()) {
                return false;
            } else if (segment.damage() != null && segment.damage().position() <= positionLimit) {
                throw segment.damage();
            } else {
                enter(catalog.at(segment.positionLast() + 1));
            }
        }
        if (run.load(segment, spanHandle).count() < spanEnd) {
            // The index was built again, and the segment has been damaged since the first time.
            throw segment.damage();
        }
        run.read(spanNext, spanEnd, record);
        return true;
    }

    void pass() {
        spanNext++;
    }

    private void findNext(final RecordView record) {
        if (handle != RecordView.NO_HANDLE) {
            findSpan(record);
            return;
        }
        final int raised = catalog.readBinding(segment, nameKey, fileOffset, record);
        if (raised != IndexedSegment.END && NameOrder.compare(record.bytes(), name) == 0) {
            handle = record.handle();
        }
        fileOffset = Math.min(raised, segment.fileOffsetIndexed());
    }

    private void findSpan(final RecordView record) {
        final int reclaim = catalog.readBinding(segment, handle, fileOffset, record);
        final boolean losesHandle = reclaim != IndexedSegment.END && record.position() > positionBound;
        run.load(segment, handle);
        final int end = reclaim == IndexedSegment.END ? run.count() : run.firstAfter(reclaim);
        final int first = isSeeking ? seek(run.firstAfter(fileOffset), end, record) : run.firstAfter(fileOffset);
        spanHandle = handle;
        spanNext = first;
        spanEnd = end;
        isSeeking &= first == end;
        handle = losesHandle ? RecordView.NO_HANDLE : handle;
        fileOffset = Math.min(reclaim, segment.fileOffsetIndexed());
    }

    private int seek(final int first, final int end, final RecordView record) {
        if (segment.positionLast() < start.position()) {
            return end;
        }
        final boolean wantsAll = !start.hasToken() && start.position() <= segment.positionFirst();
        return wantsAll ? first : (int) start.search(records, first, end, record);
    }

    IndexedSegment segment() {
        return segment;
    }

    /** Returns the handle of the write that {@link #peek} has read. */
    int handlePeeked() {
        return spanHandle;
    }

    /** Returns how many writes that handle has in the segment, from that one on. */
    int countFromPeeked() {
        return run.count() - spanNext;
    }

    /** Returns the key of the change that ends the wait at the end of the index. */
    int key() {
        return handle == RecordView.NO_HANDLE ? nameKey : handle;
    }
}
