package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.queue.SegmentReads;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.util.HashMap;
import java.util.Map;
import org.agrona.checksum.Crc32c;

/**
 * Verifies the last accepted records that precede the start of history. Retention must have kept them, and they must
 * match their resources' state.
 *
 * <p>Not thread-safe.
 */
final class LastRecordVerifier {
    private final JournalDirectory directory;
    private final long journalId;
    private final FenceState resource = new FenceState();
    private final RecordView record = new RecordView();

    LastRecordVerifier(final JournalDirectory directory, final long journalId) {
        this.directory = directory;
        this.journalId = journalId;
    }

    /** Verifies the last records that the table has before {@code positionFirst}. */
    void verify(final FenceLedger table, final long positionFirst) {
        final Map<Integer, Long> missing = new HashMap<>();
        try (SegmentReads segments = new SegmentReads(directory, journalId)) {
            for (int handle = 0; handle < table.size(); handle++) {
                table.read(handle, resource);
                if (resource.hasRecord() && resource.lastPosition() < positionFirst) {
                    if (!segments.read(resource.lastGeneration(), resource.lastLocator(), record)) {
                        missing.put(handle, resource.lastPosition());
                    } else if (!isIntact()) {
                        throw corrupt("the last record of a resource is damaged");
                    }
                }
            }
        }
        if (!missing.isEmpty()) {
            checkReplaced(missing);
        }
    }

    private boolean isIntact() {
        return record.kind() == RecordView.Kind.WRITE_ACCEPTED
                && record.crc() == record.crcComputed()
                && record.position() == resource.lastPosition()
                && record.payloadCrc() == resource.lastPayloadCrc()
                && record.payloadCrc()
                        == Crc32c.INSTANCE.compute(
                                record.bytes().addressOffset(),
                                0,
                                record.bytes().capacity());
    }

    /**
     * A missing record is corruption unless the current checkpoint has a newer one, in which case retention removed it.
     */
    private void checkReplaced(final Map<Integer, Long> missing) {
        try (FenceLogFiles fenceLog = FenceLogFiles.open(directory)) {
            while (fenceLog.nextResource(resource)) {
                if (missing.getOrDefault(resource.handle(), 0L) == resource.lastPosition()
                        && resource.lastPosition() > 0) {
                    throw corrupt("the last record of a resource is missing");
                }
            }
        }
    }

    private JournalCorruptException corrupt(final String reason) {
        return new JournalCorruptException(
                directory.generation(resource.lastGeneration()).toString(),
                resource.lastPosition(),
                reason + ": name=" + resource.nameText());
    }
}
