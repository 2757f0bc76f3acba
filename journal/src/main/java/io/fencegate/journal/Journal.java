package io.fencegate.journal;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.disk.FileSystemKind;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.CeilingFile;
import io.fencegate.journal.fencelog.FenceLog;
import io.fencegate.journal.fencelog.StoredCeiling;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecoveryHandler;
import io.fencegate.journal.recovery.RecoveryPlan;
import io.fencegate.journal.recovery.StartOrder;
import io.fencegate.journal.recovery.StartSteps;
import io.fencegate.journal.segment.Segment;
import io.fencegate.journal.segment.SegmentMaker;
import io.fencegate.journal.segment.Segments;
import io.fencegate.journal.startup.WriterOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Internal: the gateway's exclusive write access to a journal. To read a journal, use {@link Replay}.
 *
 * <p>{@link #appender()}, {@link #reader()} and appends to {@link #fenceLog()} belong to the event loop thread,
 * {@link #tend} to the segment agent, {@link #seal()} to the sealing agent, and {@link #sync()} and fence log syncs to
 * the sync agents. Any thread may call the getters.
 */
public final class Journal implements AutoCloseable {
    private final JournalDirectory directory;
    private final WriterLock lock;
    private final WriterOrigin origin;
    private final Segments segments;
    private final FenceLog fenceLog;
    private final long journalId;
    private final RecoveryPlan recovered;
    private final long recoveryNs;
    private final JournalAppender appender;
    private final RecordReader reader;
    private CeilingFile ceiling;

    private Journal(
            final JournalDirectory directory,
            final WriterLock lock,
            final WriterOrigin origin,
            final Segments segments,
            final FenceLog fenceLog,
            final JournalStart start,
            final long generation) {
        this.directory = directory;
        this.lock = lock;
        this.origin = origin;
        this.segments = segments;
        this.fenceLog = fenceLog;
        journalId = start.journalId();
        recovered = start.plan();
        recoveryNs = start.elapsedNs();
        appender = new JournalAppender(
                segments,
                fenceLog,
                generation,
                recovered.position(),
                recovered.end().crc());
        reader = new RecordReader(generation, segments);
    }

    /**
     * Opens or creates a journal with {@link Floor#NOTHING_LOST}, which declares that no fences were lost.
     *
     * @param config the journal's configuration
     * @param handler receives the recovered resources
     * @return the journal, ready for appends
     * @see #open(JournalConfig, Floor, RecoveryHandler)
     */
    public static Journal open(final JournalConfig config, final RecoveryHandler handler) {
        return open(config, Floor.NOTHING_LOST, handler);
    }

    /**
     * Takes the writer lock, recovers the journal, and starts a new generation.
     *
     * @param config the journal's configuration
     * @param floor the operator's token floor, which applies from this generation on unless the stored floor is higher
     * @param handler receives the recovered resources
     * @return the journal, ready for appends
     * @throws FloorMissingException if the journal is missing or is a copy, and no floor is specified
     * @throws JournalInUseException if another gateway holds the writer lock
     * @throws io.fencegate.journal.recovery.JournalCorruptException if synced data is damaged or missing
     * @throws io.fencegate.journal.recovery.JournalForeignException if the directory is not a journal in a supported
     *     format
     * @throws UncheckedIOException if the directory cannot be written
     */
    public static Journal open(final JournalConfig config, final Floor floor, final RecoveryHandler handler) {
        return open(config, floor, handler, false);
    }

    /** Opens a journal. With {@code isRestoring}, the check of its {@link JournalRole} is skipped. */
    static Journal open(
            final JournalConfig config, final Floor floor, final RecoveryHandler handler, final boolean isRestoring) {
        BackupGuard.requireOutside(config.directory());
        final JournalDirectory directory = new JournalDirectory(config.directory());
        FileSystemKind.below(directory.root()).check(directory.root());
        if (!directory.holdsJournal() && !floor.isGiven()) {
            throw new FloorMissingException(directory.root(), "there is no journal");
        }
        try {
            directory.makePrivate();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot create the journal directory: directory=" + directory.root(), e);
        }
        final WriterLock lock = WriterLock.acquire(directory);
        try (FenceLedger table = new FenceLedger(new SecureRandom().nextLong())) {
            if (!isRestoring) {
                JournalRole.requireSingle(directory.root());
            }
            final WriterOrigin origin = WriterOrigin.of(directory);
            final boolean isNew = !directory.holdsJournal();
            if (isNew) {
                // Write the origin file first, or an interrupted first start would leave a journal that looks like a
                // copy.
                origin.renew();
            } else if (!origin.isOriginal() && !floor.isGiven()) {
                throw new FloorMissingException(
                        directory.root(), "this journal is a copy, and the original may have newer fences");
            }
            final StoredCeiling ceiling = readCeiling(directory, floor);
            final JournalStart start = JournalStart.recover(directory, table, handler);
            if (!isNew && (floor.token() > start.plan().floor() || floor.token() > 0 && !origin.isOriginal())) {
                // The operator declares that fences were lost. On a copy, an interrupted start may already have stored
                // the floor.
                origin.onRestored();
            }
            final JournalStart raised = start.withFloor(floor).withCeiling(directory, ceiling);
            return startGeneration(
                    new DirectoryStartSteps(directory, config, lock, origin, raised), table, ceiling, floor);
        } catch (final Throwable e) {
            CloseHelper.quietClose(lock);
            throw e;
        }
    }

    /**
     * Takes the writer lock, recovers a replica's journal, and continues its last generation in a new segment. No
     * record is added, so positions stay the same on all members. An unsynced tail is removed, because the Raft log has
     * it.
     *
     * @param config the journal's configuration
     * @param handler receives the recovered resources
     * @return the journal, ready for {@link JournalAppender#appendReplicated}
     * @throws JournalInUseException if another gateway holds the writer lock
     * @throws io.fencegate.journal.recovery.JournalCorruptException if the journal is damaged or missing
     * @throws io.fencegate.journal.recovery.JournalForeignException if the directory is not a journal in a supported
     *     format
     * @throws UncheckedIOException if the directory cannot be written
     */
    public static Journal resume(final JournalConfig config, final RecoveryHandler handler) {
        final JournalDirectory directory = new JournalDirectory(config.directory());
        FileSystemKind.below(directory.root()).check(directory.root());
        final WriterLock lock = WriterLock.acquire(directory);
        DirectoryStartSteps steps = null;
        try (FenceLedger table = new FenceLedger(new SecureRandom().nextLong())) {
            final JournalStart start = JournalStart.recover(directory, table, handler);
            start.removeTail(directory);
            steps = new DirectoryStartSteps(directory, config, lock, WriterOrigin.of(directory), start);
            steps.firstSegment = SegmentLocator.segment(start.plan().end().locator()) + 1;
            StartOrder.resume(start.plan(), table, steps);
            lock.releaseStartupLock();
            return steps.journal;
        } catch (final Throwable e) {
            if (steps != null) {
                CloseHelper.quietCloseAll(steps.segments, steps.fenceLog);
            }
            CloseHelper.quietClose(lock);
            throw e;
        }
    }

    /** Reads the token ceiling. Only the operator's floor can replace one that is damaged. */
    static StoredCeiling readCeiling(final JournalDirectory directory, final Floor floor) {
        final StoredCeiling ceiling = StoredCeiling.read(directory);
        if (ceiling.isDamaged() && !floor.isGiven()) {
            throw new FloorMissingException(
                    directory.root(), "the gateway did not stop cleanly, and its token ceiling is damaged");
        }
        return ceiling;
    }

    private static Journal startGeneration(
            final DirectoryStartSteps steps, final FenceLedger table, final StoredCeiling ceiling, final Floor floor) {
        try {
            StartOrder.begin(steps.start.plan(), table, steps);
            ceiling.remove(steps.directory);
            JournalIdentity.onStarted(steps.directory, floor);
            steps.start.saveTails(steps.directory, steps.config.freeFloorBytes());
            steps.lock.releaseStartupLock();
            return steps.journal;
        } catch (final Throwable e) {
            CloseHelper.quietCloseAll(steps.segments, steps.fenceLog);
            throw e;
        }
    }

    /** Performs the start-up steps on the journal's directory. */
    private static final class DirectoryStartSteps implements StartSteps {
        private final JournalDirectory directory;
        private final JournalConfig config;
        private final WriterLock lock;
        private final WriterOrigin origin;
        private final JournalStart start;
        private int firstSegment = 1;
        private FenceLog fenceLog;
        private Segments segments;
        private Journal journal;

        private DirectoryStartSteps(
                final JournalDirectory directory,
                final JournalConfig config,
                final WriterLock lock,
                final WriterOrigin origin,
                final JournalStart start) {
            this.directory = directory;
            this.config = config;
            this.lock = lock;
            this.origin = origin;
            this.start = start;
        }

        @Override
        public void syncRecovered(final long generation) {
            final Checkpoint end = start.plan().end();
            JournalStart.syncRecovered(directory, start.journalId(), end, end.syncedPosition());
            // On a full disk, the remaining steps have only the space that this releases.
            start.trim(directory);
        }

        @Override
        public void replaceFenceLog(final Checkpoint checkpoint, final FenceLedger table) {
            fenceLog = FenceLog.begin(directory, start.journalId(), checkpoint, table, config.fenceLogReserveLength());
            // A copy is marked original only once the floor is on disk, so that an interrupted start requires it again.
            origin.renew();
        }

        @Override
        public void makeGeneration(final long generation, final long position, final int crc) {
            segments = new Segments(
                    new SegmentMaker(directory, start.journalId(), generation),
                    storeOf(directory),
                    (int) config.segmentLength(),
                    config.freeFloorBytes(),
                    config.isSynced(),
                    position,
                    firstSegment);
            journal = new Journal(directory, lock, origin, segments, fenceLog, start, generation);
            journal.appender.timestampNs(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        }

        @Override
        public void appendGenerationStarted(final long floor) {
            journal.appender.appendGenerationStarted(journal.journalId, floor);
        }

        @Override
        public void appendFence(final FenceState fence) {
            segments.makeRoomForFence(JournalLimits.FENCE_LENGTH_MAX);
            final DirectBuffer name = fence.name();
            journal.appender.appendFenceRaised(
                    fence.handle(), fence.token(), fence.clientId(), fence.seal(), name, 0, name.capacity());
        }

        @Override
        public void appendReclaim(final int handle, final long token) {
            segments.makeRoomForFence(JournalLimits.FENCE_LENGTH_MAX);
            journal.appender.appendFenceReclaimed(handle, token);
        }

        @Override
        public void syncGeneration() {
            JournalStart.sync(directory, journal.generation());
            journal.sync();
        }

        private static FileStore storeOf(final JournalDirectory directory) {
            try {
                return Files.getFileStore(directory.root());
            } catch (final IOException e) {
                throw new UncheckedIOException("cannot determine the free space: directory=" + directory.root(), e);
            }
        }
    }

    /** {@return the appender, for the event loop thread only} */
    public JournalAppender appender() {
        return appender;
    }

    /** {@return the resources whose next write a reader waits for} */
    public FollowedHandles followed() {
        return appender.followed();
    }

    /** {@return the reader of the current segment, for the event loop thread only} */
    public RecordReader reader() {
        return reader;
    }

    /**
     * Opens a reader for the records of any segment.
     *
     * @return a new reader for one thread; the caller must close it
     */
    public StoredRecords openStored() {
        return new StoredRecords(directory, journalId);
    }

    /** {@return the fence log, which the event loop appends to and a sync agent syncs} */
    public FenceLog fenceLog() {
        return fenceLog;
    }

    /**
     * Creates the file for a token ceiling, which a clean stop removes. Call it at most once, before any agent starts.
     *
     * @param sharedMemory a directory on a tmpfs, for the file that shows the next start whether fences were lost
     * @return the file, which belongs to this journal
     * @throws IOException if there is no space, or that directory is not on a tmpfs
     */
    public CeilingFile createCeiling(final Path sharedMemory) throws IOException {
        ceiling = CeilingFile.create(directory, journalId, sharedMemory);
        origin.onCeilingCreated();
        return ceiling;
    }

    /** {@return the journal's random identifier} */
    public long journalId() {
        return journalId;
    }

    /**
     * Returns the identity that the gateway presents to clients. It changes when a backup is restored, because clients
     * may have seen records that the backup lacks.
     *
     * @return the {@link #journalId()}, or a random number after a restore
     */
    public long identity() {
        return origin.identity(journalId);
    }

    /**
     * Returns the wall-clock time at which the journal was last in use before this start, accurate to a minute.
     *
     * @return milliseconds since the Unix epoch; the time of this start for a new journal
     */
    public long lastUsedMs() {
        return origin.lastUsedMs();
    }

    /** {@return the generation being written, from 1} */
    public long generation() {
        return appender.generation();
    }

    /** {@return the result of recovery at start-up} */
    public RecoveryPlan recovered() {
        return recovered;
    }

    /** {@return the position of the last record, from 1} */
    public long position() {
        return segments.appendedPosition();
    }

    /** {@return the number of the current segment, from 1 in each generation} */
    public int segment() {
        return segments.current().number();
    }

    /**
     * Estimates how much recovery would have to read after a checkpoint.
     *
     * @param checkpoint one written during this generation or at its start
     * @return the length in bytes
     */
    public long lengthAfter(final Checkpoint checkpoint) {
        return segments.lengthAfter(
                checkpoint.generation() == generation() ? checkpoint.locator() : SegmentLocator.of(1, 0));
    }

    /** {@return the bytes still available for writes in the allocated segments} */
    public long reserveLength() {
        return segments.reserveLength();
    }

    /** {@return whether the event loop will soon need a next segment that is not allocated yet} */
    public boolean isSegmentUrgent() {
        return segments.isNextUrgent();
    }

    /** {@return whether a full segment is waiting for {@link #seal()}} */
    public boolean isSealDue() {
        return segments.isSealDue();
    }

    /** {@return whether writes will soon stall because too many segments are waiting for {@link #seal()}} */
    public boolean isSealUrgent() {
        return segments.isSealUrgent();
    }

    /** {@return whether the disk is full, so that writes are refused once the allocated space is used} */
    public boolean isDiskFull() {
        return segments.isFull();
    }

    /** {@return the bytes of the disk reserve that snapshot chunks may still use on a full disk} */
    public long snapshotReserveLength() {
        return segments.snapshotReserveLength();
    }

    /**
     * Checks whether snapshot chunks fit in the allocated part of the disk reserve. The appender's thread only.
     *
     * @param count of the records in the batch
     * @param payloadLength of all of them together
     * @return false if {@link #requestRoomForChunks} is needed
     */
    public boolean hasRoomForChunks(final int count, final int payloadLength) {
        return segments.hasRoomForChunks(Segment.batchLength(count, payloadLength));
    }

    /** {@return whether {@link #tend} will allocate more of the disk reserve for snapshot chunks} */
    public boolean requestRoomForChunks() {
        return segments.requestRoomForChunks();
    }

    /** {@return whether a trim or a deletion fits; they leave some space to opens. The appender's thread only} */
    public boolean hasRoomForTrim() {
        return appender().hasRoom(0) || segments.hasHalfOfFenceReserve();
    }

    /** {@return the time that recovery took to read and verify the journal, in nanoseconds} */
    public long recoveryNs() {
        return recoveryNs;
    }

    /** {@return the highest position known to be on disk, or 0} */
    public long syncedPosition() {
        return segments.syncedPosition();
    }

    /**
     * Syncs all records appended so far, with {@code fdatasync}. A failed sync must not be retried.
     *
     * @return the synced position
     * @throws UncheckedIOException if the sync failed; the process must stop
     */
    public long sync() {
        final long before = segments.syncedPosition();
        final long position = segments.sync();
        if (position > before) {
            fenceLog.positionSynced(position);
        }
        return position;
    }

    /**
     * Does one step of housekeeping: checks the writer lock, preallocates segments and fence log files, and renews the
     * origin file that exposes older copies of this journal. Segment agent only.
     *
     * @param nowNs monotonic time in nanoseconds
     * @return the work count
     * @throws IllegalStateException if the lock file was removed or replaced; the process must stop
     */
    public int tend(final long nowNs) {
        lock.checkPeriodically(nowNs);
        return segments.tend(nowNs) + fenceLog.keepReserve(nowNs) + origin.renewPeriodically(nowNs, position());
    }

    /**
     * Seals the oldest full segment: syncs it, releases its unused space and closes it. This can be slow, so it has its
     * own thread. Sealing agent only.
     *
     * @return the work count
     * @throws UncheckedIOException if the sync failed; the process must stop
     */
    public int seal() {
        final int sealed = segments.seal();
        if (sealed > 0) {
            fenceLog.positionSynced(segments.syncedPosition());
        }
        return sealed;
    }

    /** Syncs everything and releases the writer lock. Call it after all agents have stopped. */
    @Override
    public void close() {
        // Closing the segments reserves space for the next start, which may be all that is free. Steps that need space
        // therefore come first. The origin file says whether there is a ceiling, so it follows the removal.
        CloseHelper.closeAll(this::sync, this::removeCeiling, ceiling, this::renewOrigin, segments, fenceLog, lock);
    }

    private void removeCeiling() {
        if (ceiling != null) {
            fenceLog.sync();
            lock.check();
            StoredCeiling.read(directory).remove(directory);
        }
    }

    /** Checks the lock first: if the directory was replaced by a copy, that copy must not be marked original. */
    private void renewOrigin() {
        lock.check();
        origin.renew();
    }
}
