package io.fencegate.journal.queue;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Releases the space that a killed writer had preallocated: trailing zeros, and segments without records. Written data
 * is never changed.
 *
 * <p>Not thread-safe. Requires the writer lock.
 */
public final class SegmentTrim {
    private static final int WINDOW_LENGTH = 64 << 10;
    private static final int LAST_RECORD_LENGTH_MAX = JournalLimits.RECORD_LENGTH_MAX + Integer.BYTES;

    private final ByteBuffer bytes = BufferUtil.allocateDirectAligned(WINDOW_LENGTH, Long.BYTES);
    private final UnsafeBuffer window = new UnsafeBuffer(bytes);
    private final JournalDirectory directory;
    private final long journalId;

    public SegmentTrim(final JournalDirectory directory, final long journalId) {
        this.directory = directory;
        this.journalId = journalId;
    }

    /** Trims all segments of a generation that is not being appended to. */
    public void trim(final long generation) throws IOException {
        for (final int segment : directory.segments(generation)) {
            final Path path = directory.segmentFile(generation, segment);
            try {
                if (Files.notExists(path) || !isUsed(path, new SegmentId(journalId, generation, segment))) {
                    directory.deleteSegment(generation, segment);
                }
            } catch (final NoSuchFileException removed) {
                // Retention has just removed the segment.
                continue;
            }
        }
    }

    private boolean isUsed(final Path path, final SegmentId id) throws IOException {
        final long headerEnd;
        try (SegmentFile file = SegmentFile.forReads(path, id)) {
            if (!file.readHeader()) {
                return false;
            }
            headerEnd = file.offset();
        }
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            final long usedEnd = usedEnd(channel);
            // The last record may end in zeros of its own.
            if (usedEnd + LAST_RECORD_LENGTH_MAX < channel.size()) {
                channel.truncate(usedEnd + LAST_RECORD_LENGTH_MAX);
            }
            return usedEnd > headerEnd;
        }
    }

    private long usedEnd(final FileChannel channel) throws IOException {
        long end = channel.size();
        while (end > 0) {
            final long start = Math.max(0, end - WINDOW_LENGTH);
            final int filled = FileBytes.fill(bytes.clear().limit((int) (end - start)), channel, start);
            final int used = FileBytes.usedIn(window, filled);
            if (used > 0) {
                return start + used;
            }
            end = start;
        }
        return 0;
    }
}
