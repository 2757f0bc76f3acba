package io.fencegate.core.fence;

import io.fencegate.core.grant.PayloadCrc;
import org.agrona.DirectBuffer;

/**
 * The decoded fields of one write. The payload's buffer is borrowed, and is valid only during the call that receives
 * this request.
 *
 * <p>Mutable and reused; not thread-safe.
 */
public final class WriteRequest {
    private int handle;
    private long token;
    private long sequence;
    private int payloadCrc;
    private DirectBuffer payloadBuffer;
    private int payloadOffset;
    private int payloadLength;

    public WriteRequest header(final int handle, final long token, final long sequence, final int payloadCrc) {
        this.handle = handle;
        this.token = token;
        this.sequence = sequence;
        this.payloadCrc = payloadCrc;
        return this;
    }

    public WriteRequest payload(final DirectBuffer buffer, final int offset, final int length) {
        payloadBuffer = buffer;
        payloadOffset = offset;
        payloadLength = length;
        return this;
    }

    public int handle() {
        return handle;
    }

    public long token() {
        return token;
    }

    public long sequence() {
        return sequence;
    }

    /** Returns the payload's CRC-32C as the client computed it. */
    public int payloadCrc() {
        return payloadCrc;
    }

    public DirectBuffer payloadBuffer() {
        return payloadBuffer;
    }

    public int payloadOffset() {
        return payloadOffset;
    }

    public int payloadLength() {
        return payloadLength;
    }

    /** {@return whether this write deletes the resource} */
    public boolean isDeletion() {
        return PayloadCrc.isDeletion(payloadCrc(), payloadLength());
    }
}
