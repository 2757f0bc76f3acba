package io.fencegate.storage.session;

/**
 * The fields that every part of a batch repeats.
 *
 * <p>Mutable and reused; not thread-safe.
 */
public final class BatchHeader {
    private int handle;
    private long token;
    private long sequence;
    private long offsetExpected;
    private int count;
    private int payloadLength;
    private int flags;

    /** Sets the resource, the first record's sequence, and the offset that it must get or -1. */
    public BatchHeader target(final int handle, final long token, final long sequence, final long offsetExpected) {
        this.handle = handle;
        this.token = token;
        this.sequence = sequence;
        this.offsetExpected = offsetExpected;
        return this;
    }

    /** Sets the size of the whole batch, and the flags of each of its records. */
    public BatchHeader content(final int count, final int payloadLength, final int flags) {
        this.count = count;
        this.payloadLength = payloadLength;
        this.flags = flags;
        return this;
    }

    public int handle() {
        return handle;
    }

    public long token() {
        return token;
    }

    /** Returns the sequence of the first record. */
    public long sequence() {
        return sequence;
    }

    /** Returns the sequence of the last record, which is negative if it overflows. */
    public long sequenceLast() {
        return sequence + (count - 1);
    }

    public long offsetExpected() {
        return offsetExpected;
    }

    public int count() {
        return count;
    }

    public int payloadLength() {
        return payloadLength;
    }

    public int flags() {
        return flags;
    }

    void copyFrom(final BatchHeader other) {
        target(other.handle, other.token, other.sequence, other.offsetExpected);
        content(other.count, other.payloadLength, other.flags);
    }

    boolean matches(final BatchHeader other) {
        return handle == other.handle
                && token == other.token
                && sequence == other.sequence
                && offsetExpected == other.offsetExpected
                && count == other.count
                && payloadLength == other.payloadLength
                && flags == other.flags;
    }
}
