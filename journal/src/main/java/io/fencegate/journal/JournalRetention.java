package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.queue.SegmentLength;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.queue.SegmentSearch;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.CheckpointOrder;
import io.fencegate.journal.recovery.CheckpointSteps;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.HistoryBegin;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Removes old history in whole segments. The gateway may be running. It always keeps the records from the last
 * checkpoint onwards and the last accepted record of every resource. The new start of history is synced before any file
 * is deleted.
 *
 * <p>Sizes count the used part of each segment, without preallocated space and holes. A call covers at least 1/256 of the
 * segments, even if its {@code stepBytes} is less.
 *
 * <p>Any thread may call it, one call at a time.
 */
public final class JournalRetention {
    private static final CheckpointSteps IN_MEMORY = new CheckpointSteps() {
        @Override
        public void put(final long fenceLog, final Checkpoint checkpoint, final FenceLedger table) {}

        @Override
        public void removeBelow(final long fenceLog) {}
    };

    /** Each step lists all segments. Steps that cover at least this share of them keep the total cost linear. */
    private static final int STEP_DIVISOR = 256;

    private final SegmentLength lengths = new SegmentLength();
    private final JournalDirectory directory;
    private final boolean isDryRun;

    /**
     * Creates a retention tool without opening any files.
     *
     * @param directory the journal directory
     */
    public JournalRetention(final Path directory) {
        this(directory, false);
    }

    private JournalRetention(final Path directory, final boolean isDryRun) {
        this.directory = new JournalDirectory(directory);
        this.isDryRun = isDryRun;
    }

    /**
     * Creates a retention tool that changes no files. Its methods return what they would remove after
     * {@link JournalCheckpoint#write}, without checking that history for damage.
     *
     * @param directory the journal directory
     * @return the read-only tool
     */
    public static JournalRetention dryRun(final Path directory) {
        return new JournalRetention(directory, true);
    }

    /**
     * The result of a retention call.
     *
     * @param positionFirst the oldest retained position; 1 if nothing was ever removed
     * @param segments the number of segments removed
     * @param bytes the size of those segments in bytes
     */
    public record Removed(long positionFirst, int segments, long bytes) {
        /**
         * Combines this result with a later one.
         *
         * @param next the later result
         * @return the totals of both, with the later result's first position
         */
        public Removed and(final Removed next) {
            return new Removed(next.positionFirst, segments + next.segments, bytes + next.bytes);
        }
    }

    /** Identifies a segment on disk. */
    private record StoredSegment(long generation, int segment) {
        private boolean isBefore(final Checkpoint point) {
            return generation < point.generation()
                    || generation == point.generation() && segment < SegmentLocator.segment(point.locator());
        }
    }

    /**
     * Removes segments that contain only records before a position.
     *
     * @param position the first position that must be kept
     * @param stepBytes the bytes of history to process in this call, rounded up to whole segments; call again to
     *     continue
     * @return what was removed
     * @throws io.fencegate.journal.recovery.JournalForeignException if the directory is not a journal in a supported
     *     format
     * @throws JournalInUseException if another process is recovering or truncating the journal
     * @throws JournalCorruptException if the history to remove is damaged; nothing is changed
     * @throws UncheckedIOException if a file cannot be written or removed; the call can be retried
     */
    public Removed keepFrom(final long position, final long stepBytes) {
        final List<StoredSegment> stored = listSegments();
        return keepFrom(Math.min(position, positionFrom(stored, segmentsInStep(stored, stored.size(), stepBytes))));
    }

    /** Removes the segments before a position in one step, without a size limit. */
    Removed keepFrom(final long position) {
        if (!isDryRun) {
            BackupGuard.requireOutside(directory.root());
        }
        while (true) {
            WriterLock.checkNotStarting(directory);
            final List<Long> trimmed = directory.trimmed();
            try {
                return isDryRun ? preview(position) : remove(position);
            } catch (final JournalCorruptException | UncheckedIOException e) {
                WriterLock.checkNotStarting(directory);
                // Retry if another process moved the start of history and removed files that were being read.
                if (trimmed.equals(directory.trimmed())) {
                    throw e;
                }
            }
        }
    }

    /**
     * Removes the oldest segments until the rest fit in a size limit, as far as the retention rules allow.
     *
     * @param lengthBytes the total size of the segments to keep, in bytes
     * @param stepBytes the bytes of history to process in this call, rounded up to whole segments; call again to
     *     continue
     * @return what was removed
     * @throws io.fencegate.journal.recovery.JournalForeignException if the directory is not a journal in a supported
     *     format
     * @throws JournalInUseException if another process is recovering or truncating the journal
     * @throws JournalCorruptException if the history to remove is damaged; nothing is changed
     * @throws UncheckedIOException if a file cannot be written or removed; the call can be retried
     */
    public Removed keepLast(final long lengthBytes, final long stepBytes) {
        final List<StoredSegment> stored = listSegments();
        int first = stored.size();
        for (long kept = 0; first > 0; first--) {
            kept += length(stored.get(first - 1));
            if (kept > lengthBytes) {
                break;
            }
        }
        return keepFrom(positionFrom(stored, segmentsInStep(stored, first, stepBytes)));
    }

