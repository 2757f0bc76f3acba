package io.fencegate.journal.segment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Syncs segments and tracks the synced position. It calls {@code fdatasync} on their files, because Chronicle's own
 * sync is not a barrier.
 *
 * <p>The event loop publishes positions and never blocks here. Any other thread may sync. Syncs are serialized, so that
 * an error, which the kernel reports only once, fails all later syncs too.
 */
final class SegmentSync {
    private final AtomicLong appendedPosition = new AtomicLong();
    private volatile long syncedPosition;
    private volatile Segment oldest;
    private boolean isFailed;

    /** Starts with the first segment, whose records follow {@code syncedPosition}. */
    SegmentSync(final Segment first, final long syncedPosition) {
        oldest = first;
        this.syncedPosition = syncedPosition;
        appendedPosition.set(syncedPosition);
    }

    /** Publishes the position of an appended record. Event loop thread only. */
    void appended(final long position) {
        appendedPosition.setRelease(position);
    }

    /** Syncs all records appended so far, and returns the synced position. */
    synchronized long sync() {
        final long position = appendedPosition.getAcquire();
        if (position > syncedPosition) {
            Segment segment = oldest;
            sync(segment);
            while (segment.isFinished()) {
                segment = segment.next();
                sync(segment);
            }
            syncedPosition = position;
        }
        return syncedPosition;
    }

    /**
     * Returns the oldest segment if the event loop has finished it, or null. Only the sealing thread calls this and
     * changes the oldest segment, so it need not wait for a sync in progress.
     */
    Segment oldestFinished() {
        final Segment segment = oldest;
        return segment.isFinished() ? segment : null;
    }

    /** Syncs the segment that {@link #oldestFinished} returned, and makes its successor the oldest. */
    synchronized void seal(final Segment finished) {
        sync(finished);
        syncedPosition = Math.max(syncedPosition, finished.positionLast());
        oldest = finished.next();
    }

    private void sync(final Segment segment) {
        if (isFailed) {
            throw new IllegalStateException("journal is unusable after a failed sync; restart the gateway");
        }
        try {
            segment.sync();
        } catch (final IOException e) {
            isFailed = true;
            throw new UncheckedIOException("journal cannot be synced: segment=" + segment.number(), e);
        }
    }

    /** Returns the number of the oldest segment that is not sealed. Any thread. */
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
