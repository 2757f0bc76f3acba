package io.fencegate.journal.queue;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Scans a segment file for intact records by their headers and checksums, ignoring Chronicle's framing. This finds
 * records after a hole, which a sequential reader takes for the end.
 *
 * <p>Not thread-safe.
 */
final class FrameScan {
    static final int WINDOW_LENGTH = 4 << 20;
    private static final int ALIGNMENT = Integer.BYTES;

    private final ByteBuffer bytes = BufferUtil.allocateDirectAligned(WINDOW_LENGTH, Long.BYTES);
    private final UnsafeBuffer window = new UnsafeBuffer(bytes);
    private final RecordAdapter adapter = new RecordAdapter();
    private final RecordView record = new RecordView();
    private final int segment;

    FrameScan(final int segment, final int salt) {
        this.segment = segment;
        adapter.salt(salt);
    }

    /**
     * Scans from an offset to the end. Returns the offset after the last non-zero byte, and at least
     * {@code fromOffset}.
     */
    long scan(final Path file, final long fromOffset, final long generation, final RecordHandler handler)
            throws IOException {
        long usedEnd = fromOffset;
        long at = fromOffset + ALIGNMENT - 1 & -ALIGNMENT;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            while (at < channel.size()) {
                final int filled = FileBytes.fill(bytes.clear(), channel, at);
                final boolean last = at + filled >= channel.size();
                usedEnd = Math.max(usedEnd, at + FileBytes.usedIn(window, filled));
                at += scanWindow(at, filled, last, generation, handler);
            }
        }
        return usedEnd;
    }

    private int scanWindow(
            final long at, final int filled, final boolean last, final long generation, final RecordHandler handler) {
        // A record that starts after this offset may not fit in the window, so the next window starts here.
        final int end = last ? filled : filled - JournalLimits.RECORD_LENGTH_MAX & -ALIGNMENT;
        final int used = Math.min(FileBytes.usedIn(window, filled), end);
        int i = 0;
        while (i < used) {
            final int length = RecordAdapter.isLikelyAt(window, i, filled - i) ? decode(i, filled) : 0;
            if (length > 0) {
                final long document = at + i - SegmentFile.DOCUMENT_HEADER_LENGTH;
                handler.onRecord(record.found(generation, SegmentLocator.of(segment, document)));
            }
            i += Math.max(length + ALIGNMENT - 1 & -ALIGNMENT, ALIGNMENT);
        }
        return Math.max(i, end);
    }

    /** Returns the length of the intact record at an index, or 0 if there is none. */
    private int decode(final int i, final int filled) {
        final int available = Math.min(filled - i, JournalLimits.RECORD_LENGTH_MAX);
        final int length = adapter.decode(window, i, available, record);
        return record.isIntact() ? length : 0;
    }
}