    /**
     * Removes segments that contain only records older than a given time.
     *
     * @param timestampNs the earliest time that must be kept, in nanoseconds since the Unix epoch
     * @param stepBytes the bytes of history to process in this call, rounded up to whole segments; call again to
     *     continue
     * @return what was removed
     * @throws io.fencegate.journal.recovery.JournalForeignException if the directory is not a journal in a supported
     *     format
     * @throws JournalInUseException if another process is recovering or truncating the journal
     * @throws JournalCorruptException if the history to remove is damaged; nothing is changed
     * @throws UncheckedIOException if a file cannot be written or removed; the call can be retried
     */
    public Removed keepSince(final long timestampNs, final long stepBytes) {
        final List<StoredSegment> stored = listSegments();
        final int covered = segmentsInStep(stored, stored.size(), stepBytes);
        return keepFrom(positionFrom(stored, Math.min(covered, firstSince(timestampNs, stored, covered))));
    }

    /**
     * Returns the index of the first segment to keep, searching no further than {@code indexMax}. A segment's age is
     * that of the next segment's first record. Timestamps that are damaged, in the future or out of order are skipped,
     * because the clock may have stepped.
     */
    private int firstSince(final long timestampNs, final List<StoredSegment> stored, final int indexMax) {
        final long nowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        try (FenceLogFiles fenceLog = FenceLogFiles.open(directory)) {
            final SegmentSearch search = new SegmentSearch(directory, fenceLog.journalId(), Checkpoint.NONE);
            int first = 0;
            long highestNs = 0;
            for (int i = 0; i < stored.size() && highestNs < timestampNs && first < indexMax; i++) {
                final long startNs = search.timestampFirstNs(
                        stored.get(i).generation(), stored.get(i).segment());
                if (startNs >= highestNs && startNs <= nowNs) {
                    highestNs = startNs;
                    first = startNs < timestampNs ? i : first;
                }
            }
            return first;
        }
    }

    /** Returns how many of the oldest segments one step covers, at most {@code first}. */
    private int segmentsInStep(final List<StoredSegment> stored, final int first, final long stepBytes) {
        final Checkpoint start = historyStart();
        int covered = 0;
        int segmentsMin = stepBytes > 0 ? stored.size() / STEP_DIVISOR : 0;
        for (long read = 0; covered < first && (read < stepBytes || segmentsMin > 0); covered++) {
            if (!stored.get(covered).isBefore(start)) {
                read += length(stored.get(covered));
                segmentsMin--;
            }
        }
        return covered;
    }

    private Checkpoint historyStart() {
        try (TrimmedHistory trimmed = TrimmedHistory.open(directory)) {
            return trimmed.checkpoint();
        }
    }

    /**
     * Returns the position to keep from, so that the segment at index {@code first} is kept.
     *
     * <p>If that segment's first record is damaged, a later segment is used, so that the damage is read and reported.
     * If no later segment has records, an earlier one is used. A truncated tail holds positions that the next
     * generation has reused, so that generation's first position is an upper bound.
     */
    private long positionFrom(final List<StoredSegment> stored, final int first) {
        if (first == 0) {
            return 1;
        }
        final List<StoredSegment> kept = stored.subList(first, stored.size());
        final List<StoredSegment> laterGenerations = kept.stream()
                .filter(other -> other.generation() > kept.get(0).generation())
                .toList();
        try (FenceLogFiles fenceLog = FenceLogFiles.open(directory)) {
            final SegmentSearch search = new SegmentSearch(directory, fenceLog.journalId(), Checkpoint.NONE);
            long position = positionFirst(search, kept);
            final long positionReused = positionFirst(search, laterGenerations);
            if (positionReused > 0) {
                position = Math.min(position, positionReused);
            }
            for (int i = first - 1; i >= 0 && position == 0; i--) {
                position = positionFirst(search, stored.subList(i, i + 1));
            }
            return position + 1;
        }
    }

    /** Returns the first position of the first segment whose first record is intact, or 0 if there is none. */
    private static long positionFirst(final SegmentSearch search, final List<StoredSegment> stored) {
        long position = 0;
        for (int i = 0; i < stored.size() && position == 0; i++) {
            position = search.positionFirst(
                    stored.get(i).generation(), stored.get(i).segment());
        }
        return position;
    }

