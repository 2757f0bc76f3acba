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
    private final SegmentReads segments;
    private final RecordCheck check;

    StoredRecords(final JournalDirectory directory, final long journalId) {
        segments = new SegmentReads(directory, journalId);
        check = new RecordCheck(directory);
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
        check.verify(record, generation, position, locator);
        return true;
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
