package io.fencegate.journal.queue;

import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes what no sync is known to have brought to disk once more, byte for byte. After a sync that failed the kernel may
 * call pages clean that never reached the disk: they are read back as if they were there, and the next sync passes them
 * over, unless they are written again.
 *
 * <p>One thread, which holds the writer's lock.
 */
public final class SegmentRewrite {
    private static final int WINDOW_LENGTH = 1 << 20;

    private final ByteBuffer bytes = ByteBuffer.allocateDirect(WINDOW_LENGTH);
    private final UnsafeBuffer window = new UnsafeBuffer(bytes);
    private final JournalDirectory directory;
    private final long journalId;

    /**
     * Rewrites nothing yet.
     *
     * @param directory of the journal
     * @param journalId of the journal
     */
    public SegmentRewrite(final JournalDirectory directory, final long journalId) {
        this.directory = directory;
        this.journalId = journalId;
    }

    /**
     * Rewrites the segments that hold records above a position; the caller syncs them.
     *
     * @param generation that no one appends to
     * @param syncedPosition highest position known to be on disk
     * @throws IOException if files cannot be read or written
     */
    public void rewrite(final long generation, final long syncedPosition) throws IOException {
        final List<Integer> segments = directory.segments(generation);
        long positionFirst = Long.MAX_VALUE;
        for (int i = segments.size() - 1; i >= 0 && positionFirst > syncedPosition + 1; i--) {
            final Path path = directory.segmentFile(generation, segments.get(i));
            if (Files.exists(path)) {
                rewrite(path);
                positionFirst = positionFirst(path, new SegmentId(journalId, generation, segments.get(i)));
            }
        }
    }

    private static long positionFirst(final Path path, final SegmentId id) throws IOException {
        final RecordView record = new RecordView();
        try (SegmentFile file = SegmentFile.forReads(path, id)) {
            final boolean isRecord = file.next(record) && record.kind() != RecordView.Kind.DEFECT;
            return isRecord ? record.position() : Long.MAX_VALUE;
        }
    }

    private void rewrite(final Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            final long end = channel.size();
            long offset = 0;
            while (offset < end) {
                final int length = channel.read(bytes.clear(), offset);
                if (length <= 0) {
                    throw new IOException("unexpected end of file: file=" + path + " offset=" + offset);
                }
                // Space that nobody has written reads as zeros, on disk or not.
                if (FileBytes.usedIn(window, length) > 0) {
                    write(channel, offset);
                }
                offset += length;
            }
        }
    }

    private void write(final FileChannel channel, final long offset) throws IOException {
        bytes.flip();
        while (bytes.hasRemaining()) {
            channel.write(bytes, offset + bytes.position());
        }
    }
}