    private Removed remove(final long position) {
        try (FenceLogFiles fenceLog = FenceLogFiles.open(directory);
                TrimmedHistory before = TrimmedHistory.open(directory)) {
            final Checkpoint start = historyStartAt(position, fenceLog.journalId(), before, fenceLog.checkpoint());
            final List<StoredSegment> older = segmentsBefore(start);
            if (older.isEmpty()) {
                return new Removed(before.checkpoint().position() + 1, 0, 0);
            }
            final List<StoredSegment> removed = without(older, lastRecordSegments(fenceLog));
            if (start.position() > before.checkpoint().position()) {
                write(fenceLog.journalId(), before, start);
            }
            // The checkpoint that decides what to keep may come from another process, and not be synced yet.
            JournalDirectory.sync(directory.root());
            final Removed summary = summary(start, removed);
            delete(removed);
            return summary;
        } catch (final IOException e) {
            throw new UncheckedIOException("history cannot be removed: directory=" + directory.root(), e);
        }
    }

    private Removed preview(final long position) {
        try (FenceLogFiles fenceLog = FenceLogFiles.open(directory);
                TrimmedHistory before = TrimmedHistory.open(directory);
                QueueRecordSource records = new QueueRecordSource(directory, fenceLog.journalId(), false);
                FenceLedger table = new FenceLedger(new SecureRandom().nextLong())) {
            final Checkpoint checkpoint = CheckpointOrder.advance(
                    fenceLog, records, fenceLog.journalId(), fenceLog.syncedPosition(), table, IN_MEMORY);
            final Set<Long> pinned =
                    checkpoint.equals(fenceLog.checkpoint()) ? lastRecordSegments(fenceLog) : lastRecordSegments(table);
            final Checkpoint start = historyStartAt(position, fenceLog.journalId(), before, checkpoint);
            final List<StoredSegment> older = segmentsBefore(start);
            return summary(older.isEmpty() ? before.checkpoint() : start, without(older, pinned));
        }
    }

    private Checkpoint historyStartAt(
            final long position, final long journalId, final TrimmedHistory before, final Checkpoint checkpoint) {
        return new SegmentSearch(directory, journalId, before.checkpoint())
                .before(Math.min(position, checkpoint.position() + 1));
    }

    private List<StoredSegment> segmentsBefore(final Checkpoint start) {
        return listSegments().stream().filter(stored -> stored.isBefore(start)).toList();
    }

    private static List<StoredSegment> without(final List<StoredSegment> older, final Set<Long> pinned) {
        return older.stream()
                .filter(stored -> !pinned.contains(SegmentLocator.key(stored.generation(), stored.segment())))
                .toList();
    }

    private Removed summary(final Checkpoint start, final List<StoredSegment> removed) {
        return new Removed(
                start.position() + 1,
                removed.size(),
                removed.stream().mapToLong(this::length).sum());
    }

    private static Set<Long> lastRecordSegments(final FenceLedger table) {
        final Set<Long> segments = new HashSet<>();
        final FenceState resource = new FenceState();
        for (int handle = 0; handle < table.size(); handle++) {
            segments.add(segmentOf(table.read(handle, resource)));
        }
        return segments;
    }

    private void write(final long journalId, final TrimmedHistory before, final Checkpoint start) {
        try (QueueRecordSource records = new QueueRecordSource(directory, journalId, false);
                FenceLedger table = new FenceLedger(new SecureRandom().nextLong())) {
            TrimmedHistory.write(
                    directory, journalId, HistoryBegin.advance(before, records, journalId, start, table), table);
        }
    }

    /** Returns the keys of the segments that hold a resource's last accepted record. */
    private static Set<Long> lastRecordSegments(final FenceLogFiles fenceLog) {
        final Set<Long> segments = new HashSet<>();
        final FenceState resource = new FenceState();
        int count = 0;
        while (fenceLog.nextResource(resource)) {
            segments.add(segmentOf(resource));
            count++;
        }
        if (count != fenceLog.checkpoint().resources()) {
            throw new JournalCorruptException(
                    fenceLog.file(),
                    fenceLog.checkpoint().position(),
                    "checkpoint is damaged: resources=" + fenceLog.checkpoint().resources() + " intact=" + count);
        }
        return segments;
    }

    /** Returns the key of the segment that holds a resource's last accepted record. */
    static long segmentOf(final FenceState resource) {
        return SegmentLocator.key(resource.lastGeneration(), SegmentLocator.segment(resource.lastLocator()));
    }

    private List<StoredSegment> listSegments() {
        final List<StoredSegment> stored = new ArrayList<>();
        for (final long generation : directory.generations()) {
            for (final int segment : directory.segments(generation)) {
                stored.add(new StoredSegment(generation, segment));
            }
        }
        return stored;
    }

    private long length(final StoredSegment stored) {
        final Path file = directory.segmentFile(stored.generation(), stored.segment());
        try {
            return lengths.estimate(file);
        } catch (final NoSuchFileException unfinished) {
            return 0;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot determine the file size: file=" + file, e);
        }
    }

    private void delete(final List<StoredSegment> removed) throws IOException {
        for (final StoredSegment stored : removed) {
            directory.deleteSegment(stored.generation(), stored.segment());
        }
        for (final long generation :
                removed.stream().map(StoredSegment::generation).distinct().toList()) {
            if (directory.segments(generation).isEmpty()) {
                Files.deleteIfExists(directory.generation(generation));
            }
        }
    }
}
