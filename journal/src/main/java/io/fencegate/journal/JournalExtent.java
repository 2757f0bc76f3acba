package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalRecovery;
import io.fencegate.journal.recovery.RecoveryPlan;
import java.nio.file.Path;
import java.security.SecureRandom;

/**
 * Internal: how far a stopped journal has got.
 *
 * @param position of its last record
 * @param fenceHighest the highest token that has been a fence, or 0
 */
public record JournalExtent(long position, long fenceHighest) {
    /**
     * Recovers a journal in memory, which takes as long as a start and changes no file.
     *
     * @param journal its directory
     * @return the extent
     * @throws io.fencegate.journal.recovery.JournalCorruptException if the journal is damaged
     */
    public static JournalExtent of(final Path journal) {
        final JournalDirectory directory = new JournalDirectory(journal);
        try (FenceLedger table = new FenceLedger(new SecureRandom().nextLong());
                FenceLogFiles files = FenceLogFiles.open(directory);
                QueueRecordSource records = new QueueRecordSource(directory, files.journalId(), false)) {
            final RecoveryPlan plan =
                    JournalRecovery.recover(files, records, files.journalId(), files.syncedPosition(), table);
            final FenceState resource = new FenceState();
            long highest = 0;
            for (int handle = 0; handle < table.size(); handle++) {
                table.read(handle, resource);
                highest = Math.max(highest, Math.max(resource.token(), resource.reclaimedToken()));
            }
            return new JournalExtent(plan.position(), highest);
        }
    }
}
