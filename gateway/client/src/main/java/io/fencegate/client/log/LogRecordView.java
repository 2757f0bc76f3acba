package io.fencegate.client.log;

import org.agrona.DirectBuffer;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** A reused view of the record that a {@link BufferState} applies. It is valid only during that call. */
public final class LogRecordView {
    private final UnsafeBuffer payload = new UnsafeBuffer(ArrayUtil.EMPTY_BYTE_ARRAY);
    private long offset;
    private long token;
    private boolean isLastOfBatch;

    /** Creates a view of an empty record. */
    public LogRecordView() {}

    /**
     * Makes this a view of another record. The log calls it, and so may a test of a state.
     *
     * @param recordOffset the record's number in its resource
     * @param recordToken the token under which it was written
     * @param isLast false if more records of the same atomic batch follow
     * @param buffer contains the payload
     * @param index of the payload's first byte
     * @param length of the payload, in bytes
     * @return this view
     */
    public LogRecordView wrap(
            final long recordOffset,
            final long recordToken,
            final boolean isLast,
            final DirectBuffer buffer,
            final int index,
            final int length) {
        offset = recordOffset;
        token = recordToken;
        isLastOfBatch = isLast;
        payload.wrap(buffer, index, length);
        return this;
    }

    /** {@return the record's number in its resource, from 0} */
    public long offset() {
        return offset;
    }

    /** {@return the fencing token under which the record was written} */
    public long token() {
        return token;
    }

    /** {@return false if more records of the same atomic batch follow} */
    public boolean isLastOfBatch() {
        return isLastOfBatch;
    }

    /** {@return a view of exactly the payload's bytes} */
    public DirectBuffer payload() {
        return payload;
    }

    /** {@return a copy that stays valid} */
    public LogRecord copy() {
        final byte[] bytes = new byte[payload.capacity()];
        payload.getBytes(0, bytes);
        return new LogRecord(offset, token, 0, isLastOfBatch, bytes);
    }
}
