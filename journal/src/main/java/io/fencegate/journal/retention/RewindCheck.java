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
 * Internal: keeps a member from undoing a record on which its retention has acted: a trim, a deletion, a write that
 * superseded a last record, or the assignment of offsets. The replicated log may not repeat it, and the member would
 * then lack records that must be kept. Stateless.
 */
public final class RewindCheck {
    private RewindCheck() {}

    /**
     * Checks a rewind.
     *
     * @param fenceLog the current checkpoint, still unread
     * @param table every resource's state after the rewind
     * @throws JournalCorruptException if records that would have to be kept again may be gone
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
            if (!table.isNumbered() && kept.list().positionCopied() > 0) {
                throw new JournalCorruptException(
                        directory.root().toString(),
                        kept.positionStart(),
                        "the journal cannot return to before the assignment of the offsets in its kept files");
            }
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
                final boolean isLastAgain = after.hasRecord()
                        && after.lastPosition() != atCheckpoint.lastPosition()
                        && after.lastPosition() <= kept.list().positionCopied();
                if (isUndone
                                && needsKeptFiles
                                && !kept.read(after.handle(), after.incarnation(), after.offsetTrimmed(), record)
                        || isLastAgain && kept.readLast(after.lastPosition(), record) < 0) {
                    throw new JournalCorruptException(
                            directory.root().toString(),
                            after.lastPosition(),
                            "the journal cannot return to before a write, trim or deletion that let retention remove"
                                    + " records: name=" + after.nameText());
                }
            }
        }
    }
}
