package io.fencegate.journal;

import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.StoredCeiling;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.kept.KeptChange;
import io.fencegate.journal.kept.KeptCopy;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.kept.SurvivorBuffer;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.queue.SegmentReads;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.JournalRecovery;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.recovery.RecoveryPlan;
import io.fencegate.journal.retention.RetentionLock;
import io.fencegate.journal.startup.WriterOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.function.ToIntFunction;
import org.agrona.CloseHelper;

/**
 * Internal: a stopped gateway's journal, locked so that it can be split by resource name. Its files stay unchanged
 * until {@link #retire}. The children have the role {@link JournalRole#SPLITTING}, which the caller replaces once the
 * parent is retired.
 *
 * <p>Not thread-safe.
 */
public final class JournalSplit implements AutoCloseable {
    /** The file in a retired journal that holds the new number of partitions. */
    private static final String INTO_FILE = "split-into";

    private final JournalDirectory directory;
    private final WriterLock lock;
    private RetentionLock retentionLock;

    /**
     * What the journal does not know about names and tokens.
     *
     * @param childOf returns the index of the child that has a name, or -1; every child must have some names
     * @param isIssuerMark tests whether a seal is an external issuer's mark
     */
    public record Rules(ToIntFunction<String> childOf, LongPredicate isIssuerMark) {}

    /**
     * A journal's last record.
     *
     * @param journalId of the journal
     * @param position of the record
     * @param fingerprint of the record; see {@link LogicalRecord}
     */
    public record End(long journalId, long position, int fingerprint) {}

    private JournalSplit(final JournalDirectory directory) {
        this.directory = directory;
        lock = WriterLock.acquire(directory);
    }

    /**
     * Locks a journal against gateways and retention.
     *
     * @param journal the journal directory
     * @return the locked journal, which the caller must close
     * @throws IOException if a lock file cannot be opened
     * @throws JournalInUseException if a gateway is running on it
     * @throws JournalForeignException if it is not a journal, or is a backup
     */
    public static JournalSplit lock(final Path journal) throws IOException {
        final JournalDirectory directory = new JournalDirectory(journal);
        if (!directory.holdsJournal()) {
            throw new JournalForeignException(journal.toString(), "there is no journal");
        }
        JournalRole.requireNoBackup(journal);
        final JournalSplit split = new JournalSplit(directory);
        try {
            split.retentionLock = RetentionLock.acquire(new KeptDirectory(directory));
            return split;
        } catch (final IOException | RuntimeException e) {
            split.close();
            throw e;
        }
    }

    /**
     * Finds out whether a journal was split.
     *
     * @param journal the journal directory
     * @return the number of partitions that it was split into, or 0
     * @throws UncheckedIOException if reading fails
     */
    public static int countSplitInto(final Path journal) {
        final Path file = journal.resolve(INTO_FILE);
        if (!JournalRole.of(journal).equals(JournalRole.RETIRED) || Files.notExists(file)) {
            return 0;
        }
        try {
            final String text = FileCopy.readStart(file, Long.SIZE).strip();
            return text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the file: file=" + file, e);
        }
    }

    /** {@return the journal directory} */
    public Path journal() {
        return directory.root();
    }

    /**
     * Finds the last record that a start would recover.
     *
     * @return that record
     * @throws JournalCorruptException if the journal is damaged
     */
    public End end() {
        try (Recovered recovered = new Recovered();
                SegmentReads reads = new SegmentReads(directory, recovered.journalId)) {
            final Checkpoint end = recovered.plan.end();
            final RecordView last = new RecordView();
            if (!reads.read(end.generation(), end.locator(), last) || !last.isIntact()) {
                throw new JournalCorruptException(journal().toString(), end.position(), "the last record is damaged");
            }
            return new End(
                    recovered.journalId,
                    end.position(),
                    new LogicalRecord().of(last).fingerprint());
        }
    }

    /**
     * Writes, syncs and verifies the children. After a failure the caller deletes them.
     *
     * @param targets the journals to create, in directories that do not exist
     * @param rules assigns the names
     * @param floor the operator's token floor; required if a single gateway's journal is a copy
     * @param progress receives a description of the current step
     * @throws IOException if a file cannot be written, for example on a full disk
     * @throws FloorMissingException if the journal may lack fences and no floor is given
     * @throws JournalCorruptException if the journal is damaged
     */
    public void write(
            final List<JournalConfig> targets, final Rules rules, final Floor floor, final Consumer<String> progress)
            throws IOException {
        final WriterOrigin origin = WriterOrigin.of(directory);
        final boolean isCopy = JournalRole.of(journal()).equals(JournalRole.SINGLE) && !origin.isOriginal();
        if (isCopy && !floor.isGiven()) {
            throw new FloorMissingException(
                    journal(), "this journal is a copy, and the original may have newer fences");
        }
        final StoredCeiling ceiling = Journal.readCeiling(directory, floor);
        final List<SplitChild> children = new ArrayList<>();
        try (Recovered recovered = new Recovered()) {
            for (final JournalConfig target : targets) {
                new JournalDirectory(target.directory()).make();
                JournalRole.SPLITTING.store(target.directory());
                children.add(new SplitChild(target, recovered.journalId));
            }
            final RecoveryPlan plan = recovered.plan;
            final long ceilingFloor =
                    ceiling.floor(directory, recovered.journalId, plan.end().entryOffset());
            distribute(recovered, children, rules, plan.raisedTo(Math.max(floor.token(), ceilingFloor)), progress);
            final boolean isRestored = floor.token() > plan.floor() || floor.token() > 0 && isCopy;
            for (final SplitChild child : children) {
                progress.accept("verifying " + child.directory().root());
                child.finish();
                origin.handOver(child.directory(), isRestored);
                JournalIdentity.handOver(directory, child.directory(), floor);
                FileCopy.syncDirectories(child.directory().root());
                JournalBackup.verify(child.directory().root(), child.position(), journal());
            }
        } finally {
            CloseHelper.closeAll(children);
        }
    }

