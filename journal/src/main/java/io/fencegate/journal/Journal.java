package io.fencegate.journal;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.disk.FileSystemKind;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLog;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecoveryHandler;
import io.fencegate.journal.recovery.RecoveryPlan;
import io.fencegate.journal.recovery.StartOrder;
import io.fencegate.journal.recovery.StartSteps;
import io.fencegate.journal.segment.SegmentMaker;
import io.fencegate.journal.segment.Segments;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Internal: the gateway's exclusive write access to a journal. To read a journal, use {@link Replay}.
 *
 * <p>{@link #appender()}, {@link #reader()} and appends to {@link #fenceLog()} belong to the event loop thread,
 * {@link #tend} to the segment agent, {@link #seal()} to the sealing agent, and {@link #sync()} and fence log syncs to
 * the sync agent. Any thread may call the getters.
 */
public final class Journal implements AutoCloseable {
    private final JournalDirectory directory;
    private final WriterLock lock;
    private final WriterOrigin origin;
    private final JournalParts parts;
    private final long journalId;
    private final RecoveryPlan recovered;
    private final long recoveryNs;
    private final JournalAppender appender;
    private final RecordReader reader;

    private Journal(
            final JournalDirectory directory,
            final WriterLock lock,
            final WriterOrigin origin,
            final JournalParts parts,
            final JournalStart start,
            final long generation) {
        this.directory = directory;
        this.lock = lock;
        this.origin = origin;
        this.parts = parts;
        journalId = start.journalId();
        recovered = start.plan();
        recoveryNs = start.elapsedNs();
        appender = new JournalAppender(
                parts, generation, recovered.position(), recovered.end().crc());
        reader = new RecordReader(generation, parts.segments());
    }

    /**
     * Opens a journal whose directory has forgotten nothing, or begins one.
     *
     * @param config of the journal
     * @param handler is told fences and writes in the order in which they happened
     * @return the journal, ready for appends
     * @see #open(JournalConfig, Floor, RecoveryHandler)
     */
    public static Journal open(final JournalConfig config, final RecoveryHandler handler) {
        return open(config, Floor.NONE, handler);
    }

    /**
     * Takes the writer's lock, recovers what is there, and starts a new generation.
     *
     * @param config of the journal
     * @param floor that an operator tells; it never falls, and holds from this start on
     * @param handler is told fences and writes in the order in which they happened
     * @return the journal, ready for appends
     * @throws FloorMissingException if there is no journal, or a copy, and no floor is told
     * @throws JournalInUseException if another gateway is its writer
     * @throws io.fencegate.journal.recovery.JournalCorruptException if what must be there is damaged or missing
     * @throws io.fencegate.journal.recovery.JournalForeignException if the directory is something else, or newer
     * @throws UncheckedIOException if the directory cannot be written
     */
    public static Journal open(final JournalConfig config, final Floor floor, final RecoveryHandler handler) {
        return open(config, floor, handler, false);
    }

    /** Opens a journal; with {@code isRestoring}, one that no gateway may open yet. */
    static Journal open(
            final JournalConfig config, final Floor floor, final RecoveryHandler handler, final boolean isRestoring) {
        BackupGuard.requireOutside(config.directory());
        final JournalDirectory directory = new JournalDirectory(config.directory());
        FileSystemKind.below(directory.root()).check(directory.root());
        if (!directory.holdsJournal() && !floor.isTold()) {
            throw new FloorMissingException(directory.root(), "there is no journal");
        }
        try {
            directory.make();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot create the journal directory: directory=" + directory.root(), e);
        }
        final WriterLock lock = WriterLock.take(directory);
        try (FenceLedger ledger = new FenceLedger(new SecureRandom().nextLong())) {
            if (!isRestoring) {
                JournalRole.requireSingle(directory.root());
            }
            final WriterOrigin origin = WriterOrigin.of(directory);
            final boolean isNew = !directory.holdsJournal();
            if (isNew) {
                // Before there is one: else a start that breaks off would leave what looks like a copy.
                origin.renew();
            } else if (!origin.isOriginal() && !floor.isTold()) {
                throw new FloorMissingException(
                        directory.root(), "this journal is a copy, and the original may have newer fences");
            }
            final JournalStart start = JournalStart.recover(directory, ledger, handler);
            if (!isNew && (floor.token() > start.plan().floor() || floor.token() > 0 && !origin.isOriginal())) {
                // An operator knows of fences that it has forgotten. The floor may be there of a start that broke off.
                origin.onBackup();
            }
            return startGeneration(new Starting(directory, config, lock, origin, start.raisedTo(floor)), ledger);
        } catch (final Throwable e) {
            CloseHelper.quietClose(lock);
            throw e;
        }
    }

    /**
     * Takes the writer's lock, recovers a replica's journal, and continues its last generation in a new segment. No
     * record is added, so positions stay the same on all members. An unsynced tail is removed: the log has it.
     *
     * @param config of the journal
     * @param handler receives the recovered resources
     * @return the journal, ready for {@link JournalAppender#appendReplicated}
     * @throws JournalInUseException if another gateway is its writer
     * @throws io.fencegate.journal.recovery.JournalCorruptException if it is damaged, or there is none
     * @throws io.fencegate.journal.recovery.JournalForeignException if the directory is something else, or newer
     * @throws UncheckedIOException if the directory cannot be written
     */
    public static Journal resume(final JournalConfig config, final RecoveryHandler handler) {
        final JournalDirectory directory = new JournalDirectory(config.directory());
        FileSystemKind.below(directory.root()).check(directory.root());
        final WriterLock lock = WriterLock.take(directory);
        Starting starting = null;
        try (FenceLedger ledger = new FenceLedger(new SecureRandom().nextLong())) {
            final JournalStart start = JournalStart.recover(directory, ledger, handler);
            start.removeTail(directory);
            starting = new Starting(directory, config, lock, WriterOrigin.of(directory), start);
            starting.firstSegment = SegmentLocator.segment(start.plan().end().locator()) + 1;
            StartOrder.resume(start.plan(), ledger, starting);
            lock.started();
            return starting.journal;
        } catch (final Throwable e) {
            if (starting != null) {
                CloseHelper.quietCloseAll(starting.segments, starting.fenceLog);
            }
            CloseHelper.quietClose(lock);
            throw e;
        }
    }

    private static Journal startGeneration(final Starting starting, final FenceLedger ledger) {
        try {
            StartOrder.begin(starting.start.plan(), ledger, starting);
            starting.start.keepAside(starting.directory, starting.config.freeFloorBytes());
            starting.lock.started();
            return starting.journal;
        } catch (final Throwable e) {
            CloseHelper.quietCloseAll(starting.segments, starting.fenceLog);
            throw e;
        }
    }

    /** Starts a generation in the journal's directory. */
    private static final class Starting implements StartSteps {
        private final JournalDirectory directory;
        private final JournalConfig config;
        private final WriterLock lock;
        private final WriterOrigin origin;
        private final JournalStart start;
        private int firstSegment = 1;
        private FenceLog fenceLog;
        private Segments segments;
        private Journal journal;

        private Starting(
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
            JournalStart.syncRead(directory, start.journalId(), end, end.syncedPosition());
            // On a full disk this is all the space that there is for what follows.
            start.trim(directory);
        }

        @Override
        public void replaceFenceLog(final Checkpoint checkpoint, final FenceLedger ledger) {
            fenceLog = FenceLog.begin(directory, start.journalId(), checkpoint, ledger, config.fenceLogReserveLength());
            // A copy not before the floor is on disk: a start that breaks off must ask for it again.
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
            journal = new Journal(directory, lock, origin, new JournalParts(segments, fenceLog), start, generation);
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

    /**
     * Appends records.
     *
     * @return for the line's thread only
     */
    public JournalAppender appender() {
        return appender;
    }

    /**
     * Reads records of the segment that is being written.
     *
     * @return for the line's thread only
     */
    public RecordReader reader() {
        return reader;
    }

    /**
     * Reads records of every segment, older ones too.
     *
     * @return a new one, for one thread, to be closed by it
     */
    public StoredRecords openStored() {
        return new StoredRecords(directory, journalId);
    }

    /**
     * Keeps the fences.
     *
     * @return append on the line's thread, sync on the sync agent's
     */
    public FenceLog fenceLog() {
        return parts.fenceLog();
    }

    /**
     * Random identity of this journal.
     *
     * @return the journalId
     */
    public long journalId() {
        return journalId;
    }

    /**
     * Who the gateway of this journal is to its clients: another one since a backup was put back, for they may have been told of
     * what came behind it.
     *
     * @return the journalId, until then
     */
    public long identity() {
        return origin.identity(journalId);
    }

    /**
     * When this journal was in use before, to the minute, as the wall clock said then.
     *
     * @return ms since 1970; now for a new one
     */
    public long lastUsedMs() {
        return origin.lastUsedMs();
    }

    /**
     * This run of the gateway as the journal's writer.
     *
     * @return from 1
     */
    public long generation() {
        return appender.generation();
    }

    /**
     * What was found at the start.
     *
     * @return as recovery told it
     */
    public RecoveryPlan recovered() {
        return recovered;
    }

    /**
     * Position of the last record.
     *
     * @return from 1; any thread
     */
    public long position() {
        return parts.segments().appendedPosition();
    }

    /**
     * Number of the segment that is being written.
     *
     * @return from 1 in each generation; any thread
     */
    public int segment() {
        return parts.segments().current().number();
    }

    /**
     * Estimates what a start would read after a checkpoint of this run, or of its start.
     *
     * @param checkpoint of this journal
     * @return in bytes; any thread
     */
    public long lengthAfter(final Checkpoint checkpoint) {
        return parts.segments()
                .lengthAfter(checkpoint.generation() == generation() ? checkpoint.locator() : SegmentLocator.of(1, 0));
    }

    /**
     * What writes may still take before they need another segment than those that are there.
     *
     * @return in bytes; any thread
     */
    public long reserveLength() {
        return parts.segments().reserveLength();
    }

    /**
     * Whether the line will soon wait for its next segment.
     *
     * @return true until that is prepared; any thread
     */
    public boolean isSegmentUrgent() {
        return parts.segments().isNextUrgent();
    }

    /**
     * Whether the line has left a segment that is not sealed.
     *
     * @return any thread
     */
    public boolean isSealDue() {
        return parts.segments().isSealDue();
    }

    /**
     * Whether the line will soon wait for segments to be sealed.
     *
     * @return any thread
     */
    public boolean isSealUrgent() {
        return parts.segments().isSealUrgent();
    }

    /**
     * Whether there is no space for the next segment: writes are refused when this one is used up.
     *
     * @return any thread
     */
    public boolean isDiskFull() {
        return parts.segments().isFull();
    }

    /**
     * How long it took to read and verify what was found.
     *
     * @return in nanoseconds
     */
    public long recoveryNs() {
        return recoveryNs;
    }

    /**
     * Highest position known to be on disk.
     *
     * @return from 0; any thread
     */
    public long syncedPosition() {
        return parts.segments().syncedPosition();
    }

    /**
     * Brings every record appended so far to disk: fdatasync. Sync agent's thread. A failed sync is final.
     *
     * @return the synced position
     * @throws UncheckedIOException if the sync failed: stop the process
     */
    public long sync() {
        final long before = parts.segments().syncedPosition();
        final long position = parts.segments().sync();
        if (position > before) {
            parts.fenceLog().positionSynced(position);
        }
        return position;
    }

    /**
     * Keeps segments and the fence log's reserve ahead of the line, and lets older copies of this journal be known as such: a
     * part of the work at each call. Segment agent's thread.
     *
     * @param nowNs of a clock that only rises, in nanoseconds
     * @return work done
     * @throws IllegalStateException if the lock file was removed or replaced: stop the process
     */
    public int tend(final long nowNs) {
        lock.tend(nowNs);
        return parts.segments().tend(nowNs) + parts.fenceLog().keepReserve(nowNs) + origin.tend(nowNs, position());
    }

    /**
     * Brings the oldest segment that the line has left to disk, and gives back the space that it did not use. That may take
     * long, and nobody waits for it. Sealing agent's thread.
     *
     * @return work done
     * @throws UncheckedIOException if the segment could not be synced: stop the process
     */
    public int seal() {
        final int sealed = parts.segments().seal();
        if (sealed > 0) {
            parts.fenceLog().positionSynced(parts.segments().syncedPosition());
        }
        return sealed;
    }

    /** Syncs everything and lets go of the writer's lock. After all agents have stopped. */
    @Override
    public void close() {
        // The segments keep space for the next start, on a full disk all that there is: what needs some comes before
        // them.
        CloseHelper.closeAll(this::sync, this::renewOrigin, parts.segments(), parts.fenceLog(), lock);
    }

    /** Another journal may have been put in the place of this one since the last look: that is not an original. */
    private void renewOrigin() {
        lock.check();
        origin.renew();
    }
}
