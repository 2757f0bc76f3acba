package io.fencegate.journal;

import io.fencegate.journal.chain.ChainPruning;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.kept.KeptChange;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.journal.kept.KeptList;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.queue.SegmentSearch;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.CheckpointOrder;
import io.fencegate.journal.recovery.CheckpointSteps;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.retention.OldSegments;
import io.fencegate.journal.retention.Overhead;
import io.fencegate.journal.retention.Removal;
import io.fencegate.journal.retention.Renumbering;
import io.fencegate.journal.retention.RetentionLock;
import io.fencegate.journal.segment.DiskReserve;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Removes old history in whole segments. The gateway may be running. It always keeps the records from the last
 * checkpoint onwards, the last accepted record of every resource, and the untrimmed records of every resource that is
 * marked as kept. Such records are copied to kept files, which are synced before any segment is deleted. Each call also
 * compacts those files.
 *
 * <p>Sizes count the used part of each segment, without preallocated space and holes, and not the kept files. A call
 * covers at least 1/256 of the segments, even if its {@code stepBytes} is less.
 *
 * <p>Any thread may call it, one call at a time. A call waits while another instance or process applies retention.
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

    private final Renumbering renumbering = new Renumbering();
    private final JournalDirectory directory;
    private final OldSegments measured;
    private final ChainPruning chainPruning;
    private final Mode mode;

    /** With fewer free bytes than this, the disk counts as full. */
    private final long freeLengthMin;

    private final Consumer<KeptChange.Step> onStep;

    /** What the last run has left, if another run from the same files would do nothing; else null. */
    private FileState compacted;

    private record FileState(Checkpoint checkpoint, KeptList list) {}

    /** Whether a call changes files, and what it does while another retention runs. */
    enum Mode {
        WAITING,
        YIELDING,
        DRY_RUN
    }

    /**
     * Creates a retention tool without opening any files.
     *
     * @param directory the journal directory
     */
    public JournalRetention(final Path directory) {
        this(directory, Mode.WAITING, step -> {});
    }

    JournalRetention(final Path directory, final Mode mode, final Consumer<KeptChange.Step> onStep) {
        this(JournalConfig.of(directory), mode, onStep);
    }

    private JournalRetention(final JournalConfig config, final Mode mode, final Consumer<KeptChange.Step> onStep) {
        directory = new JournalDirectory(config.directory());
        freeLengthMin = new DiskReserve(config.freeFloorBytes(), config.segmentLength()).writeFloor();
        this.mode = mode;
        this.onStep = onStep;
        measured = new OldSegments(directory);
        chainPruning = new ChainPruning(directory);
    }

    /**
     * Creates a retention tool whose methods remove nothing, instead of waiting, while another one is at work.
     *
     * @param config the configuration of this journal's gateway
     * @return the tool
     */
    public static JournalRetention withoutWaiting(final JournalConfig config) {
        return new JournalRetention(config, Mode.YIELDING, step -> {});
    }

    /**
     * Creates a retention tool that changes no files. Its methods return what they would remove after
     * {@link JournalCheckpoint#write}, without checking that history for damage.
     *
     * @param directory the journal directory
     * @return the read-only tool
     */
    public static JournalRetention dryRun(final Path directory) {
        return new JournalRetention(directory, Mode.DRY_RUN, step -> {});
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
     * @throws JournalCorruptException if the history to remove is damaged; the damaged part stays
     * @throws UncheckedIOException if a file cannot be written or removed; the call can be retried
     */
    public Removed keepFrom(final long position, final long stepBytes) {
        final List<StoredSegment> stored = listSegments();
        return keepFrom(Math.min(position, positionFrom(stored, segmentsInStep(stored, stored.size(), stepBytes))));
    }

    /** Removes the segments before a position in one step, without a size limit. */
    Removed keepFrom(final long position) {
        if (mode != Mode.DRY_RUN) {
            BackupGuard.requireOutside(directory.root());
        }
        while (true) {
            WriterLock.checkNotStarting(directory);
            final List<Long> trimmed = directory.trimmed();
            try {
                return mode == Mode.DRY_RUN ? preview(position) : remove(position);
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
     * @throws JournalCorruptException if the history to remove is damaged; the damaged part stays
     * @throws UncheckedIOException if a file cannot be written or removed; the call can be retried
     */
    public Removed keepLast(final long lengthBytes, final long stepBytes) {
        return keepLast(lengthBytes, Overhead.NONE, stepBytes);
    }

    /**
     * Applies a running gateway's size limit. This is like {@link #keepLast}, but the index, Chronicle's metadata and
     * the preallocated files count too, for up to a quarter of the limit.
     *
     * @param config the configuration of this journal's gateway
     * @param stepBytes as for {@link #keepLast}
     * @return what was removed
     */
    public Removed keepWithinLimit(final JournalConfig config, final long stepBytes) {
        return keepLast(config.retainedBytes(), Overhead.of(config), stepBytes);
    }

    private Removed keepLast(final long lengthBytes, final Overhead overhead, final long stepBytes) {
        final List<StoredSegment> stored = listSegments();
        int first = stored.size();
        for (long kept = 0; first > 0; first--) {
            kept += length(stored.get(first - 1));
            if (kept > overhead.roomForRecords(lengthBytes, stored.size() - first + 1)) {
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
     * @throws JournalCorruptException if the history to remove is damaged; the damaged part stays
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

    /** Returns where the first record or batch ends, in the first segment in which that is intact; else 0. */
    private static long positionFirst(final SegmentSearch search, final List<StoredSegment> stored) {
        long position = 0;
        for (int i = 0; i < stored.size() && position == 0; i++) {
            position = search.positionOfFirstBatchEnd(
                    stored.get(i).generation(), stored.get(i).segment());
        }
        return position;
    }

    private Removed remove(final long position) {
        final KeptDirectory kept = new KeptDirectory(directory);
        final OldSegments segments = new OldSegments(directory);
        if (!hasWork(position, kept)) {
            return new Removed(historyStart().position() + 1, 0, 0);
        }
        try (RetentionLock lock = mode == Mode.WAITING ? RetentionLock.acquire(kept) : RetentionLock.tryAcquire(kept)) {
            if (lock != null) {
                WriterLock.checkNotStarting(directory);
                try (FenceLogFiles fenceLog = FenceLogFiles.open(directory);
                        Removal removal = new Removal(fenceLog, segments, renumbering, freeLengthMin, onStep)) {
                    removal.run(historyStartAt(position, fenceLog.journalId(), fenceLog.checkpoint()));
                    chainPruning.run(fenceLog.journalId());
                    final KeptList list = KeptList.read(kept);
                    final boolean hadSpace = kept.freeLength() > list.length() + 2 * KeptChange.FREE_LENGTH_MIN;
                    compacted = hadSpace ? new FileState(fenceLog.checkpoint(), list) : null;
                }
            }
            return new Removed(historyStart().position() + 1, segments.countRemoved(), segments.lengthRemoved());
        } catch (final IOException e) {
            throw new UncheckedIOException("history cannot be removed: directory=" + directory.root(), e);
        }
    }

    private boolean hasWork(final long position, final KeptDirectory kept) {
        try (FenceLogFiles fenceLog = FenceLogFiles.open(directory)) {
            final Checkpoint start = historyStartAt(position, fenceLog.journalId(), fenceLog.checkpoint());
            final KeptList list = KeptList.read(kept);
            return !measured.before(start, Set.of()).isEmpty()
                    || list.version() > 0
                            && (kept.freeLength() < freeLengthMin
                                    || !new FileState(fenceLog.checkpoint(), list).equals(compacted));
        }
    }

    private Removed preview(final long position) {
        try (FenceLogFiles fenceLog = FenceLogFiles.open(directory);
                QueueRecordSource records = new QueueRecordSource(directory, fenceLog.journalId(), false);
                FenceLedger table = new FenceLedger(new SecureRandom().nextLong())) {
            final Checkpoint checkpoint = CheckpointOrder.advance(
                    fenceLog, records, fenceLog.journalId(), fenceLog.syncedPosition(), table, IN_MEMORY);
            final Checkpoint start = historyStartAt(position, fenceLog.journalId(), checkpoint);
            final boolean isNumbered = fenceLog.isNumbered() || table.isNumbered();
            final List<Long> removed = measured.before(start, isNumbered ? Set.of() : pinned(fenceLog, table));
            return new Removed(
                    start.position() + 1,
                    removed.size(),
                    removed.stream().mapToLong(measured::length).sum());
        }
    }

    /** Returns the latest start of history that keeps a position, or the current one if that would free no segment. */
    private Checkpoint historyStartAt(final long position, final long journalId, final Checkpoint checkpoint) {
        final Checkpoint current = historyStart();
        final Checkpoint start =
                new SegmentSearch(directory, journalId, current).before(Math.min(position, checkpoint.position() + 1));
        return measured.before(start, Set.of()).isEmpty() ? current : start;
    }

    /** Returns the segments that hold a last record. The resources are in the table, or else still in the file. */
    private static Set<Long> pinned(final FenceLogFiles fenceLog, final FenceLedger table) {
        final Set<Long> segments = new HashSet<>();
        final FenceState resource = new FenceState();
        for (int handle = 0; handle < table.size(); handle++) {
            segments.add(segmentOf(table.read(handle, resource)));
        }
        while (table.size() == 0 && fenceLog.nextResource(resource)) {
            segments.add(segmentOf(resource));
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
        return measured.length(SegmentLocator.key(stored.generation(), stored.segment()));
    }
}
