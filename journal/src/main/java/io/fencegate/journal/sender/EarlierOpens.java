package io.fencegate.journal.sender;

import io.fencegate.journal.index.segment.IndexedSegment;
import io.fencegate.journal.index.segment.SegmentCatalog;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.RecordView;

/**
 * Finds the last open of a record's handle in the segments' indexes, or else at the start of history. A lookup reads
 * one record, and may read the index of each earlier segment, so a reader looks each handle up once.
 *
 * <p>A lookup may throw {@link io.fencegate.journal.index.segment.IndexPendingException}, or
 * {@link io.fencegate.journal.recovery.JournalCorruptException} if the open may be in a damaged segment. The record that
 * it is given stays valid.
 *
 * <p>Not thread-safe. Lookups allocate.
 */
public final class EarlierOpens {
    /** What is known of the records that retention has removed. */
    public interface Removed {
        /** Returns the position after which history starts, or 0. */
        long positionStart();

        /** Returns the senders at the start of history. */
        SenderTable senders();

        /** Returns a handle's name at the start of history, or an empty string. */
        String nameAtStart(int handle);
    }

    private final RecordView open = new RecordView();
    private final SegmentCatalog catalog;
    private final Removed removed;
    private final long positionEnd;

    /**
     * Creates a lookup.
     *
     * @param positionEnd the last position at which to look for opens; the catalog must reach it, or the record
     */
    public EarlierOpens(final SegmentCatalog catalog, final Removed removed, final long positionEnd) {
        this.catalog = catalog;
        this.removed = removed;
        this.positionEnd = positionEnd;
    }

    /** Returns who sent a write or a trim, which may be a kept one; null if that is not stored. */
    public Identity sender(final RecordView write) {
        if (write.position() <= removed.positionStart()) {
            return removed.senders().senderOfKept(write);
        }
        if (!find(write, false)) {
            return removed.senders().sender(write.handle(), write.token());
        }
        return open.token() == write.token() ? Identity.of(open) : null;
    }

    /** Returns who raised the fence of a record's handle, or null unless that has this token. */
    Identity holder(final RecordView record, final long token) {
        if (!find(record, true)) {
            return removed.senders().holder(record.handle(), token);
        }
        return open.token() == token ? Identity.of(open) : null;
    }

    /** Returns the name that a record's handle had when it was appended. A kept record must be live. */
    public String resource(final RecordView record) {
        return find(record, true)
                ? open.bytes().getStringWithoutLengthUtf8(0, open.bytes().capacity())
                : removed.nameAtStart(record.handle());
    }

    /** Reads the handle's last open up to a record. Returns false if no retained segment has one. */
    private boolean find(final RecordView record, final boolean isFenceNeeded) {
        final long position = Math.min(record.position(), positionEnd);
        if (position <= removed.positionStart()) {
            return false;
        }
        int fileOffset =
                position == record.position() ? (int) SegmentLocator.offset(record.locator()) : IndexedSegment.END;
        IndexedSegment segment = catalog.at(position);
        while (segment != null) {
            if (!catalog.readOpenUpTo(segment, record.handle(), fileOffset, open)) {
                segment = catalog.before(segment);
                fileOffset = IndexedSegment.END;
            } else if (isFenceNeeded && open.kind() != RecordView.Kind.FENCE_RAISED) {
                fileOffset = (int) SegmentLocator.offset(open.locator()) - 1;
            } else {
                return true;
            }
        }
        return false;
    }
}
