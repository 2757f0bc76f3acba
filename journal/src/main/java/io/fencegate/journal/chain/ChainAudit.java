package io.fencegate.journal.chain;

import io.fencegate.journal.chain.ChainReport.Differs;
import io.fencegate.journal.chain.ChainReport.OtherJournal;
import io.fencegate.journal.chain.ChainReport.Unverifiable;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.queue.SegmentSearch;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecordChain;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Computes a checkpoint from a journal's records, or verifies them against one. It trusts none of the journal's files.
 * It takes no lock and changes nothing, so the gateway may be running.
 *
 * <p>Its methods throw {@link JournalForeignException} if the directory is not a journal,
 * {@link JournalCorruptException} if a file that they need is damaged, and {@link UncheckedIOException} if it cannot be
 * read.
 */
public final class ChainAudit {
    private final JournalDirectory directory;
    private final FenceLogFiles fenceLog;
    private final RemovedNodes removed;
    private final KeptRecords kept;
    private final boolean isCopy;

    /** Work on the files as of one start of history. */
    @FunctionalInterface
    private interface Job<T> {
        T run(ChainAudit audit) throws IOException;
    }

    private ChainAudit(
            final JournalDirectory directory,
            final FenceLogFiles fenceLog,
            final RemovedNodes removed,
            final KeptRecords kept,
            final boolean isCopy) {
        this.directory = directory;
        this.fenceLog = fenceLog;
        this.removed = removed;
        this.kept = kept;
        this.isCopy = isCopy;
    }

    /**
     * Hashes the part of a range that the journal has. From position 1, that includes what retention has hashed.
     *
     * @param isCopy whether to tolerate an incomplete tail
     * @return nothing if the journal has no record in the range
     */
    public static Optional<ChainCheckpoint> hash(
            final Path journal, final long positionFirst, final long positionLast, final boolean isCopy) {
        return run(journal, isCopy, audit -> audit.hash(positionFirst, positionLast));
    }

    /**
     * Verifies the surviving records in a checkpoint's range.
     *
     * @param isCopy whether to tolerate an incomplete tail after the range
     */
    public static ChainReport verify(final Path journal, final ChainCheckpoint checkpoint, final boolean isCopy) {
        return run(journal, isCopy, audit -> audit.verify(checkpoint));
    }

    /** Starts again if retention has changed the files while they were opened, or has removed unread records. */
    private static <T> T run(final Path journal, final boolean isCopy, final Job<T> job) {
        final JournalDirectory directory = new JournalDirectory(journal);
        if (!directory.holdsJournal()) {
            throw new JournalForeignException(journal.toString(), "there is no journal");
        }
        final KeptDirectory keptDirectory = new KeptDirectory(directory);
        while (true) {
            try (FenceLogFiles fenceLog = FenceLogFiles.open(directory);
                    KeptRecords kept = new KeptRecords(directory, fenceLog.journalId())) {
                kept.refresh();
                try (RemovedNodes removed = RemovedNodes.open(directory)) {
                    if (kept.list().isCurrent(keptDirectory)) {
                        return job.run(new ChainAudit(directory, fenceLog, removed, kept, isCopy));
                    }
                } catch (final JournalCorruptException | UncheckedIOException e) {
                    if (kept.list().isCurrent(keptDirectory)) {
                        throw e;
                    }
                }
            } catch (final IOException e) {
                throw new UncheckedIOException("the hash chain cannot be read: directory=" + journal, e);
            }
        }
    }

    private Optional<ChainCheckpoint> hash(final long positionFirst, final long positionLast) {
        final long chainFirst = removed.chainFirst();
        final Frontier range =
                new Frontier(positionFirst <= chainFirst ? chainFirst : Math.max(positionFirst, removed.last() + 1));
        if (positionLast > removed.last()) {
            read(range, positionLast, _ -> {});
        }
        return range.size() == 0 ? Optional.empty() : Optional.of(range.checkpoint(fenceLog.journalId()));
    }

    private ChainReport verify(final ChainCheckpoint checkpoint) throws IOException {
        final long first = checkpoint.positionFirst();
        final long last = checkpoint.positionLast();
        if (checkpoint.journalId() != fenceLog.journalId()) {
            return new OtherJournal(fenceLog.journalId());
        }
        if (last < removed.last()) {
            return new Unverifiable("retention has removed the checkpoint's last record; use a later checkpoint, or a"
                    + " backup: positionFirst=" + (removed.last() + 1));
        }
        if (!canStartAt(first)) {
            return new Unverifiable("retention has removed records at the checkpoint's start, and this journal's chain"
                    + " starts at another position: chainFirst=" + removed.chainFirst());
        }
        final Frontier range = new Frontier(first);
        read(range, last, _ -> {});
        final ChainReport survivors = new SurvivorAudit(removed, first).run(directory, fenceLog, kept);
        final boolean isSame =
                range.last() == last && range.checkpoint(fenceLog.journalId()).equals(checkpoint);
        return isSame || survivors instanceof Differs ? survivors : locate(checkpoint);
    }

    private boolean canStartAt(final long position) {
        final NodeFile rows = removed.file();
        return position > removed.last()
                || removed.count() > 0 && rows.read(rows.rowOf(position)).first() == position;
    }

    private Differs locate(final ChainCheckpoint checkpoint) throws IOException {
        try (NodeFile rows = NodeFile.open(new ChainFiles(directory.root()).nodes(), Long.MAX_VALUE)) {
            final Frontier range = new Frontier(checkpoint.positionFirst());
            final DifferenceSearch search = new DifferenceSearch(rows, range, checkpoint);
            read(range, checkpoint.positionLast(), search::onAdded);
            return search.result();
        }
    }

    /** Fills an empty range with the removed nodes and then the records, up to a position or the journal's end. */
    private void read(final Frontier range, final long positionLast, final Consumer<Node> onAdded) {
        final Consumer<Node> add = node -> {
            range.add(node);
            onAdded.accept(node);
        };
        if (range.first() <= removed.last()) {
            final NodeFile rows = removed.file();
            for (long row = rows.rowOf(range.first()); row < rows.count(); row++) {
                add.accept(rows.readAfter(range, row));
            }
        }
        final long journalId = fenceLog.journalId();
        // After the synced position, power loss may have left a hole at which recovery will truncate.
        final Checkpoint start = new SegmentSearch(directory, journalId, removed.historyStart())
                .before(Math.min(range.last(), fenceLog.syncedPosition()) + 1);
        try (QueueRecordSource source = new QueueRecordSource(directory, journalId, true)) {
            final RecordChain records = new RecordChain(source, journalId, start, fenceLog.syncedPosition());
            final NodeHasher hasher = new NodeHasher();
            final RecordView record = new RecordView();
            while (range.last() < positionLast && records.poll(record)) {
                if (record.position() > range.last()) {
                    add.accept(hasher.leafOf(record));
                }
            }
            if (range.last() < positionLast && !isCopy) {
                records.judgeEnd();
            }
        }
    }
}
