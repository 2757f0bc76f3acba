package io.fencegate.storage.flow;

/**
 * The decoded fields of one trim.
 *
 * <p>Mutable and reused; not thread-safe.
 */
public final class TrimRequest {
    private long correlationId;
    private int handle;
    private long token;
    private long sequence;
    private long offsetBefore;

    /** Sets all fields. {@code sequence} is the last one that was accepted under the token, or 0. */
    public TrimRequest set(
            final long correlationId,
            final int handle,
            final long token,
            final long sequence,
            final long offsetBefore) {
        this.correlationId = correlationId;
        this.handle = handle;
        this.token = token;
        this.sequence = sequence;
        this.offsetBefore = offsetBefore;
        return this;
    }

    long correlationId() {
        return correlationId;
    }

    int handle() {
        return handle;
    }

    long token() {
        return token;
    }

    long sequence() {
        return sequence;
    }

    long offsetBefore() {
        return offsetBefore;
    }
}
