package io.fencegate.journal.segment;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.disk.Background;
import io.fencegate.journal.disk.FileSpace;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentHeader;
import io.fencegate.journal.queue.SegmentId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Instant;
import net.openhft.chronicle.bytes.BytesStore;
import net.openhft.chronicle.bytes.PointerBytesStore;
import net.openhft.chronicle.bytes.SyncMode;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.RollCycles;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Creates the segments of one generation. Each is a preallocated file with a Chronicle queue and a segment header,
 * synced before the first append. A segment is never reopened for appends, so there are no stale locks and no appends
 * after a hole.
 *
 * <p>Chronicle creates the queue and is then closed; {@link Segment} appends without it. The write position in the
 * queue's header stays at the first document, and tailers scan forward from there.
 *
 * <p>One thread at a time, and never the event loop.
 */
public final class SegmentMaker {
    /** The length of the metadata file that Chronicle maps. */
    public static final int METADATA_LENGTH = 128 << 10;

    private static final String METADATA_FILE = "metadata.cq4t";
    private static final String PREPARED_FILE = JournalDirectory.QUEUE_FILE.replace(".cq4", ".precreated");

    /** More than the records in a segment, so that the queue's index never needs another entry. */
    private static final int INDEX_SPACING = 1 << 24;

    private static final long QUEUE_TIME_MS =
            Instant.parse("2000-01-01T00:00:00Z").toEpochMilli();
    private static final long TIMEOUT_MS = 500;

    private final SecureRandom random = new SecureRandom();
    private final JournalDirectory directory;
    private final long journalId;
    private final long generation;

    public SegmentMaker(final JournalDirectory directory, final long journalId, final long generation) {
        this.directory = directory;
        this.journalId = journalId;
        this.generation = generation;
    }

    /**
     * Creates and syncs an empty segment.
     *
     * @param number a number that the generation has not used
     * @param length of the file
     * @param writesLength the configured segment length, at most that of the file; 0 if the segment is only for fences
     * @throws IOException if disk space or file descriptors have run out; the call can be retried
     */
    Segment create(final int number, final int length, final int writesLength) throws IOException {
        try {
            // An earlier attempt that ran out of file descriptors could not clean up after itself.
            directory.deleteSegment(generation, number);
            return create(new SegmentId(journalId, generation, number), length, writesLength);
        } catch (final RuntimeException e) {
            // Chronicle reports a file that it cannot open with an unchecked exception.
            throw new IOException("cannot create the segment: file=" + directory.segmentFile(generation, number), e);
        }
    }

    private Segment create(final SegmentId id, final int length, final int writesLength) throws IOException {
        final Path queueDirectory = directory.segment(generation, id.number());
        final Path file = directory.segmentFile(generation, id.number());
        FileChannel channel = null;
        try {
            Files.createDirectories(queueDirectory);
            FileSpace.allocate(queueDirectory.resolve(METADATA_FILE), METADATA_LENGTH);
            FileSpace.allocate(queueDirectory.resolve(PREPARED_FILE), length);
            try (SingleChronicleQueue queue = createQueue(queueDirectory, length);
                    ExcerptAppender appender = queue.createAppender()) {
                Background.rest();
                final int salt = random.nextInt();
                writeHeader(appender, id, salt);
                Background.rest();

                channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
                // Chronicle extends the file by a hole. A folio that reached into it would need space when first
                // written.
                channel.truncate(length);
                channel.force(true);
                SyncedFile.sync(queueDirectory);
                SyncedFile.sync(queueDirectory.getParent());
                return new Segment(id, salt, length, writesLength, channel, appender);
            }
        } catch (final IOException | RuntimeException e) {
            CloseHelper.quietClose(channel);
            directory.deleteSegment(generation, id.number());
            throw e;
        }
    }

    private static SingleChronicleQueue createQueue(final Path queueDirectory, final int length) {
        return SingleChronicleQueueBuilder.binary(queueDirectory)
                .rollCycle(RollCycles.FAST_DAILY)
                .indexSpacing(INDEX_SPACING)
                .blockSize(length)
                .timeProvider(() -> QUEUE_TIME_MS)
                .timeoutMS(TIMEOUT_MS)
                .syncMode(SyncMode.NONE)
                .build();
    }

    /** Writing the first document also makes Chronicle create the queue's file and index. */
    static void writeHeader(final ExcerptAppender appender, final SegmentId id, final int salt) {
        final ByteBuffer header = ByteBuffer.allocateDirect(JournalLimits.SEGMENT_HEADER_LENGTH);
        try {
            SegmentHeader.encode(new UnsafeBuffer(header), id, salt);
            final PointerBytesStore bytes = BytesStore.nativePointer();
            bytes.set(BufferUtil.address(header), header.capacity());
            appender.writeBytes(bytes);
        } finally {
            // Chronicle has only the address. Without this last use, a garbage collection could free the memory first.
            BufferUtil.free(header);
        }
    }

    /** Allocates {@code keptLength} bytes after a segment's last record. */
    void reserveAfter(final Segment segment, final long keptLength) throws IOException {
        FileSpace.extend(directory.segmentFile(generation, segment.number()), (long) segment.end() + keptLength);
    }

    /**
     * Returns an upper bound on the bytes, besides a segment, that the next start needs before it can free any. That is
     * a fence log file, and a checkpoint that also holds the logged fences, each in about twice the space of its entry.
     */
    long startupReserveLength() throws IOException {
        try {
            long length =
                    directory.checkpoint(directory.checkpointLast()).toFile().length();
            for (final long number : directory.fenceLogs()) {
                length += 3 * directory.fenceLog(number).toFile().length();
            }
            return length;
        } catch (final UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    /** Removes a segment that has no records. */
    void discard(final Segment segment) throws IOException {
        segment.close(0);
        directory.deleteSegment(generation, segment.number());
    }
}
