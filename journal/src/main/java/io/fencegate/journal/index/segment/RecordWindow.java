package io.fencegate.journal.index.segment;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads records of any segment through one buffer. The caller says how far to read ahead, so a single record costs a
 * short read, and a record that was just indexed costs none. Does not allocate for intact records.
 */
final class RecordWindow implements AutoCloseable {
    /** Small enough to be read back from the processor's cache. */
    static final int LENGTH = 256 << 10;

    /** The length word of Chronicle's framing. */
    private static final int HEADER_LENGTH = Integer.BYTES;

    private static final int META_DATA = 0x4000_0000;
    private static final int READ_LENGTH_MIN = 512;

    private final ByteBuffer bytes = ByteBuffer.allocateDirect(LENGTH);
    private final UnsafeBuffer window = new UnsafeBuffer(bytes);
    private final RecordAdapter adapter = new RecordAdapter();
    private final OpenFiles files;
    private IndexedSegment segment;
    private long windowOffset;
    private int windowLength;
    private long fileOffsetNext;

    RecordWindow(final OpenFiles files) {
        this.files = files;
    }

    /** Returns a window on the same open files, with a buffer of its own. */
    RecordWindow another() {
        return new RecordWindow(files);
    }

    /** Reads the record at a file offset if the buffer has all of it intact. */
    boolean tryBuffered(final IndexedSegment from, final long fileOffset, final RecordView record) {
        final int length = lengthAt(from, fileOffset);
        if (length <= 0 || !contains(from, fileOffset, HEADER_LENGTH + (long) length)) {
            return false;
        }
        adapter.salt(from.salt());
        adapter.decode(window, (int) (fileOffset - windowOffset) + HEADER_LENGTH, length, record);
        record.found(from.id().generation(), SegmentLocator.of(from.id().number(), fileOffset));
        fileOffsetNext = after(fileOffset, length);
        return record.isIntact();
    }

    /**
     * Reads the record at a file offset from the file, after skipping Chronicle's metadata.
     *
     * @param aheadLength how many bytes the caller expects to need
     * @return null, or why there is no intact record
     */
    String read(final IndexedSegment from, final long fileOffset, final long aheadLength, final RecordView record) {
        final int readLength = (int) Math.max(READ_LENGTH_MIN, Math.min(aheadLength, LENGTH));
        long at = fileOffset;
        try {
            fill(from, at, readLength);
            while (lengthAt(from, at) >= META_DATA) {
                at = after(at, lengthAt(from, at) - META_DATA);
                fill(from, at, readLength);
            }
            final int length = lengthAt(from, at);
            if (length <= 0 || length > JournalLimits.RECORD_LENGTH_MAX + Integer.BYTES) {
                return "a durable record cannot be read";
            }
            if (!contains(from, at, HEADER_LENGTH + length)) {
                fill(from, at, HEADER_LENGTH + length);
            }
        } catch (final NoSuchFileException missing) {
            return "the segment is missing";
        } catch (final IOException e) {
            files.close(from.file());
            throw new UncheckedIOException("segment cannot be read: file=" + from.file(), e);
        }
        record.defect("the record extends past the end of the file");
        if (tryBuffered(from, at, record)) {
            return null;
        }
        return record.kind() == RecordView.Kind.DEFECT ? record.defect() : "checksum mismatch";
    }

    /** Returns the file offset after the record that was last read. */
    long fileOffsetNext() {
        return fileOffsetNext;
    }

    private void fill(final IndexedSegment from, final long fileOffset, final int length) throws IOException {
        segment = null;
        windowLength = FileBytes.fill(bytes.clear().limit(length), files.channel(from.file()), fileOffset);
        windowOffset = fileOffset;
        segment = from;
    }

    private int lengthAt(final IndexedSegment from, final long fileOffset) {
        return contains(from, fileOffset, HEADER_LENGTH)
                ? window.getInt((int) (fileOffset - windowOffset), ByteOrder.LITTLE_ENDIAN)
                : 0;
    }

    private boolean contains(final IndexedSegment from, final long fileOffset, final long length) {
        return from == segment && fileOffset >= windowOffset && fileOffset + length <= windowOffset + windowLength;
    }

    private static long after(final long fileOffset, final int length) {
        return fileOffset + HEADER_LENGTH + BitUtil.align(length, Integer.BYTES);
    }

    @Override
    public void close() {
        window.wrap(0, 0);
        BufferUtil.free(bytes);
    }
}
