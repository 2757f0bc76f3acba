package io.fencegate.journal.index;

import io.fencegate.codecs.WireLimits;
import io.fencegate.journal.index.segment.IndexedSegment;
import io.fencegate.journal.index.segment.SegmentCatalog;
import io.fencegate.journal.index.segment.SegmentRun;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;

/**
 * Finds the offset of any write in the segments, also a trimmed or deleted one. It counts back from the resource's next
 * offset, or else on from the last reset before the write. It throws what the index throws, and does not allocate.
 */
final class OffsetLookup {
    private static final long UNKNOWN = -1;

    private final RecordView reset = new RecordView();
    private final JournalIndex index;
    private final SegmentCatalog catalog;
    private final SegmentRun run;

    OffsetLookup(final JournalIndex index) {
        this.index = index;
        catalog = index.catalog();
        run = new SegmentRun(catalog);
    }

    /** Returns the offset after a record that {@linkplain SegmentRun#isReset resets} it. */
    static long offsetAfter(final RecordView reset) {
        return reset.kind() == RecordView.Kind.OFFSETS_ASSIGNED ? reset.offsetNext() : 0;
    }

    /** Returns the offset of a write that is no deletion. */
    long offsetOf(final RecordView write) {
        final FenceState resource = index.log().select(write.handle()).resource();
        final boolean isCurrent = resource.hasRecord() && resource.incarnation() <= write.position();
        final long later = isCurrent ? countLater(write, resource) : UNKNOWN;
        // After an upgrade that had to estimate the offsets, there may be more records than offsets.
        return later == UNKNOWN
                ? countFromReset(write)
                : Math.max(WireLimits.NO_OFFSET, resource.offsetNext() - 1 - later);
    }

    /** Counts the resource's writes after one, unless damage hides some. */
    private long countLater(final RecordView write, final FenceState resource) {
        if (write.token() == resource.lastToken()) {
            return resource.lastSequence() - write.sequence();
        }
        IndexedSegment segment = catalog.at(write.position());
        long count = run.load(segment, write.handle()).count() - run.firstAfter(fileOffsetOf(write));
        while (segment.damage() == null && segment.positionLast() < resource.lastPosition()) {
            segment = catalog.at(segment.positionLast() + 1);
            count += run.load(segment, write.handle()).count();
        }
        return segment.damage() == null ? count : UNKNOWN;
    }

    private long countFromReset(final RecordView write) {
        final int handle = write.handle();
        long count = 0;
        int upTo = fileOffsetOf(write) - 1;
        for (IndexedSegment segment = catalog.at(write.position());
                segment != null;
                segment = catalog.before(segment)) {
            final int last = run.loadResets(segment, handle).firstAfter(upTo) - 1;
            if (upTo == IndexedSegment.END && segment.damage() != null) {
                throw segment.damage();
            }
            final boolean isFound = last >= run.firstAfter(segment.fileOffsetRemoved());
            final int after = isFound ? run.readReset(last, reset) : segment.fileOffsetRemoved();
            count += run.load(segment, handle).firstAfter(upTo) - run.firstAfter(after);
            if (isFound) {
                return offsetAfter(reset) + count;
            }
            upTo = IndexedSegment.END;
        }
        final FenceLedger atStart = index.removed().atStart().ledger();
        return (handle < atStart.size() ? atStart.offsetNext(handle) : 0) + count;
    }

    private static int fileOffsetOf(final RecordView record) {
        return (int) SegmentLocator.offset(record.locator());
    }
}
