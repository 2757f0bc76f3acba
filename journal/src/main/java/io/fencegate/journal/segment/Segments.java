package io.fencegate.journal.segment;

import io.fencegate.journal.disk.Background;
import io.fencegate.journal.disk.FileSystemKind;
import io.fencegate.journal.queue.SegmentLocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The segments of the generation that is being written. The next one is prepared while the current one is written, so the
 * line goes on in it by taking a reference. Space is only ever taken here, and only above a floor.
 *
 * <p>{@link #take}, {@link #hasRoom}, {@link #hasRoomForFence} and {@link #recordsMax} belong to the line's thread, {@link
 * #tend} to one other, {@link #seal} to a third; {@link #sync} and getters to any.
 */
public final class Segments implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Segments.class);

    /** Length of the segment that a start on a full disk makes do with, in bytes. */
    private static final int START_LENGTH = 1 << 20;

    /** What a stop keeps for that segment, and whatever else a file system takes. */
    private static final int START_RESERVE_LENGTH = 2 << 20;

    /** While so many wait to be brought to disk, writers wait: a stop has to wait for them all. */
    private static final int UNSEALED_MAX = 4;

    /** Chronicle maps whole pages of the largest kind that it knows. */
    private static final int PAGE_LENGTH = 64 << 10;

    /** The prepared bytes that writes leave to fences while further pages are refused. */
    private static final int FENCE_PAGES_LENGTH = 32 << 10;

    private static final long RETRY_INTERVAL_NS = 100_000_000L;

    private final SegmentMaker maker;
    private final FileStore store;
    private final int length;
    private final long freeFloorBytes;
    private final boolean isSynced;
    private final boolean refusesWhenExhausted;
    private final SegmentSync sync;
    private volatile Segment current;
    private volatile boolean isFull;
    private volatile boolean arePagesRefused;
    private volatile boolean isExhausted;
    private long spaceCheckedNs;
    private long triedNs;
    private long pagesTriedNs;

    /**
     * Makes the first segment. On a full disk it is a small one for fences alone, out of the space below the floor: the
     * gateway starts, opens and reads, and writes once there is space.
     *
     * @param maker of this generation's segments
     * @param store that holds them
     * @param length of a segment, in bytes
     * @param freeFloorBytes space of the store that is left alone
     * @param isSynced whether records are synced all the time
     * @param positionLast of the generations before, on disk
     * @throws UncheckedIOException if there is not even space for the small one
     */
    public Segments(
            final SegmentMaker maker,
            final FileStore store,
            final int length,
            final long freeFloorBytes,
            final boolean isSynced,
            final long positionLast) {
        this(maker, store, length, freeFloorBytes, isSynced, positionLast, 1);
    }

    /**
     * Makes the next segment of a generation.
     *
     * @param maker of this generation's segments
     * @param store that holds them
     * @param length of a segment, in bytes
     * @param freeFloorBytes the disk reserve
     * @param isSynced whether records are synced all the time
     * @param positionLast of the earlier segments, on disk
     * @param number of the segment to make, from 1
     * @throws UncheckedIOException if there is not even space for a small one
     */
    public Segments(
            final SegmentMaker maker,
            final FileStore store,
            final int length,
            final long freeFloorBytes,
            final boolean isSynced,
            final long positionLast,
            final int number) {
        this.maker = maker;
        this.store = store;
        // A replica must apply what is committed, and its leader refuses writes for it.
        refusesWhenExhausted = number == 1 && new FileSystemKind(store.type()).isCopyOnWrite();
        this.length = length & -PAGE_LENGTH;
        this.freeFloorBytes = freeFloorBytes;
        this.isSynced = isSynced;
        // A continued generation has no start record, and a replica appends nothing to a segment that is only for
        // fences.
        current = makeForStart(number, number == 1);
        if (isFull) {
            LOGGER.warn(
                    "the disk is full; writes are refused, and opens use reserved space: store={} freeFloorBytes={}",
                    store,
                    freeFloorBytes);
        }
        sync = new SegmentSync(current, positionLast);
    }

    private Segment makeForStart(final int number, final boolean isSmallOneForFences) {
        try {
            isFull = !hasSpace();
            return make(number, isFull ? START_LENGTH : length, isFull && isSmallOneForFences);
        } catch (final IOException e) {
            throw new UncheckedIOException(
                    "cannot allocate the first segment of a new generation: store=" + store
                            + "; check the free disk space",
                    e);
        }
    }

    /**
     * Makes room for a fence that a start has to journal, on a full disk as well. Before any other thread uses the segments.
     *
     * @param recordLength in bytes
     * @throws UncheckedIOException if there is no space even below the floor
     */
    public void makeRoomForFence(final int recordLength) {
        if (!hasRoomForFence(recordLength)) {
            current.next(makeForStart(current.number() + 1, true));
        }
    }

    private Segment make(final int number, final int segmentLength, final boolean isForFences) throws IOException {
        final Segment segment = maker.make(number, segmentLength, isForFences);
        segment.expectSyncs(isSynced);
        return segment;
    }

    private boolean hasSpace() throws IOException {
        return store.getUsableSpace() - length >= Math.max(freeFloorBytes, maker.startLength());
    }

    /**
     * Gives the segment that the next record goes into, and goes on in the next one if it must.
     *
     * @param recordLength in bytes
     * @param isFence whether it may use what is kept for fences
     * @param positionLast of the record before
     * @return the segment
     * @throws IllegalStateException if there is no room: the caller did not ask
     */
    public Segment take(final int recordLength, final boolean isFence, final long positionLast) {
        final Segment segment = current;
        if (segment.holdsWrite(recordLength)) {
            return segment;
        }
        final Segment next = segment.next();
        if (next != null) {
            segment.leave(positionLast);
            current = next;
            return next;
        }
        if (isFence && segment.holdsFence(recordLength)) {
            return segment;
        }
        throw new IllegalStateException("journal is full: segment=" + segment.number() + " length=" + recordLength);
    }

    /**
     * Whether there is room for a record that is no fence.
     *
     * @param recordLength in bytes
     * @return false if it must not be appended now
     */
    public boolean hasRoom(final int recordLength) {
        if (isExhausted) {
            return false;
        }
        final Segment segment = current;
        if (arePagesRefused) {
            final int wanted = recordLength + FENCE_PAGES_LENGTH;
            return segment.holdsWrite(wanted) && segment.hasPagesFor(wanted);
        }
        return segment.holdsWrite(recordLength) || segment.next() != null;
    }

    /**
     * Whether there is room for a raised fence.
     *
     * @param recordLength in bytes
     * @return false if it must not be appended now
     */
    public boolean hasRoomForFence(final int recordLength) {
        if (isExhausted) {
            // After a snapshot, even the space that is reserved for fences cannot be written.
            return false;
        }
        final Segment segment = current;
        if (arePagesRefused) {
            final boolean staysInSegment =
                    segment.next() == null ? segment.holdsFence(recordLength) : segment.holdsWrite(recordLength);
            return staysInSegment && segment.hasPagesFor(recordLength);
        }
        return segment.holdsFence(recordLength) || segment.next() != null;
    }

    /**
     * How many records of any length may be appended before anybody must wait for the next segment: whoever reads more
     * requests than this would refuse some for want of space that is there.
     *
     * @return count; no limit where the disk is full, for then refusals are true
     */
    public int recordsMax() {
        if (isFull()) {
            return Integer.MAX_VALUE;
        }
        final Segment segment = current;
        final Segment next = segment.next();
        return Math.max(0, segment.roomForWrites() / Segment.DOCUMENT_LENGTH_MAX)
                + (next == null ? 0 : next.roomForWrites() / Segment.DOCUMENT_LENGTH_MAX);
    }

    /**
     * Prepares the next segment, touches pages ahead: a part of it at each call.
     *
     * @param nowNs of a clock that only rises, in nanoseconds
     * @return work done
     */
    public int tend(final long nowNs) {
        checkExhausted(nowNs);
        return prepare(nowNs) + (isExhausted ? 0 : preparePages(nowNs));
    }

    /** Without free space, a copy-on-write file system takes milliseconds for each page that is written, or fails. */
    private void checkExhausted(final long nowNs) {
        if (!refusesWhenExhausted || nowNs - spaceCheckedNs < RETRY_INTERVAL_NS) {
            return;
        }
        spaceCheckedNs = nowNs;
        final boolean wasExhausted = isExhausted;
        try {
            isExhausted = store.getUsableSpace() < START_LENGTH;
        } catch (final IOException e) {
            isExhausted = true;
        }
        if (isExhausted && !wasExhausted) {
            LOGGER.warn("the copy-on-write disk is full; writes and new opens are refused: store={}", store);
        } else if (wasExhausted && !isExhausted) {
            LOGGER.info("the copy-on-write disk has space again: store={}", store);
        }
    }

    /**
     * Brings the oldest segment that the line has left to disk, and closes it. That may take long.
     *
     * @return segments that were sealed, 0 or 1
     * @throws UncheckedIOException if it could not be synced: stop the process
     */
    public int seal() {
        final Segment left = sync.left();
        if (left == null) {
            return 0;
        }
        if (!isSynced) {
            left.writeBack();
        }
        sync.seal(left);
        close(left, 0);
        return 1;
    }

    private static void close(final Segment segment, final long keptLength) {
        try {
            segment.close(keptLength);
        } catch (final IOException e) {
            throw new UncheckedIOException("segment cannot be closed: segment=" + segment.number(), e);
        }
    }

    private int prepare(final long nowNs) {
        final Segment last = current;
        if (last.next() != null
                || last.number() - sync.oldestNumber() >= UNSEALED_MAX
                || isFull && nowNs - triedNs < RETRY_INTERVAL_NS) {
            return 0;
        }
        triedNs = nowNs;
        try {
            if (!hasSpace()) {
                full("free space would fall below the disk reserve", null);
                return 0;
            }
            last.next(make(last.number() + 1, length, false));
        } catch (final IOException e) {
            full("cannot create the next segment", e);
            return 0;
        }
        if (isFull) {
            isFull = false;
            LOGGER.info("disk space is available again; accepting writes: store={}", store);
        }
        return 1;
    }

    private void full(final String reason, final IOException cause) {
        if (!isFull) {
            isFull = true;
            LOGGER.warn(
                    "the disk is full; writes will be refused once segment={} fills up: {}"
                            + " store={} freeFloorBytes={}",
                    current.number(),
                    reason,
                    store,
                    freeFloorBytes,
                    cause);
        }
    }

    private int preparePages(final long nowNs) {
        if (arePagesRefused && nowNs - pagesTriedNs < RETRY_INTERVAL_NS) {
            return 0;
        }
        pagesTriedNs = nowNs;
        final Segment segment = current;
        final Segment next = segment.next();
        final boolean hasPrepared =
                segment.preparePages() || !segment.arePagesRefused() && next != null && next.preparePages();
        onPagesRefused(segment.arePagesRefused() || next != null && next.arePagesRefused());
        if (!hasPrepared) {
            return 0;
        }
        if (!segment.needsPagesSoon()) {
            Background.rest();
        }
        return 1;
    }

    private void onPagesRefused(final boolean areRefused) {
        if (areRefused == arePagesRefused) {
            return;
        }
        arePagesRefused = areRefused;
        if (areRefused) {
            LOGGER.warn(
                    "the disk is full: the file system has no space for a segment's preallocated pages, so writes will be"
                            + " refused: store={}",
                    store);
        } else {
            LOGGER.info("the file system has space for the segment's pages again: store={}", store);
        }
    }

    /**
     * A record was appended. Line's thread.
     *
     * @param position of the record
     */
    public void appended(final long position) {
        sync.appended(position);
    }

    /**
     * Brings every record appended so far to disk. Not the line's thread. A failed sync is final: what it left on disk is
     * unknown.
     *
     * @return the synced position
     * @throws UncheckedIOException if the sync failed: stop the process
     */
    public long sync() {
        return sync.sync();
    }

    /** Position of the last record. @return from 0; any thread */
    public long appendedPosition() {
        return sync.appendedPosition();
    }

    /** Highest position known to be on disk. @return from 0; any thread */
    public long syncedPosition() {
        return sync.syncedPosition();
    }

    /** {@return whether the segments are on a copy-on-write file system} */
    public boolean isCopyOnWrite() {
        return new FileSystemKind(store.type()).isCopyOnWrite();
    }

    /** The segment that is being written. @return the line's thread appends to it */
    public Segment current() {
        return current;
    }

    /**
     * Estimates the records after one of this generation, as if every earlier segment were full. Any thread.
     *
     * @param locator of that record
     * @return in bytes
     */
    public long lengthAfter(final long locator) {
        final Segment segment = current;
        final long segments = segment.number() - SegmentLocator.segment(locator);
        return Math.max(0, segments * length + segment.end() - SegmentLocator.offset(locator));
    }

    /** What writes may still take in the segments that are there. @return in bytes; any thread */
    public long reserveLength() {
        final Segment segment = current;
        final Segment next = segment.next();
        return Math.max(0, segment.roomForWrites()) + (next == null ? 0L : Math.max(0, next.roomForWrites()));
    }

    /** Whether the next segment is not there yet, and a good part of the current one is used up. @return any thread */
    public boolean isNextUrgent() {
        return reserveLength() < length / 4 * 3;
    }

    /** Whether the line has left a segment that is not sealed. @return any thread */
    public boolean isSealDue() {
        return current.number() > sync.oldestNumber();
    }

    /** Whether writers will soon wait because too many segments are not sealed yet. @return any thread */
    public boolean isSealUrgent() {
        return current.number() - sync.oldestNumber() > UNSEALED_MAX / 2;
    }

    /** Whether there is no space for a next segment, or for the pages of one. @return true until there is */
    public boolean isFull() {
        return isFull || arePagesRefused || isExhausted;
    }

    /**
     * Seals every segment and removes the one that was only prepared. Space for the next start stays behind the last record:
     * on a full disk it would find none. After all threads have stopped that use them.
     */
    @Override
    public void close() {
        sync.sync();
        int sealed;
        do {
            sealed = seal();
        } while (sealed > 0);
        final Segment last = current;
        if (last.next() != null) {
            try {
                maker.discard(last.next());
            } catch (final IOException e) {
                throw new UncheckedIOException("cannot remove the preallocated segment", e);
            }
        }
        long keptLength = START_RESERVE_LENGTH;
        try {
            keptLength += maker.startLength();
            maker.keepBehind(last, keptLength);
        } catch (final IOException e) {
            LOGGER.warn("cannot reserve disk space for the next start: store={}", store, e);
        }
        close(last, keptLength);
    }
}
