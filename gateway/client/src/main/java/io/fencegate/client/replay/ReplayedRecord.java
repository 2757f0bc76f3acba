package io.fencegate.client.replay;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One accepted record, as a view: valid during the call that is given it.
 *
 * <p>Reused for every record; the thread that polls.
 */
public final class ReplayedRecord {
    private final UnsafeBuffer payload = new UnsafeBuffer(0, 0);
    private final ExpandableArrayBuffer copy = new ExpandableArrayBuffer();
    private long token;
    private long sequence;
    private long generation;
    private long position;
    private long timestampNs;

    ReplayedRecord() {}

    void identity(final long newToken, final long newSequence, final long newGeneration, final long newPosition) {
        token = newToken;
        sequence = newSequence;
        generation = newGeneration;
        position = newPosition;
    }

    void content(final long newTimestampNs, final DirectBuffer buffer, final int offset, final int length) {
        timestampNs = newTimestampNs;
        // A view of Aeron's log could be overwritten or unmapped while the listener uses it.
        copy.putBytes(0, buffer, offset, length);
        payload.wrap(copy, 0, length);
    }

    /** Whether this is the record that another view showed. */
    boolean isSame(final ReplayedRecord other) {
        return generation == other.generation
                && position == other.position
                && token == other.token
                && sequence == other.sequence;
    }

    /** Token under which it was written. @return the token */
    public long token() {
        return token;
    }

    /** Sequence of the write under this token. @return from 1 */
    public long sequence() {
        return sequence;
    }

    /** Generation of the gateway that accepted it. @return from 1 */
    public long generation() {
        return generation;
    }

    /** Position of the record in the journal. @return from 1; rises from record to record */
    public long position() {
        return position;
    }

    /** When it was accepted, by the clock of the gateway's machine, for people. @return nanoseconds since 1970-01-01T00:00Z */
    public long timestampNs() {
        return timestampNs;
    }

    /** Its bytes, checked against their CRC. @return a borrowed view of exactly these bytes */
    public DirectBuffer payload() {
        return payload;
    }
}
