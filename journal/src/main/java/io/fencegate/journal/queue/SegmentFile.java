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
 * Reads the file of a segment without Chronicle: a row of documents, each behind a header of 4 bytes. The first one of
 * ours is the {@link SegmentHeader}, then come the records.
 *
 * <pre>
 *    31 30 29                                    0
 *   +--+--+---------------------------------------+
 *   | N| M|       length, padded to 4 bytes       |   N not complete, M the queue's own data, not ours
 *   +--+--+---------------------------------------+
 *   0 = not written yet
 * </pre>
 *
 * <p>Chronicle's own tailer trusts headers and index: in a damaged file they lead it behind the end of the mapping, and
 * the fault ends as an asynchronous error anywhere in the process. Read like this, damage is only ever a defect.
 *
 * <p>One thread; no allocation per record.
 */
final class SegmentFile implements AutoCloseable {
    static final int DOCUMENT_HEADER_LENGTH = Integer.BYTES;

    private static final int NOT_COMPLETE = 0x8000_0000;
    private static final int META_DATA = 0x4000_0000;
    private static final int LENGTH_MASK = 0x3FFF_FFFF;
    /** Small enough to be read back from the processor's cache. */
    private static final int WINDOW_LENGTH = 256 << 10;

    private static final int READ_AHEAD_LENGTH = 1024;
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
    private boolean hasHeader;
    private String headerDefect;

    private SegmentFile(final SegmentId id, final FileChannel channel, final int bufferLength) {
        this.id = id;
        this.channel = channel;
        bytes = ByteBuffer.allocateDirect(bufferLength);
        window = new UnsafeBuffer(bytes);
    }

    /** Opens a file to be read from its beginning to its end. */
    static SegmentFile forReplay(final Path path, final SegmentId id) throws IOException {
        return new SegmentFile(id, FileChannel.open(path, StandardOpenOption.READ), WINDOW_LENGTH);
    }

    /** Opens a file to be read here and there. */
    static SegmentFile forReads(final Path path, final SegmentId id) throws IOException {
        final FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
        return new SegmentFile(id, channel, DOCUMENT_LENGTH_MAX + Integer.BYTES);
    }

    /** Goes to the beginning of a document. */
    void moveTo(final long documentOffset) {
        offset = documentOffset;
    }

    /** Goes behind the document that was just read at an offset. */
    void moveBehind(final long documentOffset) {
        offset = endOf(documentOffset, headerInWindow(documentOffset));
    }

    /**
     * Goes on behind the last record. The record's bytes are valid until the next call. Returns false where nothing is
     * written yet, or nothing that was completed.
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

    /** Whether the segment was taken into use: a record stands behind its header, whether that is intact or not. */
    boolean isBegun() throws IOException {
        return readHeader() && (headerDefect != null || nextDocument() != 0);
    }

    /** Reads the document at an offset; whatever stands there is filled in, intact or not. */
    void read(final long documentOffset, final RecordView record) throws IOException {
        if (!readHeader() || headerDefect != null) {
            record.defect(headerDefect == null ? "segment is empty" : headerDefect);
            return;
        }
        fill(documentOffset, READ_AHEAD_LENGTH);
        final int header = holds(documentOffset, DOCUMENT_HEADER_LENGTH) ? headerInWindow(documentOffset) : 0;
        if (header == 0 || (header & (NOT_COMPLETE | META_DATA)) != 0) {
            record.defect("no record begins at offset=" + documentOffset);
        } else {
            decode(documentOffset, header, record);
        }
    }

    /**
     * Finds the header without the help of Chronicle's own data before it, which may be damaged. Returns false where a
     * segment was only prepared, and not even that to its end.
     */
    boolean readHeader() throws IOException {
        // Records without a header may mean that a gateway wrote both during the search: then it is there now.
        if (!hasHeader && findsOnlyRecords() && findsOnlyRecords()) {
            headerDefect = "segment header is damaged";
            hasHeader = true;
        }
        return hasHeader;
    }

    private boolean findsOnlyRecords() throws IOException {
        boolean hasRecords = false;
        for (long from = 0; from < HEADER_SEARCH_LENGTH; from += HEADER_WINDOW_LENGTH) {
            fill(from, HEADER_WINDOW_LENGTH + JournalLimits.SEGMENT_HEADER_LENGTH);
            for (int i = 0; i < Math.min(windowLength, HEADER_WINDOW_LENGTH); i += Integer.BYTES) {
                if (SegmentHeader.isAt(window, i, windowLength - i)) {
                    begin(i);
                    return false;
                }
                hasRecords |= RecordAdapter.isLikelyAt(window, i, windowLength - i);
            }
        }
        return hasRecords;
    }

    private void begin(final int headerOffset) {
        headerDefect = SegmentHeader.defectOf(window, headerOffset, id);
        adapter.salt(SegmentHeader.salt(window, headerOffset));
        offset = windowOffset + headerOffset + JournalLimits.SEGMENT_HEADER_LENGTH;
        hasHeader = true;
    }

    /** Goes on to the next document of ours and returns its header; 0 if there is none yet. */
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
        if (holds(at, DOCUMENT_HEADER_LENGTH) && headerInWindow(at) > 0) {
            return headerInWindow(at);
        }
        // The window may be older than the document, or than its completion.
        fill(at);
        return holds(at, DOCUMENT_HEADER_LENGTH) ? headerInWindow(at) : 0;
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
        if (holds(at, DOCUMENT_HEADER_LENGTH + (int) length)) {
            decodeInWindow(at, (int) length, record);
            if (record.isIntact()) {
                return;
            }
        }
        // The window may end too early, or be older than the end of the record.
        fill(at);
        if (holds(at, DOCUMENT_HEADER_LENGTH + (int) length)) {
            decodeInWindow(at, (int) length, record);
        } else {
            record.defect("document extends past the end of the file: offset=" + at + " length=" + length);
        }
    }

    private void decodeInWindow(final long at, final int documentLength, final RecordView record) {
        final int begin = (int) (at - windowOffset) + DOCUMENT_HEADER_LENGTH;
        final int length = adapter.decode(window, begin, documentLength, record);
        if (length > 0 && documentLength - length >= Integer.BYTES) {
            record.defect("document is longer than its record: document=" + documentLength + " record=" + length);
        }
    }

    private boolean holds(final long at, final int length) {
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

    /** Salt of the records' checksums, once {@link #readHeader} has returned true. */
    int salt() {
        return adapter.salt();
    }

    /** Where the last record began: offset of its document. */
    long recordOffset() {
        return recordOffset;
    }

    /** Where the next document begins. */
    long offset() {
        return offset;
    }

    /**
     * Closes the file, and gives its memory back at once: where nobody makes garbage, no collector would do so. Records that
     * were read point to nothing now.
     */
    @Override
    public void close() throws IOException {
        window.wrap(0, 0);
        BufferUtil.free(bytes);
        channel.close();
    }
}
