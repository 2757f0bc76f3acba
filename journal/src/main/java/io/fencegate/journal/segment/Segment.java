package io.fencegate.journal.segment;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.disk.Background;
import io.fencegate.journal.queue.SegmentId;
import io.fencegate.journal.queue.SegmentLocator;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.concurrent.atomic.AtomicInteger;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.bytes.PointerBytesStore;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.posix.PosixAPI;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A segment that is being written: a Chronicle queue of one file, mapped once, whose space was allocated before. Its last
 * part is kept for raised fences, for when there is no space for a next segment.
 *
 * <p>Appended to and read by the line's thread until that goes on in the next one; touched by the thread that tends the
 * segments, synced and closed by the one that seals them.
 */
public final class Segment {
    /** What a document costs beside its record: its header, its padding, and the zeros that Chronicle writes behind it. */
    private static final int OVERHEAD_LENGTH = 24;

    /** What the longest record costs. */
    static final int DOCUMENT_LENGTH_MAX = JournalLimits.RECORD_LENGTH_MAX + OVERHEAD_LENGTH;

    /** One byte in so many is kept for raised fences. */
    private static final int FENCES_SHARE = 16;

    private static final int WRITE_BACK_LENGTH = 1 << 20;
    private static final int MS_SYNC = 4;
    private static final int RANDOM = 1;
    private static final int DONT_NEED = 4;
    private static final int POPULATE_READ = 22;
    private static final int POPULATE_WRITE = 23;

    private final SegmentId id;
    private final int salt;
    private final int length;
    private final FileChannel channel;
    private final ExcerptAppender appender;
    private final Bytes<?> written;
    private final UnsafeBuffer mapped;
    private final int writesEnd;
    private final AtomicInteger end = new AtomicInteger();
    private int touched;
    private volatile long positionLast;
    private volatile Segment next;

    /** Takes over a queue whose only document is the segment's header. */
    Segment(
            final SegmentId id,
            final int salt,
            final int length,
            final boolean isForFences,
            final FileChannel channel,
            final ExcerptAppender appender) {
        this.id = id;
        this.salt = salt;
        this.length = length;
        this.channel = channel;
        this.appender = appender;
        written = appender.wire().bytes();
        mapped = new UnsafeBuffer(written.addressForRead(0), length);
        end.set((int) written.writePosition());
        writesEnd = isForFences ? 0 : length - length / FENCES_SHARE;
    }

    /** Salt of the records' checksums. @return random */
    public int salt() {
        return salt;
    }

    /** Number of the segment within its generation. @return from 1 */
    public int number() {
        return id.number();
    }

    /** Bytes that are left for writes and refusals; negative where fences have used the part that is kept for them. */
    int roomForWrites() {
        return writesEnd - end.getPlain();
    }

    /** Whether a record fits without what is kept for raised fences. */
    boolean holdsWrite(final int recordLength) {
        return recordLength + OVERHEAD_LENGTH <= writesEnd - end.getPlain();
    }

    /** Whether a record fits at all. */
    boolean holdsFence(final int recordLength) {
        return recordLength + OVERHEAD_LENGTH <= length - end.getPlain();
    }

    /**
     * Appends a record. Line's thread. Whatever it throws leaves the queue in an unknown state.
     *
     * @param record that fits
     * @return locator of the record
     */
    public long append(final PointerBytesStore record) {
        appender.writeBytes(record);
        final long recordEnd = written.writePosition();
        end.setRelease((int) recordEnd);
        return SegmentLocator.of(id.number(), recordEnd - record.readRemaining() - Integer.BYTES);
    }

    /** The whole segment. @return valid for the line's thread until it goes on in the next segment */
    public UnsafeBuffer mapped() {
        return mapped;
    }

    /** Offset behind the last record. @return in bytes; line's thread */
    public int end() {
        return end.getPlain();
    }

    Segment next() {
        return next;
    }

    void next(final Segment prepared) {
        next = prepared;
    }

    /** The line goes on in the next segment: nothing follows this position here. */
    void leave(final long position) {
        positionLast = position;
    }

    boolean isLeft() {
        return positionLast > 0;
    }

    long positionLast() {
        return positionLast;
    }

    /**
     * Maps the pages that the line will write soon, a few at a time, so that it does not fault. Where records are synced all
     * the time they stay clean, for every sync would write them, and the line's faults are cheap ones.
     */
    synchronized int touchAhead(final int aheadLength, final boolean isSynced) {
        final int wanted = (int) Math.min(length, (long) end.getAcquire() + aheadLength);
        if (touched >= wanted || isLeft()) {
            return 0;
        }
        if (isSynced && touched == 0) {
            // Read-ahead would cache the file in folios of up to 2 MiB, and each sync writes a dirty folio whole.
            PosixAPI.posix().madvise(mapped.addressOffset(), length, RANDOM);
        }
        final int step = Math.min(Background.STEP_LENGTH, length - touched);
        // Where the kernel cannot do this, the line faults page by page, which costs time and nothing else.
        PosixAPI.posix().madvise(mapped.addressOffset() + touched, step, isSynced ? POPULATE_READ : POPULATE_WRITE);
        touched += step;
        return 1;
    }

    /** Whether the line will soon come to pages that were not touched. */
    boolean isLineNear(final int aheadLength) {
        return touched - end.getAcquire() < aheadLength / 2;
    }

    /**
     * Writes records to disk step by step, for a sync that follows: of a whole segment it would keep a core busy for long.
     * Errors are left to that sync, which is told of them as well.
     */
    void writeBack() {
        final int writtenEnd = end.getAcquire();
        for (int offset = 0; offset < writtenEnd; offset += WRITE_BACK_LENGTH) {
            final int step = Math.min(WRITE_BACK_LENGTH, length - offset);
            PosixAPI.posix().msync(mapped.addressOffset() + offset, step, MS_SYNC);
            Background.rest();
        }
    }

    void sync() throws IOException {
        channel.force(false);
    }

    /**
     * Gives the mapped pages back step by step, where the line has left: closing does it at once, which takes the longer the
     * more they are.
     */
    synchronized void unmap() {
        final int mappedEnd = Math.max(touched, end.getAcquire());
        for (int offset = 0; offset < mappedEnd; offset += Background.STEP_LENGTH) {
            final int step = Math.min(Background.STEP_LENGTH, length - offset);
            PosixAPI.posix().madvise(mapped.addressOffset() + offset, step, DONT_NEED);
            Background.rest();
        }
    }

    /**
     * Gives back the space that was not used, but for some behind the last record. Everything is on disk, and the line has
     * left: so nobody touches pages that are mapped no more.
     */
    synchronized void close(final long keptLength) throws IOException {
        CloseHelper.closeAll(appender, appender.queue());
        channel.truncate(((long) end.getAcquire() + Integer.BYTES - 1 & -Integer.BYTES) + keptLength);
        channel.close();
    }
}
