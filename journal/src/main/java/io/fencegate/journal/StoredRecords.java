package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.queue.SegmentReads;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.UncheckedIOException;
import org.agrona.CloseHelper;

/**
 * Internal: reads records by locator from any segment, and last records also from the kept files. It may block on
 * disk I/O, so the event loop must not use it.
 *
 * <p>Not thread-safe. Allocates only on the first read of a segment, whose file it keeps open.
 */
public final class StoredRecords implements AutoCloseable {
    private final JournalDirectory directory;
    private final SegmentReads segments;
    private final KeptRecords kept;
    private boolean isKeptOpen;

    StoredRecords(final JournalDirectory directory, final long journalId) {
        this.directory = directory;
        segments = new SegmentReads(directory, journalId);
        kept = new KeptRecords(directory, journalId);
    }

    /**
     * Reads a record and verifies it.
     *
     * @param generation of the record
     * @param position of the record
     * @param locator of the record
     * @param record receives the record; its bytes are valid until the next read
     * @return false if retention has removed the record
     * @throws JournalCorruptException if the record is damaged, or a different one is stored at the locator
     */
    public boolean read(final long generation, final long position, final long locator, final RecordView record) {
        // Trying a removed segment allocates, so the kept files come first if they are open.
        if (isKeptOpen && position <= kept.positionStart() && readKept(generation, position, locator, record)) {
            return true;
        }
        if (!segments.read(generation, locator, record)) {
            return readKept(generation, position, locator, record);
        }
        final String defect = defectOf(record, position, locator);
        if (defect != null) {
            throw new JournalCorruptException(directory.generation(generation).toString(), position, defect);
        }
        return true;
    }

    private boolean readKept(final long generation, final long position, final long locator, final RecordView record) {
        kept.refresh();
        isKeptOpen = true;
        if (kept.readLast(position, record) < 0 || record.generation() != generation) {
            return false;
        }
        record.found(generation, locator);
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
        try {
            if (isKeptOpen) {
                kept.refresh();
            }
        } catch (final JournalCorruptException | UncheckedIOException reportedByTheNextRead) {
            isKeptOpen = false;
        }
    }

    /** Closes the files. */
    @Override
    public void close() {
        CloseHelper.closeAll(segments, kept);
    }
}
