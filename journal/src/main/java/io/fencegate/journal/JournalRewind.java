package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLog;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.CheckpointOrder;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.retention.RewindCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;

/**
 * Internal: returns a replica's journal to its state at an earlier position, so that the replicated log can be applied
 * again. Unlike {@link JournalRepair}, it also drops the later fences, and the generation continues.
 */
public final class JournalRewind {
    private JournalRewind() {}

    /**
     * Removes all records after a position. Reads the whole journal. If it is interrupted, the journal is damaged.
     *
     * @param journal a directory that nothing else uses
     * @param position of the last record to keep, in the last generation and not inside an atomic batch
     * @throws JournalCorruptException if the journal is damaged, or its retained history lacks that position or
     *     records that were untrimmed at it
     */
    public static void to(final Path journal, final long position) {
        final JournalDirectory directory = new JournalDirectory(journal);
        try (FenceLogFiles fenceLog = FenceLogFiles.open(directory);
                TrimmedHistory history = TrimmedHistory.open(directory);
                QueueRecordSource records = new QueueRecordSource(directory, fenceLog.journalId(), false);
                FenceLedger table = new FenceLedger(new SecureRandom().nextLong())) {
            final long journalId = fenceLog.journalId();
            final Checkpoint end = CheckpointOrder.anew(
                    history, records, journalId, position, fenceLog.checkpoint().entryOffset(), table);
            if (end.position() != position || end.generation() != directory.generationLast()) {
                throw new JournalCorruptException(
                        journal.toString(), position, "the journal cannot return to this position");
            }
            RewindCheck.requireKept(directory, fenceLog, table);
            records.cutBehindLastRead(end.generation() + 1);
            JournalStart.sync(directory, end.generation());
            FenceLog.begin(directory, journalId, end, table, JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT)
                    .close();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot truncate the journal: directory=" + journal, e);
        }
    }
}
