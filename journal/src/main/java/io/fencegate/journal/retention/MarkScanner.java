package io.fencegate.journal.retention;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordChain;
import io.fencegate.journal.recovery.RecordView;
import java.util.BitSet;

/**
 * Finds the resources that were marked as kept after a checkpoint. It reads unsynced records too, because a mark may be
 * acknowledged before it is synced.
 *
 * <p>Not thread-safe.
 */
final class MarkScanner {
    private final RecordView record = new RecordView();
    private final JournalDirectory directory;
    private final long journalId;
    private final long syncedPosition;
    private Checkpoint scanned;

    MarkScanner(
            final JournalDirectory directory,
            final long journalId,
            final Checkpoint checkpoint,
            final long syncedPosition) {
        this.directory = directory;
        this.journalId = journalId;
        this.syncedPosition = syncedPosition;
        scanned = checkpoint;
    }

    /**
     * Reads on through all records that were appended before the call.
     *
     * @return the handles of the trim records among them
     * @throws JournalCorruptException if damage hides synced records
     */
    BitSet scan() {
        // A gateway may append faster than this reads, so the scan ends after the segments that exist now.
        final long generationLast = directory.generationLast();
        final long segmentLast = SegmentLocator.key(
                generationLast, directory.segments(generationLast).stream().reduce(0, Math::max));
        final BitSet marked = new BitSet();
        try (QueueRecordSource records = new QueueRecordSource(directory, journalId, false)) {
            final RecordChain chain = new RecordChain(records, journalId, scanned, syncedPosition);
            boolean isLater = false;
            while (!isLater && chain.poll(record)) {
                if (record.kind() == RecordView.Kind.RESOURCE_TRIMMED && record.handle() >= 0) {
                    marked.set(record.handle());
                }
                isLater = record.isBatchEnd() && Removal.segmentOf(record.generation(), record.locator()) > segmentLast;
            }
            if (chain.position() < chain.syncedPosition()) {
                chain.judgeEnd();
            }
            if (chain.position() > scanned.position()) {
                final long generation = chain.generation();
                scanned = new Checkpoint(
                        generation, generation, chain.position(), chain.locator(), chain.crc(), 0, 0, 0, 0);
            }
        }
        return marked;
    }
}
