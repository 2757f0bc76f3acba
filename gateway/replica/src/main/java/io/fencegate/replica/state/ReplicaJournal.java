package io.fencegate.replica.state;

import io.fencegate.journal.recovery.RecordView;

/** A member's own journal, to which committed records are appended. The service thread. */
public interface ReplicaJournal {
    /** {@return the generation of the appended records, which is the same on all members} */
    long generation();

    /**
     * Announces that the next records are one atomic batch, waiting for space for all of them if necessary.
     *
     * @param count of the records, from 2
     * @param payloadLength of all records together
     */
    default void beginBatch(final int count, final int payloadLength) {
        // Only a journal with segments has to keep the records together.
    }

    /**
     * Appends the next record, waiting for space if necessary. A member never skips a record: if this throws, it stops.
     *
     * @param record borrowed
     * @return the record's locator, never 0
     */
    long append(RecordView record);
}
