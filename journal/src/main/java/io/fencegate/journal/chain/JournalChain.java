package io.fencegate.journal.chain;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.queue.SegmentSearch;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordChain;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends a journal's stored hash chain. It reads the journal's files as another process would. A record that it has
 * hashed is not hashed again, so later checkpoints still commit to the original of a record that was rewritten.
 *
 * <p>Not thread-safe, and a journal has one at a time. Does not allocate per record.
 */
public final class JournalChain {
    /** The most positions in a row, and so the longest range that an audit names for one changed record. */
    private static final int ROW_SPAN = 1024;

    /** Fewer rows of removed records are not worth a rewrite of the file. */
    private static final int PRUNED_ROWS_MIN = 256;

    private static final Logger LOGGER = LoggerFactory.getLogger(JournalChain.class);

    private final NodeHasher hasher = new NodeHasher();
    private final RecordView record = new RecordView();
    private final JournalDirectory directory;
    private final long journalId;
    private final Path file;

    /** The range of the rows that were read so far, or null if the next call must compare the file with the journal. */
    private Frontier stored;

    /** The point after the last record that was hashed. */
    private Checkpoint end;

    /** Creates the chain without opening any file. */
    public JournalChain(final Path journal, final long journalId) {
        directory = new JournalDirectory(journal);
        this.journalId = journalId;
        file = new ChainFiles(journal).nodes();
    }

    /**
     * Hashes further records, and stores their nodes. If retention has overtaken the chain, it continues from the start
     * of history. After a failure it can be called again.
     *
     * @param positionLast the last record to hash; it must be synced, and not precede that of an earlier call
     * @param isIncluded ends the call before the first record that it rejects
     * @return the checkpoint of all that is hashed, unless that is nothing
     * @throws JournalCorruptException if a record, or a node of the removed records, is damaged
     */
    public Optional<ChainCheckpoint> extend(final long positionLast, final Predicate<RecordView> isIncluded)
            throws IOException {
        try (RemovedNodes removed = RemovedNodes.open(directory)) {
            if (stored == null || stored.first() != removed.chainFirst() || stored.last() < removed.last()) {
                load(removed, positionLast);
            }
            append(positionLast, isIncluded);
            readRows();
            prune(removed.last());
            return stored.size() == 0 ? Optional.empty() : Optional.of(stored.checkpoint(journalId));
        } catch (final IOException | RuntimeException e) {
            stored = null;
            throw e;
        }
    }

    private void load(final RemovedNodes removed, final long positionLast) throws IOException {
        stored = new Frontier(removed.chainFirst());
        if (tryReadRows() && stored.last() > removed.last() && findEnd(removed.historyStart(), positionLast)) {
            return;
        }
        if (removed.count() == 0) {
            Files.deleteIfExists(file);
        } else {
            NodeWriter.rewrite(removed.file(), _ -> false, file);
        }
        stored.restart(removed.chainFirst());
        readRows();
        end = removed.historyStart();
    }

    private boolean tryReadRows() throws IOException {
        try {
            readRows();
            return true;
        } catch (final JournalCorruptException damaged) {
            warnOfRebuild("its file is damaged, or starts at another position");
            return false;
        }
    }

    /** Adds the file's new rows to the range. */
    private void readRows() throws IOException {
        try (NodeFile rows = NodeFile.open(file, Long.MAX_VALUE)) {
            final long next = stored.size() == 0 ? 0 : rows.rowOf(stored.last()) + 1;
            for (long row = next; row < rows.count(); row++) {
                stored.add(rows.readAfter(stored, row));
            }
        }
    }

    /** Returns false if the journal was truncated: it lacks the record of the last row, or has another one there. */
    private boolean findEnd(final Checkpoint historyStart, final long positionLast) throws IOException {
        if (stored.last() <= positionLast) {
            final Checkpoint start = new SegmentSearch(directory, journalId, historyStart).before(stored.last());
            try (QueueRecordSource source = new QueueRecordSource(directory, journalId, false);
                    NodeFile rows = NodeFile.open(file, Long.MAX_VALUE)) {
                final RecordChain records = new RecordChain(source, journalId, start, stored.last());
                while (records.next(record) && record.position() < stored.last()) {
                    // Only the last record is compared.
                    continue;
                }
                end = Checkpoint.behind(record);
                if (hasher.leafOf(record).isSame(rows.read(rows.count() - 1))) {
                    return true;
                }
            }
        }
        warnOfRebuild("the journal no longer has the record at position=" + stored.last());
        return false;
    }

    private void warnOfRebuild(final String reason) {
        LOGGER.warn("computing the hash chain again: directory={} reason: {}", directory.root(), reason);
    }

    private void append(final long positionLast, final Predicate<RecordView> isIncluded) throws IOException {
        try (QueueRecordSource source = new QueueRecordSource(directory, journalId, false);
                NodeFile rows = NodeFile.open(file, Long.MAX_VALUE);
                NodeWriter writer = new NodeWriter(file, rows.count(), stored.last() + 1)) {
            if (rows.last() != (stored.size() == 0 ? 0 : stored.last())) {
                throw new IOException("the file of the hash chain was changed: file=" + file);
            }
            final RecordChain records = new RecordChain(source, journalId, end, positionLast);
            // The last record gets a row of its own, which the next start compares with the journal.
            final Node newest = new Node();
            long generation = 0;
            long locator = 0;
            int crc = 0;
            while (Math.max(end.position(), newest.last) < positionLast
                    && records.next(record)
                    && isIncluded.test(record)) {
                if (newest.last > 0) {
                    writer.add(newest);
                }
                if (newest.last % ROW_SPAN == 0) {
                    writer.cut();
                }
                newest.set(hasher.leafOf(record));
                generation = record.generation();
                locator = record.locator();
                crc = record.crc();
            }
            if (newest.last > 0) {
                writer.addAlone(newest);
                end = new Checkpoint(generation, generation, newest.last, locator, crc, 0, 0, 0, 0);
            }
            writer.sync();
        }
    }

    /** Merges the rows of removed records, once they are half of the file. */
    private void prune(final long positionRemoved) throws IOException {
        try (NodeFile rows = NodeFile.open(file, Long.MAX_VALUE)) {
            final long rowKept = rows.rowOf(positionRemoved);
            if (rowKept > Math.max(PRUNED_ROWS_MIN, rows.count() / 2)) {
                NodeWriter.rewrite(rows, row -> row >= rowKept, file);
            }
        }
    }
}
