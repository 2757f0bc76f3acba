package io.fencegate.journal.index.segment;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentId;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.queue.SegmentStart;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * The segments that make up a journal's history, with their indexes. They cover every position from the start of
 * history on: records that are missing count as damage. The last one is open, and is indexed as it is read.
 */
public final class SegmentCatalog implements AutoCloseable {
    /** The directory of a backup's indexes, which have only opens and times. A gateway never reads it. */
    public static final String OPENS = "opens";

    private final List<IndexedSegment> segments = new ArrayList<>();
    private final OpenFiles openFiles = new OpenFiles();
    private final RecordWindow window = new RecordWindow(openFiles);
    private final OpenIndex openIndex = new OpenIndex(false);
    private final SegmentScan tail = new SegmentScan(window);
    private final RecordView scratch = new RecordView();
    private final JournalDirectory directory;
    private final long journalId;
    private final long generation;
    private final IndexFiles files;
    private final IndexBuilder builder;
    private final boolean isReadOnly;

    /** Separate from the other window, so that looking up a record's open does not overwrite that record. */
    private final RecordWindow opensWindow = new RecordWindow(openFiles);

    /**
     * Creates an empty catalog.
     *
     * @param generation the one that is being written
     * @param freeFloorBytes the disk reserve, which index files leave free
     */
    public SegmentCatalog(
            final JournalDirectory directory, final long journalId, final long generation, final long freeFloorBytes) {
        this(directory, journalId, generation, freeFloorBytes, false);
    }

    private SegmentCatalog(
            final JournalDirectory directory,
            final long journalId,
            final long generation,
            final long freeFloorBytes,
            final boolean isReadOnly) {
        this.isReadOnly = isReadOnly;
        this.directory = directory;
        this.journalId = journalId;
        this.generation = generation;
        final Path full = directory.root().resolve("index");
        files = new IndexFiles(
                isReadOnly && !Files.isDirectory(full) ? directory.root().resolve(OPENS) : full,
                openFiles,
                freeFloorBytes);
        builder = new IndexBuilder(files, window, isReadOnly);
    }

    /**
     * Creates an empty catalog that changes no file, for a process other than the gateway. It ends at the checkpoint
     * that it is loaded for, and finds only opens and times.
     */
    public static SegmentCatalog readOnly(final JournalDirectory directory, final long journalId) {
        return new SegmentCatalog(directory, journalId, 0, 0, true);
    }

    /** Lists the segments from the start of history to a checkpoint, after which {@link #peek} continues. */
    public void load(final Checkpoint checkpoint, final long positionStart) {
        clear();
        final long positionUncovered = addBackwards(checkpoint, positionStart);
        if (positionUncovered > positionStart) {
            segments.add(withoutRecords(0, 0, positionStart + 1).endAt(positionUncovered));
        }
        Collections.reverse(segments);
        startTail(restAfter(checkpoint));
        removeThrough(positionStart);
    }

    /** Newest first, because a generation's records are void from where a later one takes over. */
    private long addBackwards(final Checkpoint checkpoint, final long positionStart) {
        long positionLast = checkpoint.position();
        for (final long older : reversed(directory.generations())) {
            if (older > checkpoint.generation()) {
                continue;
            }
            if (!segments.isEmpty() && last().id().number() != 1) {
                // The later generation's start is lost, so the end of this one is unknown.
                break;
            }
            for (final int number : reversed(directory.segments(older))) {
                if (positionLast < Math.max(positionStart, 1)) {
                    return positionLast;
                }
                final SegmentStart start = SegmentStart.read(directory, new SegmentId(journalId, older, number));
                if (start != null && start.position() <= positionLast) {
                    segments.add(segmentOf(start).endAt(positionLast));
                    positionLast = start.position() - 1;
                }
            }
        }
        return positionLast;
    }

    private static <T> List<T> reversed(final List<T> list) {
        final List<T> copy = new ArrayList<>(list);
        Collections.reverse(copy);
        return copy;
    }

