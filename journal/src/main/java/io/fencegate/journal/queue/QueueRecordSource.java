package io.fencegate.journal.queue;

import io.fencegate.codecs.internal.Buffers;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordSource;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Reads a journal's records from the segment files of each generation.
 *
 * <p>Not thread-safe.
 */
public final class QueueRecordSource implements RecordSource, AutoCloseable {
    private static final ReadEnd NOTHING_READ = new ReadEnd(0, 0, 0);

    /** The end of the last intact record that was read sequentially. */
    private record ReadEnd(int segment, long offset, long position) {}

    private final JournalDirectory directory;
    private final long journalId;
    private final boolean live;
    private final NanoClock clock;
    private final NextSegmentTracker nextSegment;
    private final Map<Long, ReadEnd> readEnds = new HashMap<>();
    private NavigableSet<Long> generations;
    private long generation;
    private Path file;
    private int segment;
    private SegmentFile current;
    private int endSegment;
    private long endOffset;
    private long endPosition;
    private long generationsListedNs;
    private int previousEndSegment;
    private long previousEndOffset;
    private long previousEndPosition;
    private boolean isPutBack;

    /**
     * Lists the generations without opening any.
     *
     * @param journalId the journal to which every segment must belong
     * @param live whether a gateway may be appending, in which case a concurrent append is not mistaken for a hole
     */
    public QueueRecordSource(final JournalDirectory directory, final long journalId, final boolean live) {
        this(directory, journalId, live, SystemNanoClock.INSTANCE);
    }

    /** Creates a source with the given monotonic clock, which paces the checks for new files. */
    public QueueRecordSource(
            final JournalDirectory directory, final long journalId, final boolean live, final NanoClock clock) {
        this.directory = directory;
        this.clock = clock;
        this.journalId = journalId;
        this.live = live;
        nextSegment = new NextSegmentTracker(directory, journalId, live, clock);
        generations = new TreeSet<>(directory.generations());
        generationsListedNs = clock.nanoTime() - NextSegmentTracker.CHECK_INTERVAL_NS;
        file = directory.root();
    }

    @Override
    public boolean resume(final Checkpoint checkpoint, final RecordView record) {
        boolean found = false;
        while (!found && nextGeneration()) {
            found = generation == checkpoint.generation();
        }
        segment = SegmentLocator.segment(checkpoint.locator());
        file = directory.segmentFile(checkpoint.generation(), segment);
        if (!found || Files.notExists(file)) {
            return false;
        }
        try {
            resumeIn(checkpoint, record);
            return true;
        } catch (final IOException e) {
            throw new UncheckedIOException("segment cannot be read: file=" + file, e);
        }
    }

    private void resumeIn(final Checkpoint checkpoint, final RecordView record) throws IOException {
        current = SegmentFile.forReplay(file, new SegmentId(journalId, generation, segment));
        final long offset = SegmentLocator.offset(checkpoint.locator());
        current.read(offset, record);
        record.found(generation, checkpoint.locator());
        endSegment = segment;
        endPosition = checkpoint.position();
        if (record.isIntact()) {
            current.seekAfter(offset);
            endOffset = current.offset();
        } else {
            // The damaged record's length cannot be trusted, so search for the next record.
            current.seek(offsetOf(checkpoint.position() + 1, offset));
            endOffset = offset;
        }
    }

    /** Returns the document offset of a position in the current segment, or the file's size if it is not found. */
    private long offsetOf(final long position, final long fromOffset) throws IOException {
        final long[] found = {Files.size(file)};
        if (current.readHeader()) {
            new FrameScan(segment, current.salt()).scan(file, fromOffset, generation, record -> {
                if (record.position() == position) {
                    found[0] = SegmentLocator.offset(record.locator());
                }
            });
        }
        return found[0];
    }

