package io.fencegate.journal.chain;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.kept.KeptScan;
import io.fencegate.journal.queue.SegmentReads;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;

/**
 * Compares the records that survive from before the start of history with their rows among the removed nodes. The
 * caller verifies those nodes.
 *
 * <p>Not thread-safe. Runs once.
 */
final class SurvivorAudit {
    private static final long NONE = Long.MAX_VALUE;

    private final NodeHasher hasher = new NodeHasher();
    private final RemovedNodes removed;
    private final long positionFirst;
    private long verified;
    private long outside;
    private long unverifiable;
    private long firstUnverifiable = NONE;
    private long firstChanged = NONE;

    /** Prepares to verify the records from a position on. If that is removed, the nodes must cover it. */
    SurvivorAudit(final RemovedNodes removed, final long positionFirst) {
        this.removed = removed;
        this.positionFirst = positionFirst;
    }

    /** Verifies the kept files, and the last records that pin their segment. The checkpoint must be unread. */
    ChainReport run(final JournalDirectory directory, final FenceLogFiles fenceLog, final KeptRecords kept) {
        final KeptOrder order = new KeptOrder();
        KeptScan.forEach(kept, (write, incarnation, offset) -> {
            if (!order.add(write, incarnation, offset)) {
                firstChanged = Math.min(firstChanged, write.position());
            }
            verify(write);
        });
        if (kept.list().positionCopied() < removed.last()) {
            verifyPinned(directory, fenceLog, kept.list().positionCopied());
        }
        if (firstChanged != NONE) {
            return new ChainReport.Differs(
                    firstChanged, firstChanged, "a kept record differs, or is out of order", false);
        }
        if (unverifiable > 0) {
            return new ChainReport.Unverifiable("kept records have no hash of their own; all others match: records="
                    + unverifiable + " positionFirst=" + firstUnverifiable);
        }
        return new ChainReport.Same(Math.max(positionFirst, removed.last() + 1), verified, outside);
    }

    private void verifyPinned(final JournalDirectory directory, final FenceLogFiles fenceLog, final long copied) {
        final FenceState resource = new FenceState();
        final RecordView record = new RecordView();
        try (SegmentReads segments = new SegmentReads(directory, fenceLog.journalId())) {
            while (fenceLog.nextResource(resource)) {
                final long position = resource.lastPosition();
                if (resource.hasRecord()
                        && position > copied
                        && position <= removed.last()
                        && segments.read(resource.lastGeneration(), resource.lastLocator(), record)) {
                    if (!record.isIntact() || record.position() != position) {
                        throw new JournalCorruptException(
                                directory.generation(resource.lastGeneration()).toString(),
                                position,
                                "the last record of a resource is damaged: name=" + resource.nameText());
                    }
                    verify(record);
                }
            }
        }
    }

    private void verify(final RecordView record) {
        final long position = record.position();
        if (position > removed.last()) {
            // Retention keeps no such record.
            firstChanged = Math.min(firstChanged, position);
        } else if (position < positionFirst) {
            outside++;
        } else {
            compare(hasher.leafOf(record), removed.file().read(removed.file().rowOf(position)));
        }
    }

    private void compare(final Node leaf, final Node row) {
        if (row.level > 0) {
            unverifiable++;
            firstUnverifiable = Math.min(firstUnverifiable, leaf.last);
        } else if (row.isSame(leaf)) {
            verified++;
        } else {
            firstChanged = Math.min(firstChanged, leaf.last);
        }
    }
}
