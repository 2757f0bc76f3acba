package io.fencegate.journal.queue;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads a segment file without Chronicle. The file is a series of documents, each with a 4-byte header. The first data
 * document is the {@link SegmentHeader}, and the others are records.
 * <pre>
 *    31 30 29                                    0
 *   +--+--+---------------------------------------+
 *   | N| M|       length, padded to 4 bytes       |   N incomplete, M Chronicle metadata
 *   +--+--+---------------------------------------+
 *   0 = unwritten
 * </pre>
 *
 * <p>Chronicle's tailer trusts headers and index. In a damaged file they can lead it past the end of its mapping, and
 * the fault surfaces as an asynchronous error anywhere in the process. This class reports damage as a defect instead.
 *
 * <p>Not thread-safe. Does not allocate per record.
 */
final class SegmentFile implements AutoCloseable {
    static final int DOCUMENT_HEADER_LENGTH = Integer.BYTES;

    private static final int NOT_COMPLETE = 0x8000_0000;
    private static final int META_DATA = 0x4000_0000;
    private static final int LENGTH_MASK = 0x3FFF_FFFF;
    /** Small enough to be read back from the processor's cache. */
    private static final int WINDOW_LENGTH = 256 << 10;

    private static final int READ_AHEAD_LENGTH = 1024;

    /** Chronicle's header and its two indexes. */
    private static final int METADATA_DOCUMENTS = 3;

    private static final int HEADER_WINDOW_LENGTH = 32 << 10;
    private static final int HEADER_SEARCH_LENGTH = 256 << 10;
    private static final int DOCUMENT_LENGTH_MAX = DOCUMENT_HEADER_LENGTH + JournalLimits.RECORD_LENGTH_MAX;

    private final SegmentId id;
    private final FileChannel channel;
    private final ByteBuffer bytes;
    private final UnsafeBuffer window;
    private final RecordAdapter adapter = new RecordAdapter();
    private long windowOffset;
    private int windowLength;
    private long offset;
    private long recordOffset;
    private long peekOffset;
    private boolean hasHeader;
    private String headerDefect;

    private SegmentFile(final SegmentId id, final FileChannel channel, final int bufferLength) {
        this.id = id;
        this.channel = channel;
        bytes = ByteBuffer.allocateDirect(bufferLength);
        window = new UnsafeBuffer(bytes);
    }

    /** Opens a file for sequential reading. */
    static SegmentFile forReplay(final Path path, final SegmentId id) throws IOException {
        return new SegmentFile(id, FileChannel.open(path, StandardOpenOption.READ), WINDOW_LENGTH);
    }

    /** Opens a file for random access. */
    static SegmentFile forReads(final Path path, final SegmentId id) throws IOException {
        final FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
        return new SegmentFile(id, channel, DOCUMENT_LENGTH_MAX + Integer.BYTES);
    }

    /** Seeks to the start of a document. */
    void seek(final long documentOffset) {
        offset = documentOffset;
    }

    /** Seeks past the document that {@link #read} has just read at this offset. */
    void seekAfter(final long documentOffset) {
        offset = endOf(documentOffset, headerInWindow(documentOffset));
    }

    /**
     * Reads the next record, whose bytes are valid until the next call. Returns false at an unwritten or incomplete
     * document.
     */
    boolean next(final RecordView record) throws IOException {
        if (!readHeader()) {
            return false;
        }
        if (headerDefect != null) {
            record.defectOnDisk(headerDefect);
            return true;
        }
        final int header = nextDocument();
        if (header == 0) {
            return false;
        }
        decode(offset, header, record);
        recordOffset = offset;
        offset = endOf(offset, header);
        return true;
    }

    /** See {@link io.fencegate.journal.recovery.RecordSource#peek}. */
    boolean peek(final int distance, final RecordView record) throws IOException {
        final long offsetNext = offset;
        final long offsetLast = recordOffset;
        offset = distance == 1 ? offset : peekOffset;
        try {
            return next(record);
        } finally {
            peekOffset = offset;
            offset = offsetNext;
            recordOffset = offsetLast;
        }
    }

    /** Returns whether the segment has a record, intact or not, or has an invalid header. */
    boolean hasRecords() throws IOException {
        return readHeader() && (headerDefect != null || nextDocument() != 0);
    }

    /** Reads the document at an offset into {@code record}, as a defect if it is not a record. */
    void read(final long documentOffset, final RecordView record) throws IOException {
        if (!readHeader() || headerDefect != null) {
            record.defect(headerDefect == null ? "segment is empty" : headerDefect);
            return;
        }
        fill(documentOffset, READ_AHEAD_LENGTH);
        final int header = windowContains(documentOffset, DOCUMENT_HEADER_LENGTH) ? headerInWindow(documentOffset) : 0;
        if (header == 0 || (header & (NOT_COMPLETE | META_DATA)) != 0) {
            record.defect("no record begins at offset=" + documentOffset);
        } else {
            decode(documentOffset, header, record);
        }
    }

    /**
     * Finds the segment header, and searches for it if Chronicle's metadata before it is damaged. Returns false
     * if the segment's creation was not completed.
     */
    boolean readHeader() throws IOException {
        // Search twice: a gateway may have written the header and records during the first search.
        if (!hasHeader && !tryHeaderAfterMetadata() && findsOnlyRecords() && findsOnlyRecords()) {
            headerDefect = "segment header is damaged";
            hasHeader = true;
        }
        return hasHeader;
    }