    /** What follows the checkpoint in its segment is indexed like a segment of its own. */
    private IndexedSegment restAfter(final Checkpoint checkpoint) {
        final long positionNext = checkpoint.position() + 1;
        if (checkpoint.generation() != generation) {
            return withoutRecords(generation, 0, positionNext);
        }
        final SegmentId id = new SegmentId(journalId, generation, SegmentLocator.segment(checkpoint.locator()));
        final boolean isIntact = !segments.isEmpty()
                && last().id().equals(id)
                && window.read(last(), SegmentLocator.offset(checkpoint.locator()), 0, scratch) == null;
        return isIntact
                ? segmentOf(new SegmentStart(id, last().salt(), window.fileOffsetNext(), positionNext))
                : withoutRecords(generation, id.number(), positionNext);
    }

    private IndexedSegment withoutRecords(final long ofGeneration, final int number, final long position) {
        final SegmentId id = new SegmentId(journalId, ofGeneration, number);
        return segmentOf(new SegmentStart(id, 0, SegmentScan.NO_RECORDS, position));
    }

    private IndexedSegment segmentOf(final SegmentStart start) {
        final SegmentId id = start.id();
        return new IndexedSegment(
                start, directory.segmentFile(id.generation(), id.number()), files.path(start.position()));
    }

    private void startTail(final IndexedSegment open) {
        segments.add(open);
        tail.start(open);
    }

    /** Drops the records up to a new start of history, which must not be after {@link #position()}. */
    public void removeThrough(final long positionStart) {
        final List<IndexedSegment> removed = segments.subList(0, indexAt(positionStart));
        removed.forEach(IndexedSegment::discardIndex);
        removed.clear();
        openFiles.close();
        builder.restart(segments);
        if (isReadOnly) {
            return;
        }
        files.deleteAllBut(segments);

        // History starts after a segment's first batch, so this reads few records.
        final IndexedSegment first = segments.get(0);
        final SegmentScan scan = new SegmentScan(window);
        scan.start(first);
        while (scan.position() < positionStart && scan.peek(positionStart, scratch)) {
            first.fileOffsetRemoved((int) SegmentLocator.offset(scratch.locator()));
            scan.pass(scratch);
        }
        if (scan.position() < positionStart) {
            // Rebuilt, the index ends at the damage, so it has no record from before the start.
            first.discardIndex();
        }
    }

    /** Returns the position of the last indexed record. */
    public long position() {
        return tail.position();
    }

    /**
     * Reads the record after {@link #position()}, which must exist.
     *
     * @param positionLimit how far the caller means to read
     * @throws JournalCorruptException if it is damaged or missing
     */
    public void peek(final long positionLimit, final RecordView record) {
        while (!tail.peek(positionLimit, record)) {
            final SegmentStart next = findNext();
            if (next == null) {
                throw tail.damage();
            }
            final IndexedSegment sealed = last().endAt(tail.position());
            if (sealed.positionLast() < sealed.positionFirst()) {
                segments.remove(segments.size() - 1);
            } else {
                builder.complete(sealed, openIndex, null);
            }
            startTail(segmentOf(next));
        }
    }

    /** Indexes the record that {@link #peek} has read. */
    public void add(final RecordView record) {
        openIndex.add(record);
        last().fileOffsetIndexed((int) SegmentLocator.offset(record.locator()));
        tail.pass(record);
    }

    /** Segment numbers are nearly always consecutive, which saves listing them. */
    private SegmentStart findNext() {
        final int current = last().id().number();
        final SegmentStart next = startAtTail(current + 1);
        return next != null
                ? next
                : directory.segments(generation).stream()
                        .filter(number -> number > current + 1)
                        .map(this::startAtTail)
                        .filter(start -> start != null)
                        .findFirst()
                        .orElse(null);
    }

    private SegmentStart startAtTail(final int number) {
        final SegmentStart start = SegmentStart.read(directory, new SegmentId(journalId, generation, number));
        return start != null && start.position() == tail.position() + 1 ? start : null;
    }

    /** Does one step of building the indexes that are missing, and returns the work count. */
    public int buildMissing() {
        return builder.doWork();
    }

    /** Returns the result of a lookup, and builds the indexes that it needs on the calling thread. */
    public <T> T await(final Supplier<T> lookup) {
        while (true) {
            try {
                return lookup.get();
            } catch (final IndexPendingException pending) {
                int work;
                do {
                    work = buildMissing();
                } while (work > 0);
            }
        }
    }

    /** Tries again to write the index files that could not be written. */
    public void retryWrites() {
        builder.resume();
    }

    /** Returns the open segment. */
    public IndexedSegment last() {
        return segments.getLast();
    }

