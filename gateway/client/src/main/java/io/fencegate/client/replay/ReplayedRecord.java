package io.fencegate.client.replay;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A reused view of one accepted record. It is valid only during the callback and on the polling thread; copy anything
 * you need later.
 */
public final class ReplayedRecord {
    private final UnsafeBuffer payload = new UnsafeBuffer(0, 0);
    private final ExpandableArrayBuffer copy = new ExpandableArrayBuffer();
    private long token;
    private long sequence;
    private long generation;
    private long position;
    private long timestampNs;
    private long offset = -1;
    private boolean isDeletion;

    ReplayedRecord() {}

    void identity(final long newToken, final long newSequence, final long newGeneration, final long newPosition) {
        token = newToken;
        sequence = newSequence;
        generation = newGeneration;
        position = newPosition;
    }

    void content(final long newTimestampNs, final DirectBuffer buffer, final int index, final int length) {
        timestampNs = newTimestampNs;
        // A view of Aeron's log could be overwritten or unmapped while the listener uses it.
        copy.putBytes(0, buffer, index, length);
        payload.wrap(copy, 0, length);
    }

    /** Whether both views identify the same record. */
    boolean isSame(final ReplayedRecord other) {
        return generation == other.generation
                && position == other.position
                && token == other.token
                && sequence == other.sequence;
    }

    /** {@return the token under which the record was written} */
    public long token() {
        return token;
    }

    /** {@return the write's sequence under its token, starting at 1} */
    public long sequence() {
        return sequence;
    }

    /** {@return the generation of the gateway that accepted the record, starting at 1} */
    public long generation() {
        return generation;
    }

    /** {@return the record's journal position, which is positive and increases with each record} */
    public long position() {
        return position;
    }

    /**
     * Returns the record's number in its resource. A deletion has none. It may also be unknown for a record that
     * precedes a deletion or the resource's first offset, and is unknown while the gateway has no offsets.
     *
     * @return the offset, from 0; or -1
     */
    public long offset() {
        return offset;
    }

    void offset(final long newOffset) {
        offset = newOffset;
    }

    /** {@return the gateway's wall-clock time of acceptance, in nanoseconds since the Unix epoch; not for ordering} */
    public long timestampNs() {
        return timestampNs;
    }

    /** {@return a view of exactly the payload bytes, verified against their CRC} */
    public DirectBuffer payload() {
        return payload;
    }

    /** {@return whether this record deleted the resource; its payload is empty} */
    public boolean isDeletion() {
        return isDeletion;
    }

    void isDeletion(final boolean deletes) {
        isDeletion = deletes;
    }
}
