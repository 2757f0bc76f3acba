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
 * The segments of the generation being written. The next segment is allocated in the background, so the event loop
 * switches to it by swapping a reference. Segments are allocated only here. On a full disk, short ones are taken from the
 * {@link DiskReserve} on demand; they take no ordinary writes until there is space again.
 *
 * <p>{@link #take}, {@link #hasRoom}, {@link #hasRoomForFence} and {@link #recordsMax} belong to the event loop thread,
 * {@link #tend} to the segment agent, and {@link #seal} to the sealing agent. Any thread may call the getters, and any
 * but the event loop may call {@link #sync}.
 */
public final class Segments implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Segments.class);

    /** The length of the small segment that start-up allocates on a full disk. */
    private static final int START_LENGTH = 1 << 20;

    /** The space that a shutdown reserves for that segment, including file system overhead. */
    private static final int START_RESERVE_LENGTH = 2 << 20;

    /** Writes wait while this many segments are unsealed, which bounds the time that a shutdown takes. */
    private static final int UNSEALED_MAX = 4;

    /** Chronicle maps multiples of the largest page size that it supports. */
    private static final int PAGE_LENGTH = 64 << 10;

    /** The prepared bytes that are reserved for fences while the file system refuses further pages. */
    private static final int FENCE_PAGES_LENGTH = 32 << 10;

    /** A segment in the disk reserve has this share of the usual length, so that little of it stays unused. */
    private static final int RESERVE_SEGMENT_DIVISOR = 16;

    private static final long RETRY_INTERVAL_NS = 100_000_000L;

    private final SegmentMaker maker;
    private final FileStore store;
    private final int length;
    private final int fileLength;
    private final long freeFloorBytes;
    private final DiskReserve reserve;
    private final int reserveSegmentLength;
    private final boolean isSynced;
    private final boolean refusesWhenExhausted;
    private final SegmentSync sync;
    private volatile Segment current;
    private volatile boolean isFull;
    private volatile boolean arePagesRefused;
    private volatile boolean isExhausted;
    private volatile boolean isWantedForChunks;

    /** On a full disk: the free bytes that snapshot chunks may use; negative if there are none. */
    private volatile long spareLength = -1;

    private long spaceCheckedNs;
    private long lastAttemptNs;
    private long pagesAttemptNs;

    /**
     * Creates the first segment of a new generation. On a full disk it is a small one, for fences only, taken from the
     * disk reserve. The gateway then serves opens and reads, and accepts writes once there is space.
     *
     * @param length the size of a segment in bytes
     * @param freeFloorBytes the disk reserve: bytes to leave free
     * @param isSynced whether to expect continuous syncs
     * @param positionLast the last position of the earlier generations, which must be synced
     * @param number the number of that segment; above 1, it continues a generation
     * @throws UncheckedIOException if there is no space even for the small segment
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
        fileLength = Math.max(this.length, Segment.FILE_LENGTH_MIN);
        this.freeFloorBytes = freeFloorBytes;
        reserve = new DiskReserve(freeFloorBytes, this.length);
        reserveSegmentLength = Math.max(length / RESERVE_SEGMENT_DIVISOR & -PAGE_LENGTH, Segment.FILE_LENGTH_MIN);
        this.isSynced = isSynced;
        // A continued generation has no start record, and a replica appends nothing to a segment that is only for
        // fences.
        current = createAtStartup(number, number == 1);
        if (isFull) {
            LOGGER.warn(
                    "the disk is full; writes are refused, and opens use reserved space: store={} freeFloorBytes={}",
                    store,
                    freeFloorBytes);
        }
        sync = new SegmentSync(current, positionLast);
    }

    private Segment createAtStartup(final int number, final boolean isSmallOneForFences) {
        try {
            isFull = !hasSpace();
            return isFull
                    ? create(number, START_LENGTH, isSmallOneForFences ? 0 : START_LENGTH)
                    : create(number, fileLength, length);
        } catch (final IOException e) {
            throw new UncheckedIOException(
                    "cannot allocate the first segment of a new generation: store=" + store
                            + "; check the free disk space",
                    e);
        }
    }

    /**
     * Makes room for a fence that start-up must journal, even on a full disk. Call it before other threads use the
     * segments.
     *
     * @throws UncheckedIOException if there is no space even in the disk reserve
     */
    public void makeRoomForFence(final int recordLength) {
        if (!hasRoomForFence(recordLength)) {
            current.next(createAtStartup(current.number() + 1, true));
        }
    }

    private Segment create(final int number, final int segmentLength, final int writesLength) throws IOException {
        final Segment segment = maker.create(number, segmentLength, writesLength);
        segment.expectSyncs(isSynced);
        return segment;
    }

    private boolean hasSpace() throws IOException {
        return store.getUsableSpace() - fileLength >= Math.max(freeFloorBytes, maker.startupReserveLength());
    }

    /**
     * Returns the segment for the next record, and switches to the next segment if necessary.
     *
     * @param isFence whether the record may use the reserve for fences
     * @param positionLast the position of the previous record
     * @throws IllegalStateException if there is no room; callers check {@link #hasRoom} or {@link #hasRoomForFence}
     *     first
     */
    public Segment take(final int recordLength, final boolean isFence, final long positionLast) {
        final Segment segment = current;
        if (segment.fitsWrite(recordLength)) {
            return segment;
        }
        final Segment next = segment.next();
        if (next != null) {
            segment.finish(positionLast);
            current = next;
            return next;
        }
        if (isFence && segment.fitsFence(recordLength)) {
            return segment;
        }
        throw new IllegalStateException("journal is full: segment=" + segment.number() + " length=" + recordLength);
    }

    /**
     * Returns the segment for a whole batch, and switches to the next segment if necessary.
     *
     * @param batchLength see {@link Segment#batchLength}
     * @param positionLast the position of the previous record
     * @throws IllegalStateException if there is no room; callers check {@link #hasRoomForBatch} first
     */
    public Segment takeForBatch(final int batchLength, final long positionLast) {
        final Segment segment = current;
        return segment.fitsBatch(batchLength) ? segment : take(batchLength, false, positionLast);
    }

    /** Returns whether a batch of this {@link Segment#batchLength} can be appended now. */
    public boolean hasRoomForBatch(final int batchLength) {
        return hasRoom(batchLength)
                || !isExhausted && !arePagesRefused && takesWrites(current) && current.fitsBatch(batchLength);
    }

    /** Returns the bytes that snapshot chunks may still use while the disk is full. */
    public long snapshotReserveLength() {
        final long spare = spareLength;
        return spare < 0 || isExhausted || arePagesRefused ? 0 : spare + allocatedLength();
    }

    /** Returns whether snapshot chunks of this {@link Segment#batchLength} fit in a segment that is allocated. */
    public boolean hasRoomForChunks(final int batchLength) {
        return current.fitsBatch(batchLength) || current.next() != null;
    }

    /** Asks for a segment for snapshot chunks, and returns false if the disk reserve cannot spare one. */
    public boolean requestRoomForChunks() {
        if (spareLength < reserveSegmentCost()) {
            // Another segment may have been added just before the spare length fell.
            return current.next() != null;
        }
        isWantedForChunks = true;
        return true;
    }

    private boolean takesWrites(final Segment segment) {
        return segment != null && !(segment.isInReserve() && isFull);
    }

    /** Returns whether a write or refusal record of this length can be appended now. */
    public boolean hasRoom(final int recordLength) {
        if (isExhausted) {
            return false;
        }
        final Segment segment = current;
        if (arePagesRefused) {
            final int wanted = recordLength + FENCE_PAGES_LENGTH;
            return takesWrites(segment) && segment.fitsWrite(wanted) && segment.hasPagesFor(wanted);
        }
        return takesWrites(segment.fitsWrite(recordLength) ? segment : segment.next());
    }

    /** Returns whether at least half of the space that is reserved for fences is left. */
    public boolean hasHalfOfFenceReserve() {
        return hasRoomForFence((arePagesRefused ? FENCE_PAGES_LENGTH : current.fenceReserveLength()) / 2);
    }

    /** Returns whether a fence record of this length can be appended now. */
    public boolean hasRoomForFence(final int recordLength) {
        if (isExhausted) {
            // After a file system snapshot, even the space that is reserved for fences cannot be written.
            return false;
        }
        final Segment segment = current;
        if (arePagesRefused) {
            final boolean staysInSegment =
                    segment.next() == null ? segment.fitsFence(recordLength) : segment.fitsWrite(recordLength);
            return staysInSegment && segment.hasPagesFor(recordLength);
        }
        return segment.fitsFence(recordLength) || segment.next() != null;
    }

    /**
     * Returns how many records of any length are sure to fit in the allocated segments. The event loop polls at most
     * this many requests, so that it refuses none while the next segment is still being allocated.
     *
     * @return the count; {@link Integer#MAX_VALUE} if the disk is full, so that requests are polled and refused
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
     * Does one step of housekeeping: allocates the next segment, and prepares pages ahead of the event loop.
     *
     * @param nowNs monotonic time
     * @return the work count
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
     * Syncs and closes the oldest segment that the event loop has finished. This can be slow.
     *
     * @return the number of segments sealed, 0 or 1
     * @throws UncheckedIOException if the sync failed; the process must stop
     */
    public int seal() {
        final Segment finished = sync.oldestFinished();
        if (finished == null) {
            return 0;
        }
        if (!isSynced) {
            finished.writeBack();
        }
        sync.seal(finished);
        close(finished, 0);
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
        final boolean isRetryDue = isWantedForChunks || nowNs - lastAttemptNs >= RETRY_INTERVAL_NS;
        if (last.number() - sync.oldestNumber() >= UNSEALED_MAX || (isFull ? !isRetryDue : last.next() != null)) {
            return 0;
        }
        lastAttemptNs = nowNs;
        try {
            if (!hasSpace()) {
                final int work = prepareInReserve(last);
                markFull("free space would fall below the disk reserve", null);
                return work;
            }
            if (last.next() == null) {
                last.next(create(last.number() + 1, fileLength, length));
            }
        } catch (final IOException e) {
            spareLength = -1;
            isWantedForChunks = false;
            markFull("cannot create the next segment", e);
            return 0;
        }
        if (isFull) {
            isFull = false;
            isWantedForChunks = false;
            LOGGER.info("disk space is available again; accepting writes: store={}", store);
        }
        return 1;
    }

    /** Allocates a short segment if chunks wait for one, or before trims run out of the space reserved for fences. */
    private int prepareInReserve(final Segment last) throws IOException {
        final long startupLength = maker.startupReserveLength();
        final long snapshotFloor = Math.max(reserve.snapshotFloor(), startupLength);
        final long freeAfter = store.getUsableSpace() - reserveSegmentCost();
        final boolean isForChunks = isWantedForChunks && freeAfter >= snapshotFloor;
        final boolean isForFences = !last.fitsFence(last.fenceReserveLength() / 4 * 3)
                && freeAfter >= Math.max(reserve.fenceFloor(), startupLength);
        final boolean isDue = last.next() == null && (isForChunks || isForFences);
        if (isDue) {
            last.next(create(last.number() + 1, reserveSegmentLength, reserveSegmentLength)
                    .inReserve());
        }
        isWantedForChunks = false;
        spareLength = store.getUsableSpace() - snapshotFloor;
        return isDue ? 1 : 0;
    }

    /** Allows for Chronicle's metadata, and for the file system's. */
    private long reserveSegmentCost() {
        return reserveSegmentLength + 2L * SegmentMaker.METADATA_LENGTH;
    }

    private void markFull(final String reason, final IOException cause) {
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
        if (arePagesRefused && nowNs - pagesAttemptNs < RETRY_INTERVAL_NS) {
            return 0;
        }
        pagesAttemptNs = nowNs;
        final Segment segment = current;
        final Segment next = segment.isMostlyEmpty() ? null : segment.next();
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

    /** Publishes the position of an appended record. Event loop thread only. */
    public void appended(final long position) {
        sync.appended(position);
    }

    /**
     * Syncs all records appended so far. A failed sync must not be retried, because the state on disk is unknown.
     *
     * @return the synced position
     * @throws UncheckedIOException if the sync failed; the process must stop
     */
    public long sync() {
        return sync.sync();
    }

    /** Returns the position of the last record, or 0. */
    public long appendedPosition() {
        return sync.appendedPosition();
    }

    /** Returns the highest position known to be on disk, or 0. */
    public long syncedPosition() {
        return sync.syncedPosition();
    }

    /** {@return whether the segments are on a copy-on-write file system} */
    public boolean isCopyOnWrite() {
        return new FileSystemKind(store.type()).isCopyOnWrite();
    }

    /** Returns the segment that the event loop appends to. */
    public Segment current() {
        return current;
    }

    /** Estimates the bytes after a record of this generation, assuming that all earlier segments are full. */
    public long lengthAfter(final long locator) {
        final Segment segment = current;
        final long segments = segment.number() - SegmentLocator.segment(locator);
        return Math.max(0, segments * length + segment.end() - SegmentLocator.offset(locator));
    }

    /** Returns the bytes still available for writes in the allocated segments. */
    public long reserveLength() {
        final Segment segment = current;
        final Segment next = segment.next();
        return takesWrites(segment) && (next == null || takesWrites(next)) ? allocatedLength() : 0;
    }

    private long allocatedLength() {
        final Segment segment = current;
        final Segment next = segment.next();
        return Math.max(0, segment.roomForWrites()) + (next == null ? 0L : Math.max(0, next.roomForWrites()));
    }

    /**
     * Returns whether less than three quarters of a segment's length is left for writes, so that the next one is needed
     * soon.
     */
    public boolean isNextUrgent() {
        return reserveLength() < length / 4 * 3;
    }

    /** Returns whether a finished segment is waiting for {@link #seal}. */
    public boolean isSealDue() {
        return current.number() > sync.oldestNumber();
    }

    /** Returns whether writes will soon stall because too many segments are unsealed. */
    public boolean isSealUrgent() {
        return current.number() - sync.oldestNumber() > UNSEALED_MAX / 2;
    }

    /** Returns whether the disk has no space for the next segment, or for a segment's pages. */
    public boolean isFull() {
        return isFull || arePagesRefused || isExhausted;
    }

    /**
     * Seals all segments and removes the preallocated one. Space for the next start stays allocated after the last
     * record, in case the disk is full by then. Call it after all threads that use the segments have stopped.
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
            keptLength += maker.startupReserveLength();
            maker.reserveAfter(last, keptLength);
        } catch (final IOException e) {
            LOGGER.warn("cannot reserve disk space for the next start: store={}", store, e);
        }
        close(last, keptLength);
    }
}
