package io.fencegate.journal.segment;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.queue.SegmentId;
import io.fencegate.journal.queue.SegmentLength;
import io.fencegate.journal.queue.SegmentLocator;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.concurrent.atomic.AtomicInteger;
import net.openhft.chronicle.queue.ExcerptAppender;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A segment that is being written: a Chronicle queue of one preallocated file. Records are stored in its mapping directly,
 * in Chronicle's framing: the record first, and then the length word that commits it. The last part of the file is reserved
 * for fences, for when there is no space for the next segment.
 *
 * <p>The event loop appends and reads until it moves to the next segment. Other threads prepare its pages, sync and close it.
 */
public final class Segment {
    private static final Logger LOGGER = LoggerFactory.getLogger(Segment.class);

    /** Allows for a document's length word and padding, and for the zeros that end the queue. */
    private static final int OVERHEAD_LENGTH = 24;

    /** The space that the longest record takes. */
    static final int DOCUMENT_LENGTH_MAX = JournalLimits.RECORD_LENGTH_MAX + OVERHEAD_LENGTH;

    /** The last 1/16 of a segment is reserved for fences. */
    private static final int FENCE_RESERVE_DIVISOR = 16;

    /**
     * The shortest file in which the longest batch fits, besides Chronicle's metadata and the reserve for fences. A batch
     * never spans segments, so a shorter segment gets a file of this length, whose extra space only a batch can use.
     */
    static final int FILE_LENGTH_MIN = 22 * (64 << 10);

    /** A document's length word and its longest padding. */
    private static final int FRAMING_LENGTH = 2 * Integer.BYTES - 1;

    private static final int PAGE_LENGTH = 4096;
    private static final int PREFETCH_LENGTH = 4 * BitUtil.CACHE_LINE_LENGTH;

    private final SegmentId id;
    private final int salt;
    private final int length;
    private final FileChannel channel;
    private final SegmentPages pages;
    private final UnsafeBuffer mapped;
    private final int writesEnd;
    private final AtomicInteger end = new AtomicInteger();
    private final int batchEnd;
    private final int begin;
    private int batchDocument;
    private int batchFirstLength;
    private boolean isInReserve;
    private volatile long positionLast;
    private volatile Segment next;

    /**
     * Maps the file of a queue whose only document is the segment's header. The caller then closes the queue.
     *
     * @param length of the file
     * @param writesLength the configured segment length, at most that of the file; 0 if the segment is only for fences
     */
    Segment(
            final SegmentId id,
            final int salt,
            final int length,
            final int writesLength,
            final FileChannel channel,
            final ExcerptAppender appender) {
        this.id = id;
        this.salt = salt;
        this.length = length;
        this.channel = channel;
        end.set(BitUtil.align((int) appender.wire().bytes().writePosition(), Integer.BYTES));
        pages = new SegmentPages(appender.currentFile().toPath(), length);
        mapped = pages.buffer();
        begin = end.getPlain();
        writesEnd = writesLength - writesLength / FENCE_RESERVE_DIVISOR;
        batchEnd = writesLength == 0 ? 0 : length - length / FENCE_RESERVE_DIVISOR;
    }

    /** Returns an upper bound on the space that a batch takes, given its records and their total payload. */
    public static int batchLength(final int count, final int payloadLength) {
        return count * (JournalLimits.APPENDED_FIXED_LENGTH + FRAMING_LENGTH) + payloadLength;
    }

    /** Returns the random salt of the records' checksums. */
    public int salt() {
        return salt;
    }

    /** Returns the segment's number within its generation, from 1. */
    public int number() {
        return id.number();
    }

    /** Returns the bytes left for writes and refusals; negative once fences have used part of their reserve. */
    int roomForWrites() {
        return writesEnd - end.getPlain();
    }

    /** Returns whether a record fits without using the reserve for fences. */
    boolean fitsWrite(final int recordLength) {
        return recordLength + OVERHEAD_LENGTH <= writesEnd - end.getPlain();
    }

    /** Returns whether a batch fits. As the first content of a short segment, it may exceed the segment length. */
    boolean fitsBatch(final int batchLength) {
        return fitsWrite(batchLength) || end.getPlain() == begin && batchLength + OVERHEAD_LENGTH <= batchEnd - begin;
    }

    /** Returns the least space that is reserved for fences, in bytes. */
    int fenceReserveLength() {
        return length / FENCE_RESERVE_DIVISOR;
    }

    /** Returns whether a record fits, using the reserve for fences if necessary. */
    boolean fitsFence(final int recordLength) {
        return recordLength + OVERHEAD_LENGTH <= length - end.getPlain();
    }