    /** Skips intact metadata with a few short reads. */
    private boolean tryHeaderAfterMetadata() throws IOException {
        long at = 0;
        for (int i = 0; i <= METADATA_DOCUMENTS && at < HEADER_SEARCH_LENGTH; i++) {
            fill(at, READ_AHEAD_LENGTH);
            if (SegmentHeader.isAt(window, DOCUMENT_HEADER_LENGTH, windowLength - DOCUMENT_HEADER_LENGTH)) {
                applyHeader(DOCUMENT_HEADER_LENGTH);
                return true;
            }
            if (windowLength < DOCUMENT_HEADER_LENGTH || (headerInWindow(at) & META_DATA) == 0) {
                return false;
            }
            at = endOf(at, headerInWindow(at));
        }
        return false;
    }

    private boolean findsOnlyRecords() throws IOException {
        boolean hasRecords = false;
        for (long from = 0; from < HEADER_SEARCH_LENGTH; from += HEADER_WINDOW_LENGTH) {
            fill(from, HEADER_WINDOW_LENGTH + JournalLimits.SEGMENT_HEADER_LENGTH);
            for (int i = 0; i < Math.min(windowLength, HEADER_WINDOW_LENGTH); i += Integer.BYTES) {
                if (SegmentHeader.isAt(window, i, windowLength - i)) {
                    applyHeader(i);
                    return false;
                }
                hasRecords |= RecordAdapter.isLikelyAt(window, i, windowLength - i);
            }
        }
        return hasRecords;
    }

    private void applyHeader(final int headerOffset) {
        headerDefect = SegmentHeader.defectOf(window, headerOffset, id);
        adapter.salt(SegmentHeader.salt(window, headerOffset));
        offset = windowOffset + headerOffset + JournalLimits.SEGMENT_HEADER_LENGTH;
        hasHeader = true;
    }

    /** Skips metadata, and returns the header of the next data document, or 0 if there is none yet. */
    private int nextDocument() throws IOException {
        while (true) {
            final int header = headerAt(offset);
            if (header <= 0 || (header & META_DATA) == 0) {
                return Math.max(header, 0);
            }
            offset = endOf(offset, header);
        }
    }

    private int headerAt(final long at) throws IOException {
        if (windowContains(at, DOCUMENT_HEADER_LENGTH) && headerInWindow(at) > 0) {
            return headerInWindow(at);
        }
        // The window may have been read before the document was committed.
        fill(at);
        return windowContains(at, DOCUMENT_HEADER_LENGTH) ? headerInWindow(at) : 0;
    }

    private int headerInWindow(final long at) {
        return window.getInt((int) (at - windowOffset), ByteOrder.LITTLE_ENDIAN);
    }

    private void decode(final long at, final int header, final RecordView record) throws IOException {
        final long length = header & LENGTH_MASK;
        if (length > JournalLimits.RECORD_LENGTH_MAX + Integer.BYTES) {
            record.defect("document is too long for a record: length=" + length);
            return;
        }
        if (windowContains(at, DOCUMENT_HEADER_LENGTH + (int) length)) {
            decodeInWindow(at, (int) length, record);
            if (record.isIntact()) {
                return;
            }
        }
        // The window may end within the record, or have been read before the record was complete.
        fill(at);
        if (windowContains(at, DOCUMENT_HEADER_LENGTH + (int) length)) {
            decodeInWindow(at, (int) length, record);
        } else {
            record.defect("document extends past the end of the file: offset=" + at + " length=" + length);
        }
    }

    private void decodeInWindow(final long at, final int documentLength, final RecordView record) {
        final int start = (int) (at - windowOffset) + DOCUMENT_HEADER_LENGTH;
        final int length = adapter.decode(window, start, documentLength, record);
        if (length > 0 && documentLength - length >= Integer.BYTES) {
            record.defect("document is longer than its record: document=" + documentLength + " record=" + length);
        }
    }

    private boolean windowContains(final long at, final int length) {
        return at >= windowOffset && at + length <= windowOffset + windowLength;
    }

    private void fill(final long at) throws IOException {
        fill(at, bytes.capacity());
    }

    private void fill(final long at, final int length) throws IOException {
        windowLength = FileBytes.fill(bytes.clear().limit(length), channel, at);
        windowOffset = at;
    }

    private static long endOf(final long at, final int header) {
        final long end = at + DOCUMENT_HEADER_LENGTH + (header & LENGTH_MASK);
        return end + Integer.BYTES - 1 & -Integer.BYTES;
    }

    /** Returns the segment's salt. Valid once {@link #readHeader} has returned true. */
    int salt() {
        return adapter.salt();
    }

    /** Returns the document offset of the record that {@link #next} last read. */
    long recordOffset() {
        return recordOffset;
    }

    /** Returns the offset of the next document. */
    long offset() {
        return offset;
    }

    /**
     * Closes the file and frees the buffer, which invalidates all records read. The buffer is freed explicitly, because
     * a process that does not allocate may never run a garbage collection.
     */
    @Override
    public void close() throws IOException {
        window.wrap(0, 0);
        BufferUtil.free(bytes);
        channel.close();
    }
}
