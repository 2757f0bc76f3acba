package io.fencegate.benchmarks.recovery;

import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalRecovery;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.recovery.RecoveryPlan;
import io.fencegate.storage.recovery.FenceRecovery;

/** The product's two ways to read a journal. Neither changes it, so each block reads the same files. */
final class ProductReplay {
    private static final long SEED = 42;

    private final FilledJournal journal;
    private int lastCrc;

    ProductReplay(final FilledJournal journal) {
        this.journal = journal;
    }

    /**
     * What the start of a gateway does before it begins a generation: reads fence log and journal, verifies every
     * checksum, link, position, token and sequence, and rebuilds the fence table, which must hold every write.
     */
    Replay recover() {
        final JournalDirectory directory = new JournalDirectory(journal.directory());
        final long startNs = System.nanoTime();
        try (FenceLogFiles fenceLog = FenceLogFiles.open(directory);
                QueueRecordSource source = new QueueRecordSource(directory, fenceLog.journalId(), false);
                FenceLedger ledger = new FenceLedger(SEED);
                OffHeapFenceTable fences = new OffHeapFenceTable(
                        journal.resources(), (long) journal.resources() * ResourceName.LENGTH_MAX, 1 << 16, SEED)) {
            final RecoveryPlan plan =
                    JournalRecovery.recover(fenceLog, source, fenceLog.journalId(), fenceLog.syncedPosition(), ledger);
            final FenceRecovery recovery =
                    new FenceRecovery(fences, directory.root().toString(), false, () -> {});
            final FenceState resource = new FenceState();
            for (int handle = 0; handle < ledger.size(); handle++) {
                recovery.onResource(ledger.read(handle, resource));
            }
            final long elapsedNs = System.nanoTime() - startNs;
            for (int handle = 0; handle < journal.resources(); handle++) {
                if (fences.sequenceLast(handle) != journal.writesPerResource()) {
                    throw new WrongResponseException("recovery handle=" + handle + " sequenceLast="
                            + fences.sequenceLast(handle) + " written=" + journal.writesPerResource());
                }
            }
            return new Replay(plan.position(), plan.end().crc(), elapsedNs);
        }
    }

    /** What an audit does: reads the records in order, and verifies every checksum, link and position. */
    Replay read() {
        lastCrc = 0;
        final long startNs = System.nanoTime();
        try (JournalReader reader = JournalReader.open(journal.directory())) {
            long records = 0;
            int polled;
            do {
                polled = reader.poll(this::onRecord, 1024);
                records += polled;
            } while (polled > 0);
            return new Replay(records, lastCrc, System.nanoTime() - startNs);
        }
    }

    private void onRecord(final RecordView record) {
        lastCrc = record.crc();
    }
}