    /**
     * Copies a record's bytes from {@code start} on to their place after {@link #recordOffset()}, with no store that spans
     * two pages. On a full btrfs disk each page fault write-protects all other pages, so such a store would fault on its
     * two pages alternately forever. The record must fit.
     */
    public void putByPage(final DirectBuffer record, final int start, final int recordLength) {
        int copied = start;
        while (copied < recordLength) {
            final int offset = recordOffset() + copied;
            final int chunkLength = Math.min(recordLength - copied, PAGE_LENGTH - (offset & PAGE_LENGTH - 1));
            mapped.putBytes(offset, record, copied, chunkLength);
            copied += chunkLength;
        }
    }

    /** {@return the offset in {@link #mapped()} at which to store the next record} */
    public int recordOffset() {
        return end.getPlain() + Integer.BYTES;
    }

    /** Makes the record at {@link #recordOffset()} visible to readers, and returns its locator. */
    public long commit(final int recordLength) {
        final int document = end.getPlain();
        mapped.putIntRelease(document, recordLength);
        return advance(document, recordLength);
    }

    /**
     * Like {@link #commit}, for the first record of a batch, but leaves its length word unwritten. Readers stop there,
     * so they see nothing of the batch before {@link #commitBatch}, even if the process is killed.
     */
    public long beginBatch(final int recordLength) {
        batchDocument = end.getPlain();
        batchFirstLength = recordLength;
        return advance(batchDocument, recordLength);
    }

    /** Makes all records since {@link #beginBatch} visible to readers. */
    public void commitBatch() {
        mapped.putIntRelease(batchDocument, batchFirstLength);
    }

    private long advance(final int document, final int recordLength) {
        end.setRelease(BitUtil.align(document + Integer.BYTES + recordLength, Integer.BYTES));
        return SegmentLocator.of(id.number(), document);
    }

    /** Loads the cache lines that follow the last record. Event loop only. */
    public void prefetch() {
        final int limit = Math.min(length, end.getPlain() + PREFETCH_LENGTH);
        for (int offset = end.getPlain(); offset < limit; offset += BitUtil.CACHE_LINE_LENGTH) {
            mapped.getByteVolatile(offset);
        }
    }

    /** Returns the mapping of the whole segment. The event loop may use it until it moves to the next segment. */
    public UnsafeBuffer mapped() {
        return mapped;
    }

    /** Returns the offset after the last record. Exact only on the event loop thread. */
    public int end() {
        return end.getPlain();
    }

    /** Notes that the segment was allocated from the disk reserve. Call it before other threads see the segment. */
    Segment inReserve() {
        isInReserve = true;
        return this;
    }

    boolean isInReserve() {
        return isInReserve;
    }

    Segment next() {
        return next;
    }

    void next(final Segment prepared) {
        next = prepared;
    }

    /** Marks the segment as finished at this position, when the event loop moves to the next one. */
    void finish(final long position) {
        positionLast = position;
    }

    boolean isFinished() {
        return positionLast > 0;
    }

    long positionLast() {
        return positionLast;
    }

    void expectSyncs(final boolean areFrequent) {
        pages.expectSyncs(areFrequent);
    }

    /** Prepares a few of the pages that the event loop will write soon. Returns false if enough are ready. */
    synchronized boolean preparePages() {
        return !isFinished() && pages.prepareAhead(end.getAcquire());
    }

    boolean arePagesRefused() {
        return !isFinished() && pages.isRefused();
    }

    /** Returns whether a record would touch only prepared pages. */
    boolean hasPagesFor(final int recordLength) {
        return recordLength + OVERHEAD_LENGTH <= pages.preparedEnd() - end.getPlain();
    }

    /** Returns whether so much room is left that the next segment's pages need not take up memory yet. */
    boolean isMostlyEmpty() {
        return writesEnd - end.getAcquire() > Math.max(SegmentPages.AHEAD_LENGTH, writesEnd / 4 * 3);
    }

    boolean needsPagesSoon() {
        return pages.isUrgent(end.getAcquire());
    }

    /** Writes the records to disk ahead of a sync, which reports any error. */
    void writeBack() {
        pages.writeBack(end.getAcquire());
    }

    void sync() throws IOException {
        channel.force(false);
    }

    /**
     * Unmaps and closes the file, and releases its unused space except for {@code keptLength} bytes after the last
     * record. The segment must be synced, and the event loop must no longer use its mapping.
     */
    synchronized void close(final long keptLength) throws IOException {
        pages.unmap();
        try {
            channel.truncate(end.getAcquire() + Math.max(keptLength, SegmentLength.TERMINATOR_LENGTH));
        } catch (final IOException e) {
            // On a copy-on-write file system, even this needs space.
            LOGGER.warn("cannot release the unused space of a segment: segment={}", id.number(), e);
        }
        channel.close();
    }
}
