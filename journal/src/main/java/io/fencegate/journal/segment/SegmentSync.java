package io.fencegate.journal.segment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Brings segments to disk by fdatasync of their files, for the queue's own sync is no barrier, and knows how far they are.
 *
 * <p>The line's thread tells positions and never waits here; every other thread may sync. They take turns, so that an error
 * that one of them is told of, which the kernel tells only once, is an error for all.
 */
final class SegmentSync {
    private final AtomicLong appendedPosition = new AtomicLong();
    private volatile long syncedPosition;
    private volatile Segment oldest;
    private boolean isBroken;

    /** Starts with a segment behind a position that is on disk. */
    SegmentSync(final Segment first, final long syncedPosition) {
        oldest = first;
        this.syncedPosition = syncedPosition;
        appendedPosition.set(syncedPosition);
    }

    /** A record was appended. Line's thread. */
    void appended(final long position) {
        appendedPosition.setRelease(position);
    }

    /** Brings every record appended so far to disk; returns the synced position. */
    synchronized long sync() {
        final long position = appendedPosition.getAcquire();
        if (position > syncedPosition) {
            Segment segment = oldest;
            sync(segment);
            while (segment.isLeft()) {
                segment = segment.next();
                sync(segment);
            }
            syncedPosition = position;
        }
        return syncedPosition;
    }

    /**
     * The oldest segment, if the line has left it; null if not. For the thread that seals: nobody else changes which one is the
     * oldest, so it looks without waiting for a sync under way.
     */
    Segment left() {
        final Segment segment = oldest;
        return segment.isLeft() ? segment : null;
    }

    /** Brings the segment that the line has {@link #left} to disk. */
    synchronized void seal(final Segment left) {
        sync(left);
        syncedPosition = Math.max(syncedPosition, left.positionLast());
        oldest = left.next();
    }

    private void sync(final Segment segment) {
        if (isBroken) {
            throw new IllegalStateException("journal is unusable after a failed sync; restart the gateway");
        }
        try {
            segment.sync();
        } catch (final IOException e) {
            isBroken = true;
            throw new UncheckedIOException("journal cannot be synced: segment=" + segment.number(), e);
        }
    }

    /** Number of the oldest segment that may have records which are not on disk, or space that it does not use. Any thread. */
    int oldestNumber() {
        return oldest.number();
    }

    long appendedPosition() {
        return appendedPosition.getAcquire();
    }

    long syncedPosition() {
        return syncedPosition;
    }
}
