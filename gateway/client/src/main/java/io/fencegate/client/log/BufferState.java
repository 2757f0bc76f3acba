package io.fencegate.client.log;

import org.agrona.concurrent.UnsafeBuffer;

/** A {@link LogState} that gets each record as a view of the log's own buffer, so that nothing is allocated for it. */
public interface BufferState extends LogState {
    /**
     * Applies the next record, under the contract of {@link LogState#apply}.
     *
     * @param record valid only during this call
     */
    void applyView(LogRecordView record);

    /** Passes the record to {@link #applyView}. The log does not call this method. */
    @Override
    default void apply(final LogRecord record) {
        final UnsafeBuffer payload = new UnsafeBuffer(record.payload());
        applyView(new LogRecordView()
                .wrap(record.offset(), record.token(), record.isLastOfBatch(), payload, 0, payload.capacity()));
    }

    /**
     * Internal: returns a state in the form that a log uses.
     *
     * @param state any state
     * @return that state, or one that passes it a copy of each record
     * @hidden
     */
    static BufferState of(final LogState state) {
        return state instanceof BufferState buffered ? buffered : new ForwardingState(state);
    }
}
