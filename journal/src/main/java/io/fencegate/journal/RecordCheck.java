package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;

/**
 * Holds a record that was found by its locator against what it was looked for as.
 *
 * <p>Immutable; any thread.
 *
 * @param directory of the journal, for messages
 */
record RecordCheck(JournalDirectory directory) {
    /**
     * Verifies a record.
     *
     * @param record as it was read
     * @param generation of the record that was looked for
     * @param position of the record that was looked for
     * @param locator of the record that was looked for
     * @throws JournalCorruptException if it is damaged, or another one
     */
    void verify(final RecordView record, final long generation, final long position, final long locator) {
        final String defect = defectOf(record, position, locator);
        if (defect != null) {
            throw new JournalCorruptException(directory.generation(generation).toString(), position, defect);
        }
    }

    /** What is wrong with a record; null if it is the one that was looked for, and whole. */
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
}