    private void distribute(
            final Recovered recovered,
            final List<SplitChild> children,
            final Rules rules,
            final RecoveryPlan plan,
            final Consumer<String> progress)
            throws IOException {
        try (SplitHistory history = new SplitHistory(directory, recovered.journalId, children, rules.childOf());
                KeptRecords kept = new KeptRecords(directory, recovered.journalId)) {
            history.replay(
                    plan.end(),
                    position -> progress.accept(
                            "splitting " + journal() + ": position=" + position + " of " + plan.position()));
            history.appendGeneration(plan.generationNext(), plan.floor(), recovered.table);
            history.requireSameState(recovered.table);
            history.keepIssuer(rules.isIssuerMark());
            kept.refresh();
            try (TrimmedHistory start = TrimmedHistory.open(directory)) {
                kept.verify(start.isNumbered());
            }
            for (int i = 0; kept.positionStart() > 0 && i < children.size(); i++) {
                final int index = i;
                copyKept(kept, recovered, children.get(index), handle -> history.ownerOf(handle) == index);
            }
        }
    }

    /** Copies a child's records from before the start of history, also those that still pin a segment. */
    private void copyKept(
            final KeptRecords kept, final Recovered recovered, final SplitChild child, final IntPredicate isOwn)
            throws IOException {
        final FenceLedger table = recovered.table;
        final FenceState resource = new FenceState();
        final RecordCopy copy = new RecordCopy();
        final RecordView last = new RecordView();
        try (KeptChange change = new KeptChange(new KeptDirectory(child.directory()), recovered.journalId, step -> {});
                SurvivorBuffer buffer = new SurvivorBuffer(change);
                SegmentReads pinned = new SegmentReads(directory, recovered.journalId)) {
            KeptCopy.run(
                    kept,
                    (handle, incarnation) ->
                            isOwn.test(handle) && table.read(handle, resource).incarnation() == incarnation,
                    record -> translate(record, child, copy),
                    buffer);
            for (int handle = 0;
                    kept.list().positionCopied() < kept.positionStart() && handle < table.size();
                    handle++) {
                final long position = table.read(handle, resource).lastPosition();
                final boolean isPinned = position > kept.list().positionCopied() && position <= kept.positionStart();
                if (isPinned
                        && isOwn.test(handle)
                        && resource.hasRecord()
                        && pinned.read(resource.lastGeneration(), resource.lastLocator(), last)) {
                    final String defect = StoredRecords.defectOf(last, position, resource.lastLocator());
                    if (defect != null) {
                        throw new JournalCorruptException(journal().toString(), position, defect);
                    }
                    buffer.add(translate(last, child, copy), resource.incarnation(), resource.offsetNext() - 1);
                }
            }
            buffer.flush();
            if (!change.commit(kept.positionStart(), () -> true)) {
                throw new IOException("cannot commit the kept files: directory="
                        + child.directory().root());
            }
        }
    }

    private static RecordView translate(final RecordView record, final SplitChild child, final RecordCopy copy) {
        copy.of(record, child.handleOf(record.handle())).chain(0, 0);
        return copy.view(record.generation(), 0);
    }

    /**
     * Ensures that no gateway serves from this journal again. Can be repeated.
     *
     * @param count the new number of partitions
     * @throws IOException if a file cannot be written
     */
    public void retire(final int count) throws IOException {
        SyncedFile.replace(journal().resolve(INTO_FILE), count + "\n");
        JournalRole.RETIRED.store(journal());
        StoredCeiling.read(directory).removeWitness(directory);
        // A release without roles takes the journal for a copy.
        Files.deleteIfExists(directory.writerOrigin());
        SyncedFile.sync(journal());
    }

    /** Releases the locks. */
    @Override
    public void close() {
        CloseHelper.closeAll(retentionLock, lock);
    }

    /** The result of a recovery in memory. */
    private final class Recovered implements AutoCloseable {
        private final FenceLedger table = new FenceLedger(new SecureRandom().nextLong());
        private final long journalId;
        private final RecoveryPlan plan;

        Recovered() {
            try (FenceLogFiles files = FenceLogFiles.open(directory);
                    QueueRecordSource records = new QueueRecordSource(directory, files.journalId(), false)) {
                journalId = files.journalId();
                plan = JournalRecovery.recover(files, records, journalId, files.syncedPosition(), table);
            } catch (final RuntimeException e) {
                table.close();
                throw e;
            }
        }

        @Override
        public void close() {
            table.close();
        }
    }
}
