package io.fencegate.journal.index;

import io.fencegate.journal.index.segment.IndexedSegment;
import io.fencegate.journal.index.segment.SegmentCatalog;
import io.fencegate.journal.index.segment.SegmentRun;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.util.ArrayList;
import java.util.List;

/**
 * Which sealed segments hold which offsets of one resource. A handle's last writes are those of its current
 * incarnation, so they are numbered backwards from the next offset. Negative numbers mean nothing.
 *
 * <p>Valid for one incarnation and one start of history. Allocates once for each such segment.
 */
final class SealedParts {
    /** The resource's last {@code offsetEnd - offsetFirst} writes in a segment. */
    record Part(IndexedSegment segment, long offsetFirst, long offsetEnd, long payloadLength) {}

    /** Newest first. */
    private final List<Part> parts = new ArrayList<>();

    private final long incarnation;

    /** The segments from this position on, and before {@link #positionEnd}, have been looked at. */
    private long positionFirst;

    private long positionEnd;
    private long offsetFirst;
    private long offsetEnd;
    private JournalCorruptException damage;

    /** Starts with no part, before the open segment, in which the resource has the offsets from {@code offsetOpen}. */
    SealedParts(final long incarnation, final IndexedSegment open, final long offsetOpen) {
        this.incarnation = incarnation;
        restart(open, offsetOpen);
    }

    private void restart(final IndexedSegment open, final long offsetOpen) {
        parts.clear();
        positionFirst = open.positionFirst();
        positionEnd = positionFirst;
        offsetFirst = offsetOpen;
        offsetEnd = offsetOpen;
        damage = null;
    }

    /** Adds the segments that were sealed since the last call. */
    void extendForwards(final SegmentCatalog catalog, final SegmentRun run, final int handle, final long offsetOpen) {
        final IndexedSegment open = catalog.last();
        while (offsetEnd < offsetOpen && positionEnd < open.positionFirst()) {
            final IndexedSegment segment = catalog.at(positionEnd);
            final int count = run.load(segment, handle).countRetained();
            if (count > 0) {
                parts.add(0, new Part(segment, offsetEnd, offsetEnd + count, run.payloadLengthOfLast(count)));
            }
            offsetEnd += count;
            positionEnd = segment.positionLast() + 1;
        }
        if (offsetEnd != offsetOpen) {
            // Damage hides some of the records.
            restart(open, offsetOpen);
        }
        positionEnd = open.positionFirst();
    }

    /** Adds older segments, down to an offset, the start of history or damage. */
    void extendBackwards(
            final SegmentCatalog catalog,
            final SegmentRun run,
            final FenceState resource,
            final long offsetMin,
            final long positionStart) {
        while (offsetFirst > offsetMin && damage == null) {
            final long position = Math.min(positionFirst - 1, resource.lastPosition());
            if (position <= positionStart) {
                return;
            }
            final IndexedSegment segment = catalog.at(position);
            final int count = run.load(segment, resource.handle()).countRetained();
            if (segment.damage() != null && segment.damage().position() <= position) {
                damage = segment.damage();
                return;
            }
            if (count > 0) {
                parts.add(new Part(segment, offsetFirst - count, offsetFirst, run.payloadLengthOfLast(count)));
            }
            offsetFirst -= count;
            positionFirst = segment.positionFirst();
        }
    }

    long incarnation() {
        return incarnation;
    }

    /** Returns the lowest offset that is in a part or in the open segment. */
    long offsetFirst() {
        return offsetFirst;
    }

    /** Returns the damage that hides the offsets before {@link #offsetFirst()}, or null. */
    JournalCorruptException damage() {
        return damage;
    }

    int size() {
        return parts.size();
    }

    Part get(final int index) {
        return parts.get(index);
    }

    /** Returns the part with an offset, which must be in one. */
    Part withOffset(final long offset) {
        int first = 0;
        int end = parts.size() - 1;
        while (first < end) {
            final int middle = first + end >>> 1;
            if (parts.get(middle).offsetFirst() > offset) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        return parts.get(first);
    }

    /** Returns the part in a segment, or null. */
    Part in(final IndexedSegment segment) {
        int first = 0;
        int end = parts.size();
        while (first < end) {
            final int middle = first + end >>> 1;
            if (parts.get(middle).segment().positionFirst() > segment.positionFirst()) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        return first < parts.size() && parts.get(first).segment() == segment ? parts.get(first) : null;
    }
}
