package io.fencegate.core.fence;

import org.agrona.DirectBuffer;

/**
 * The decoded fields of one open. The name's buffer is borrowed, and is valid only during the call that receives this
 * request.
 *
 * <p>Mutable and reused; not thread-safe.
 */
public final class OpenRequest {
    private DirectBuffer nameBuffer;
    private int nameOffset;
    private int nameLength;
    private long token;
    private long clientId;
    private long seal;

    public OpenRequest name(final DirectBuffer buffer, final int offset, final int length) {
        nameBuffer = buffer;
        nameOffset = offset;
        nameLength = length;
        return this;
    }

    public OpenRequest grant(final long token, final long clientId, final long seal) {
        this.token = token;
        this.clientId = clientId;
        this.seal = seal;
        return this;
    }

    public DirectBuffer nameBuffer() {
        return nameBuffer;
    }

    public int nameOffset() {
        return nameOffset;
    }

    public int nameLength() {
        return nameLength;
    }

    public long token() {
        return token;
    }

    public long clientId() {
        return clientId;
    }

    /** Returns the grant's seal; 0 without a key. */
    public long seal() {
        return seal;
    }
}
