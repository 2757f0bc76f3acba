package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentReads;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;

/**
 * Internal: reads records by locator from any segment. It may block on disk I/O, so the event loop must not use it.
 *
 * <p>Not thread-safe. Allocates only on the first read of a segment, whose file it keeps open.
 */
public final class StoredRecords implements AutoCloseable {
    private final JournalDirectory directory;
    private final SegmentReads segments;

    StoredRecords(final JournalDirectory directory, final long journalId) {
        this.directory = directory;
        segments = new SegmentReads(directory, journalId);
    }

    /**
     * Reads a record and verifies it.
     *
     * @param generation of the record
     * @param position of the record
     * @param locator of the record
     * @param record receives the record; its bytes are valid until the next read
     * @return false if retention has removed the record's segment
     * @throws JournalCorruptException if the record is damaged, or a different one is stored at the locator
     */
    public boolean read(final long generation, final long position, final long locator, final RecordView record) {
        if (!segments.read(generation, locator, record)) {
            return false;
        }
        final String defect = defectOf(record, position, locator);
        if (defect != null) {
            throw new JournalCorruptException(directory.generation(generation).toString(), position, defect);
        }
        return true;
    }

    /** Describes why a record is damaged or is not the expected one, or returns null if it is valid. */
    static String defectOf(final RecordView record, final long position, final long locator) {
        if (record.kind() == RecordView.Kind.DEFECT) {
            return record.defect();
        }
        if (record.crc() != record.crcComputed()) {
            return "checksum mismatch";
        }
        return record.position() == position && record.locator() == locator
                ? null
                : "a different record is stored at this location: position=" + record.position();
    }

    /** Closes the files that retention has removed, which frees their disk space. Call it periodically. */
    public void closeRemoved() {
        segments.closeRemoved();
    }

    /** Closes the files. */
    @Override
    public void close() {
        segments.close();
    }
}