    /** Returns the segment that covers a position; the first one for a position before it. */
    public IndexedSegment at(final long position) {
        return segments.get(indexAt(position));
    }

    /** Returns the segment before another, or null if that is the first. */
    public IndexedSegment before(final IndexedSegment segment) {
        return segment == segments.getFirst() ? null : at(segment.positionFirst() - 1);
    }

    /**
     * Returns whether a sealed segment may have a record in a range of times, in nanoseconds since the epoch. A damaged
     * one may have any. Frees the index of a read-only catalog, which may have been built for this.
     */
    public boolean mayOverlap(final IndexedSegment segment, final long sinceNs, final long untilNs) {
        final boolean overlaps = builder.indexOf(segment).overlaps(sinceNs, untilNs) || segment.damage() != null;
        if (isReadOnly) {
            segment.discardIndex();
        }
        return overlaps;
    }

    /** Stores the indexes of a backup's read-only catalog, and deletes those of other segments. */
    public void storeOpens() throws IOException {
        for (final IndexedSegment segment : segments.subList(0, segments.size() - 1)) {
            final SealedIndex index = await(() -> builder.indexOf(segment));
            if (segment.damage() == null) {
                index.store();
            }
            segment.discardIndex();
        }
        files.deleteAllBut(segments);
    }

    private int indexAt(final long position) {
        int first = 0;
        int end = segments.size() - 1;
        while (first < end) {
            final int middle = first + end >>> 1;
            if (segments.get(middle).positionLast() < position) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        return first;
    }

    /** Returns the generation of the oldest segment. */
    public long generationFirst() {
        return segments.get(0).id().generation();
    }

    /** Returns the position of a generation's last record: 0 if it has none, and -1 if its segments are gone. */
    public long generationEnd(final long wanted) {
        int first = 0;
        int end = segments.size();
        while (first < end) {
            final int middle = first + end >>> 1;
            if (segments.get(middle).id().generation() <= wanted) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        if (first == 0 || segments.get(first - 1).id().generation() == 0) {
            return -1;
        }
        final IndexedSegment found = segments.get(first - 1);
        return found.id().generation() == wanted ? Math.min(found.positionLast(), position()) : 0;
    }

    /**
     * Reads the first record with a {@linkplain BindingKeys binding key} after a file offset.
     *
     * @return its file offset, or {@link IndexedSegment#END} if the segment has none
     */
    public int readBinding(final IndexedSegment segment, final int key, final int after, final RecordView record) {
        final int fileOffset = indexOf(segment).bindingAfter(key, after);
        readAt(window, segment, fileOffset, record);
        return fileOffset;
    }

    /**
     * Reads a handle's last fence or reopen up to a file offset, which is that of an indexed record or
     * {@link IndexedSegment#END}. Returns false if the segment has none.
     *
     * @throws JournalCorruptException if damage may hide one
     */
    public boolean readOpenUpTo(
            final IndexedSegment segment, final int handle, final int upTo, final RecordView record) {
        final int fileOffset = indexOf(segment).bindingUpTo(BindingKeys.ofOpens(handle), upTo);
        if (upTo == IndexedSegment.END && segment.damage() != null) {
            throw segment.damage();
        }
        readAt(opensWindow, segment, fileOffset, record);
        return fileOffset != IndexedSegment.END;
    }

    private static void readAt(
            final RecordWindow from, final IndexedSegment segment, final int fileOffset, final RecordView record) {
        if (fileOffset != IndexedSegment.END && !from.tryBuffered(segment, fileOffset, record)) {
            final String defect = from.read(segment, fileOffset, 0, record);
            if (defect != null) {
                throw new JournalCorruptException(
                        segment.file().toString(), segment.positionFirst(), defect + ": fileOffset=" + fileOffset);
            }
        }
    }

    SegmentIndex indexOf(final IndexedSegment segment) {
        return segment.isOpen() ? openIndex : builder.indexOf(segment);
    }

    RecordWindow window() {
        return window;
    }

    /** Forgets all segments, and closes their files. */
    public void clear() {
        segments.forEach(IndexedSegment::discardIndex);
        segments.clear();
        builder.restart(segments);
        openIndex.clear();
        openFiles.close();
    }

    @Override
    public void close() {
        clear();
        CloseHelper.closeAll(builder, openIndex, files, window, opensWindow);
    }
}
