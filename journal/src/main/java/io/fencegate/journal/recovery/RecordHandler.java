package io.fencegate.journal.recovery;

/** Public API: receives journal records on the thread that polls the reader. */
@FunctionalInterface
public interface RecordHandler {
    /**
     * Handles one record.
     *
     * @param record a reused view, valid only during this call
     */
    void onRecord(RecordView record);
}
