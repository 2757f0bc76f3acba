package io.fencegate.journal.retention;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;

/**
 * Internal: keeps a member from undoing a trim or a deletion on which its retention has acted. The replicated log may
 * not repeat it, and the member would then lack records of a kept resource. Stateless.
 */
public final class RewindCheck {
    private RewindCheck() {}

    /**
     * Checks a rewind.
     *
     * @param fenceLog the current checkpoint, still unread
     * @param table every resource's state after the rewind
     * @throws JournalCorruptException if records that would be untrimmed again may be gone
     */
    public static void requireKept(
            final JournalDirectory directory, final FenceLogFiles fenceLog, final FenceLedger table) {
        final FenceState atStart = new FenceState();
        final FenceState atCheckpoint = new FenceState();
        final FenceState after = new FenceState();
        final RecordView record = new RecordView();
        try (TrimmedHistory history = TrimmedHistory.open(directory);
                KeptRecords kept = new KeptRecords(directory, fenceLog.journalId())) {
            kept.refresh();
            while (history.nextResource(atStart) && fenceLog.nextResource(atCheckpoint)) {
                table.read(atStart.handle(), after);
                final boolean isUndone = after.isKept()
                        && after.hasRecord()
                        && (after.incarnation() != atCheckpoint.incarnation()
                                || after.offsetTrimmed() < atCheckpoint.offsetTrimmed());
                // Provisional offsets cannot be compared.
                final boolean needsKeptFiles = history.isNumbered()
                        ? after.incarnation() == atStart.incarnation() && after.offsetTrimmed() < atStart.offsetNext()
                        : atStart.hasRecord();
                if (isUndone
                        && needsKeptFiles
                        && !kept.read(after.handle(), after.incarnation(), after.offsetTrimmed(), record)) {
                    throw new JournalCorruptException(
                            directory.root().toString(),
                            after.lastPosition(),
                            "the journal cannot return to before a trim or deletion whose records retention has"
                                    + " removed: name=" + after.nameText());
                }
            }
        }
    }
}
