package io.fencegate.journal.queue;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.disk.FileBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: measures the used part of a segment file. The file's size is no measure: it includes preallocated space,
 * and a Chronicle tailer that is not read-only extends the file by a hole.
 *
 * <p>Not thread-safe.
 */
public final class SegmentLength {
    /** The zeros that stay after the last record. A Chronicle tailer polls them in its mapping, and crashes without them. */
    public static final int TERMINATOR_LENGTH = Long.BYTES;

    private static final int PAGE_LENGTH = 4096;

    /** Longer than any run of zeros within the documents. */
    private static final int WINDOW_LENGTH = BitUtil.align(JournalLimits.RECORD_LENGTH_MAX + PAGE_LENGTH, PAGE_LENGTH);

    private final ByteBuffer bytes = ByteBuffer.allocate(WINDOW_LENGTH);
    private final UnsafeBuffer window = new UnsafeBuffer(bytes);

    public SegmentLength() {}

    /**
     * Returns the length after which a file has only zeros and no part of a record. The result includes the terminator,
     * and is at most the file's size. Reads all of those zeros.
     */
    public long of(final Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return of(channel);
        }
    }

    /** Like {@link #of(Path)}, for an open file. */
    public long of(final FileChannel channel) throws IOException {
        final long size = channel.size();
        return isUsedToEnd(channel, size) ? size : lengthBefore(channel, size);
    }

    /**
     * Like {@link #of(Path)}, but uses binary search. In a damaged file, a long run of zeros may be mistaken for the
     * end.
     */
    public long estimate(final Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            long unused = channel.size();
            if (isUsedToEnd(channel, unused)) {
                return unused;
            }
            long used = 0;
            while (unused - used > WINDOW_LENGTH) {
                final long middle = used + unused >>> 1;
                if (usedIn(channel, middle, WINDOW_LENGTH) > 0) {
                    used = middle;
                } else {
                    unused = middle;
                }
            }
            return lengthBefore(channel, unused);
        }
    }

    private boolean isUsedToEnd(final FileChannel channel, final long size) throws IOException {
        return usedIn(channel, Math.max(0, size - PAGE_LENGTH), PAGE_LENGTH) > 0;
    }

    private long lengthBefore(final FileChannel channel, final long unused) throws IOException {
        for (long end = unused; end > 0; end -= WINDOW_LENGTH) {
            final long start = Math.max(0, end - WINDOW_LENGTH);
            final int used = usedIn(channel, start, (int) (end - start));
            if (used > 0) {
                return Math.min(channel.size(), documentsEnd(channel, start + used) + TERMINATOR_LENGTH);
            }
        }
        return 0;
    }

    /** The last record may end in zeros of its own. A payload that looks like a record can only make the result higher. */
    private long documentsEnd(final FileChannel channel, final long nonZeroEnd) throws IOException {
        final long start = Math.max(0, nonZeroEnd + PAGE_LENGTH / 2 - WINDOW_LENGTH) & -Integer.BYTES;
        final int filled = FileBytes.fill(bytes.clear(), channel, start);
        long end = nonZeroEnd;
        for (int i = Integer.BYTES; i < filled; i += Integer.BYTES) {
            if (RecordAdapter.isLikelyAt(window, i, filled - i) || SegmentHeader.isLikelyAt(window, i, filled - i)) {
                final int length = window.getInt(i - Integer.BYTES, ByteOrder.LITTLE_ENDIAN);
                end = Math.max(end, start + i + Math.min(length, JournalLimits.RECORD_LENGTH_MAX + Integer.BYTES));
            }
        }
        return BitUtil.align(end, (long) Integer.BYTES);
    }

    private int usedIn(final FileChannel channel, final long offset, final int length) throws IOException {
        return FileBytes.usedIn(window, FileBytes.fill(bytes.clear().limit(length), channel, offset));
    }
}
