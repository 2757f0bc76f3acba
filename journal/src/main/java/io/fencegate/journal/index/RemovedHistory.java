package io.fencegate.journal.index;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.HistorySummary;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.index.segment.IndexPendingException;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.sender.EarlierOpens;
import io.fencegate.journal.sender.SenderTable;
import org.agrona.CloseHelper;

/**
 * What retention has left of the records up to the start of history: the kept files, and each resource's state at that
 * point. Damage to either affects only the lookups that need it.
 */
final class RemovedHistory implements EarlierOpens.Removed, AutoCloseable {
    private final StoredLedger atStart = new StoredLedger();
    private final FenceState resource = new FenceState();
    private final JournalDirectory directory;
    private final KeptRecords kept;
    private JournalCorruptException keptDamage;
    private long positionStart;

    /** Null until its first use. */
    private HistorySummary summary;

    /** Null until its first use. */
    private SenderTable senders;

    RemovedHistory(final JournalDirectory directory, final long journalId) {
        this.directory = directory;
        kept = new KeptRecords(directory, journalId);
    }

    /**
     * Adopts retention's latest changes, and returns whether there are any.
     *
     * @param protects whether a resource was marked as kept since the last call
     */
    boolean refresh(final boolean protects) {
        final long before = positionStart;
        boolean isChanged = false;
        try {
            isChanged = protects ? kept.protect() : kept.refresh();
            keptDamage = null;
            positionStart = kept.positionStart();
        } catch (final JournalCorruptException damaged) {
            isChanged = keptDamage == null;
            keptDamage = damaged;
            positionStart = directory.trimmed().stream().reduce(0L, Math::max);
        }
        if (positionStart != before) {
            atStart.close();
            summary = null;
            CloseHelper.close(senders);
            senders = null;
        }
        return isChanged || positionStart != before;
    }

    @Override
    public long positionStart() {
        return positionStart;
    }

    KeptRecords kept() {
        if (keptDamage != null) {
            throw keptDamage;
        }
        return kept;
    }

    /** Returns the summary for this start of history, or for a later one. */
    HistorySummary summary() {
        if (summary == null) {
            summary = HistorySummary.read(directory);
        }
        return summary;
    }

    /** Returns the resources as they were at the start of history. They are loaded on first use. */
    StoredLedger atStart() {
        if (!atStart.isStarted()) {
            atStart.start(TrimmedHistory.open(directory));
            final long position = atStart.checkpoint().position();
            if (position != positionStart) {
                atStart.close();
                throw startsElsewhere(position);
            }
        }
        if (!atStart.loadSome()) {
            throw IndexPendingException.INSTANCE;
        }
        return atStart;
    }

    @Override
    public SenderTable senders() {
        if (senders == null) {
            senders = SenderTable.read(directory);
        }
        if (senders.position() != positionStart) {
            throw startsElsewhere(senders.position());
        }
        return senders;
    }

    @Override
    public String nameAtStart(final int handle) {
        final FenceLedger ledger = atStart().ledger();
        return handle < ledger.size() && !ledger.read(handle, resource).isVacant() ? resource.nameText() : "";
    }

    /** The caller refreshes before it believes this. */
    private JournalCorruptException startsElsewhere(final long position) {
        return new JournalCorruptException(
                directory.root().toString(), positionStart, "history starts elsewhere: position=" + position);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(kept, atStart, senders);
        senders = null;
    }
}
