package io.fencegate.client.replay;

/**
 * Receives replayed records on the thread that polls a {@link RecordReplay}. It must not call client methods that block
 * or poll. An exception propagates to the caller, and the record counts as delivered.
 */
@FunctionalInterface
public interface ReplayListener {
    /**
     * Called for each record, in order.
     *
     * @param record a view that is valid only during this call
     */
    void onRecord(ReplayedRecord record);
}