    @Override
    public boolean nextGeneration() {
        final Long following = generations.higher(generation);
        if (following == null) {
            // A generation found now is entered on the next call, so that records appended to this one meanwhile are
            // read first.
            if (live && clock.nanoTime() - generationsListedNs >= NextSegmentTracker.CHECK_INTERVAL_NS) {
                generationsListedNs = clock.nanoTime();
                generations = new TreeSet<>(directory.generations());
            }
            return false;
        }
        saveReadEnd();
        close();
        generation = following;
        file = directory.generation(generation);
        segment = 0;
        endSegment = 0;
        endOffset = 0;
        endPosition = 0;
        isPutBack = false;
        return true;
    }

    /** Returns whether a later generation is known to exist, in which case this one gets no more records. */
    public boolean isFollowed() {
        return generations.higher(generation) != null;
    }

    @Override
    public long generation() {
        return generation;
    }

    @Override
    public String file() {
        return file.toString();
    }

    @Override
    public boolean next(final RecordView record) {
        try {
            while (current == null || !readCurrent(record)) {
                // A segment has ended only once the next one has records. Read it once more then, for records appended
                // in between.
                if (!nextSegment.hasRecords(generation, segment, endPosition)) {
                    return false;
                }
                if (current != null && readCurrent(record)) {
                    return true;
                }
                switchToNextSegment();
            }
            return true;
        } catch (final IOException e) {
            throw new UncheckedIOException("segment cannot be read: file=" + file, e);
        }
    }

    private boolean readCurrent(final RecordView record) throws IOException {
        if (!current.next(record)) {
            return false;
        }
        record.found(generation, SegmentLocator.of(segment, current.recordOffset()));
        isPutBack = false;
        if (record.isIntact()) {
            if (!record.isBatchEnd()) {
                previousEndSegment = endSegment;
                previousEndOffset = endOffset;
                previousEndPosition = endPosition;
            }
            endSegment = segment;
            endOffset = current.offset();
            endPosition = record.position();
        }
        return true;
    }

    @Override
    public boolean peek(final int distance, final RecordView record) {
        try {
            return current.peek(distance, record);
        } catch (final IOException e) {
            throw new UncheckedIOException("segment cannot be read: file=" + file, e);
        }
    }

    @Override
    public void unread() {
        current.seek(current.recordOffset());
        endSegment = previousEndSegment;
        endOffset = previousEndOffset;
        endPosition = previousEndPosition;
        isPutBack = true;
    }

    private void switchToNextSegment() {
        CloseHelper.close(current);
        segment = nextSegment.number();
        current = nextSegment.take();
        file = directory.segmentFile(generation, segment);
    }

    private void saveReadEnd() {
        if (endPosition > 0) {
            readEnds.put(generation, new ReadEnd(endSegment, endOffset, endPosition));
        }
    }

    @Override
    public void salvage(final long searched, final RecordHandler handler) {
        saveReadEnd();
        final ReadEnd readEnd = readEnds.getOrDefault(searched, NOTHING_READ);
        if (live && searched == generation && !isPutBack && isBeingAppended(readEnd)) {
            return;
        }
        scan(searched, readEnd, handler);
    }

    /**
     * The writer has at most one record or batch in progress, so a second one after the readable end proves that the
     * first is complete.
     */
    private boolean isBeingAppended(final ReadEnd readEnd) {
        final long[] positionHighest = new long[1];
        scan(
                generation,
                readEnd,
                record -> positionHighest[0] = Math.max(positionHighest[0], record.position() - record.batchIndex()));
        return positionHighest[0] <= readEnd.position() + 1 || hasNext();
    }

    private boolean hasNext() {
        nextSegment.forceNextCheck();
        try {
            return current != null && current.hasRecords() || nextSegment.hasRecords(generation, segment, endPosition);
        } catch (final IOException e) {
            throw new UncheckedIOException("segment cannot be read: file=" + file, e);
        }
    }

