package io.fencegate.journal.queue;

import io.fencegate.codecs.internal.Buffers;
import io.fencegate.codecs.internal.LostBlocks;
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
 * Rewrites, unchanged, the data that is not known to be synced. After a failed sync the kernel may mark pages clean
 * that never reached the disk. They read back correctly, but the next sync skips them unless they are written again.
 * {@link LostBlocks} handles the pages for which that is not enough.
 *
 * <p>Not thread-safe. Requires the writer lock.
 */
public final class SegmentRewrite {
    private static final int WINDOW_LENGTH = 1 << 20;

    private final ByteBuffer bytes = ByteBuffer.allocateDirect(WINDOW_LENGTH);
    private final UnsafeBuffer window = new UnsafeBuffer(bytes);
    private final JournalDirectory directory;
    private final long journalId;

    public SegmentRewrite(final JournalDirectory directory, final long journalId) {
        this.directory = directory;
        this.journalId = journalId;
    }

    /**
     * Rewrites and syncs the segments that hold records above the synced position.
     *
     * @param generation a generation that is not being appended to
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
        long writtenEnd = 0;
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            final long end = channel.size();
            long offset = 0;
            while (offset < end) {
                final int length = channel.read(bytes.clear(), offset);
                if (length <= 0) {
                    throw new IOException("unexpected end of file: file=" + path + " offset=" + offset);
                }
                // Unwritten space reads as zeros whether or not it was synced.
                if (FileBytes.usedIn(window, length) > 0) {
                    Buffers.write(bytes.flip(), channel, offset);
                    writtenEnd = offset + length;
                }
                offset += length;
            }
            channel.force(true);
        }
        LostBlocks.repair(path, 0, writtenEnd);
    }
}
