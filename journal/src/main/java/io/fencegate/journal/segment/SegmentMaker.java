package io.fencegate.journal.segment;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.disk.Background;
import io.fencegate.journal.disk.FileSpace;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentHeader;
import io.fencegate.journal.queue.SegmentId;
import java.io.IOException;
import java.io.UncheckedIOException;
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
 * Makes the segments of one generation: files with all their space, a Chronicle queue on them, and the segment's header,
 * on disk before anybody appends. A segment's queue is never opened for appends again, so no stale lock is ever met and
 * nothing is ever appended behind a hole.
 *
 * <p>Chronicle creates the queue and is then closed; {@link Segment} appends without it. The write position in the queue's
 * header stays at the first document, and tailers scan on from there.
 *
 * <p>One thread at a time, never the line's.
 */
public final class SegmentMaker {
    private static final String METADATA_FILE = "metadata.cq4t";
    private static final String PREPARED_FILE = JournalDirectory.QUEUE_FILE.replace(".cq4", ".precreated");

    /** What Chronicle maps of a queue's metadata. */
    private static final int METADATA_LENGTH = 128 << 10;

    /** More records than a segment holds: its queue's index is complete before the first one. */
    private static final int INDEX_SPACING = 1 << 24;

    private static final long QUEUE_TIME_MS =
            Instant.parse("2000-01-01T00:00:00Z").toEpochMilli();
    private static final long TIMEOUT_MS = 500;

    private final SecureRandom random = new SecureRandom();
    private final JournalDirectory directory;
    private final long journalId;
    private final long generation;

    /**
     * Makes nothing yet.
     *
     * @param directory of the journal
     * @param journalId of the journal
     * @param generation that the segments belong to
     */
    public SegmentMaker(final JournalDirectory directory, final long journalId, final long generation) {
        this.directory = directory;
        this.journalId = journalId;
        this.generation = generation;
    }

    /**
     * Makes a segment.
     *
     * @param number of the segment, never used before
     * @param length in bytes
     * @param isForFences whether nothing else may be appended to it
     * @return the segment, on disk and without records
     * @throws IOException if there is no space for it, or no more files may be opened: try again
     */
    Segment make(final int number, final int length, final boolean isForFences) throws IOException {
        try {
            // An earlier attempt may have left something: where no file can be opened, no directory can be read either.
            directory.deleteSegment(generation, number);
            return make(new SegmentId(journalId, generation, number), length, isForFences);
        } catch (final RuntimeException e) {
            // So Chronicle tells of files that it cannot open.
            throw new IOException("cannot create the segment: file=" + directory.segmentFile(generation, number), e);
        }
    }

    private Segment make(final SegmentId id, final int length, final boolean isForFences) throws IOException {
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
                JournalDirectory.sync(queueDirectory);
                JournalDirectory.sync(queueDirectory.getParent());
                return new Segment(id, salt, length, isForFences, channel, appender);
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

    /** The queue makes its file, with the index, for the first document: later ones find everything in its place. */
    private static void writeHeader(final ExcerptAppender appender, final SegmentId id, final int salt) {
        final UnsafeBuffer header =
                new UnsafeBuffer(BufferUtil.allocateDirectAligned(JournalLimits.SEGMENT_HEADER_LENGTH, Long.BYTES));
        SegmentHeader.encode(header, id, salt);
        final PointerBytesStore bytes = BytesStore.nativePointer();
        bytes.set(header.addressOffset(), header.capacity());
        appender.writeBytes(bytes);
    }

    /** Takes space behind the end of a segment's records. */
    void keepBehind(final Segment segment, final long keptLength) throws IOException {
        FileSpace.extend(directory.segmentFile(generation, segment.number()), (long) segment.end() + keptLength);
    }

    /**
     * What the next start takes besides a segment before it can give anything back, in bytes and at most: a file of the fence
     * log, and a checkpoint that tells of the fences in that log as well, each in less than twice the space that it has there.
     */
    long startLength() throws IOException {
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