    private void scan(final long searched, final ReadEnd readEnd, final RecordHandler handler) {
        for (final int number : directory.segments(searched)) {
            if (number >= readEnd.segment() && Files.exists(directory.segmentFile(searched, number))) {
                file = directory.segmentFile(searched, number);
                try {
                    scanSegment(searched, number, readEnd, handler);
                } catch (final NoSuchFileException unused) {
                    // A gateway that stops or starts removes only preallocated segments, which have no records.
                    continue;
                } catch (final IOException e) {
                    throw new UncheckedIOException("segment cannot be read: file=" + file, e);
                }
            }
        }
    }

    /**
     * Scans the unread part of a segment. Returns that part's start offset and the offset after its last non-zero byte.
     */
    private long[] scanSegment(
            final long searched, final int number, final ReadEnd readEnd, final RecordHandler handler)
            throws IOException {
        final Path path = directory.segmentFile(searched, number);
        try (SegmentFile scanned = SegmentFile.forReads(path, new SegmentId(journalId, searched, number))) {
            // Without the header's salt no record can be verified, but a truncation still needs the range to copy.
            final RecordHandler recordHandler = scanned.readHeader() ? handler : record -> {};
            final long start = number == readEnd.segment() ? readEnd.offset() : scanned.offset();
            return new long[] {start, new FrameScan(number, scanned.salt()).scan(path, start, searched, recordHandler)};
        }
    }

    /**
     * Finds the data that truncating a generation would remove.
     *
     * @param truncatedGeneration a generation that has been read
     * @param position the first position to remove
     * @return a range for each affected segment; empty if there is no such data
     */
    public List<SegmentTail> tails(final long truncatedGeneration, final long position) throws IOException {
        saveReadEnd();
        final ReadEnd saved = readEnds.getOrDefault(truncatedGeneration, NOTHING_READ);
        final ReadEnd readEnd = saved.position() < position ? saved : NOTHING_READ;
        final List<SegmentTail> tails = new ArrayList<>();
        for (final int number : directory.segments(truncatedGeneration)) {
            if (number >= readEnd.segment() && Files.exists(directory.segmentFile(truncatedGeneration, number))) {
                final long[] range = scanSegment(truncatedGeneration, number, readEnd, record -> {});
                if (range[1] > range[0]) {
                    final String name = directory
                                    .generation(truncatedGeneration)
                                    .getFileName() + "-from-" + position + "-"
                            + directory.segment(truncatedGeneration, number).getFileName();
                    tails.add(new SegmentTail(
                            directory.segmentFile(truncatedGeneration, number), range[0], range[1], name));
                }
            }
        }
        return tails;
    }

    /**
     * Truncates after the last intact record that was read sequentially: removes the rest of its generation, and later
     * generations. Requires the writer lock.
     *
     * @param generationEnd the first later generation to keep
     */
    public void cutBehindLastRead(final long generationEnd) throws IOException {
        final ReadEnd last = new ReadEnd(endSegment, endOffset, endPosition);
        close();
        for (final long laterGeneration : generations.subSet(generation, generationEnd)) {
            for (final int number : directory.segments(laterGeneration)) {
                if (laterGeneration > generation || number > last.segment()) {
                    directory.deleteSegment(laterGeneration, number);
                }
            }
            if (laterGeneration > generation) {
                Files.deleteIfExists(directory.generation(laterGeneration));
            }
        }
        truncate(directory.segmentFile(generation, last.segment()), last.offset());
        SyncedFile.sync(directory.generation(generation));
        SyncedFile.sync(directory.root());
    }

    /** Keeps the terminator's bytes throughout, because a Chronicle tailer may be polling them. */
    private static void truncate(final Path segment, final long end) throws IOException {
        try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            channel.truncate(end + SegmentLength.TERMINATOR_LENGTH);
            final ByteBuffer terminator = ByteBuffer.allocate(SegmentLength.TERMINATOR_LENGTH);
            FileBytes.fill(terminator, channel, end);
            if (terminator.clear().getLong(0) != 0) {
                // Otherwise a power loss could keep the zeros and the records after them.
                channel.force(true);
                terminator.putLong(0, 0);
                Buffers.write(terminator, channel, end);
            }
            channel.force(true);
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(current, nextSegment);
        current = null;
    }
}
