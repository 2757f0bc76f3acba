package io.fencegate.replica.state;

import io.fencegate.journal.recovery.RecordView;

/** A member's own journal, to which committed records are appended. The service thread. */
public interface ReplicaJournal {
    /** {@return the generation of the appended records, which is the same on all members} */
    long generation();

    /**
     * Appends the next record, waiting for space if necessary. A member never skips a record: if this throws, it stops.
     *
     * @param record borrowed
     * @return the record's locator, never 0
     */
    long append(RecordView record);
}
