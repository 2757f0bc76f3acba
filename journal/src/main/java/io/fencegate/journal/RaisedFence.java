package io.fencegate.journal;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: a raised fence to append to the journal. Its buffers must stay valid until the append.
 *
 * <p>Mutable and reused; not thread-safe.
 */
public final class RaisedFence {
    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private DirectBuffer label = RecordEncoder.EMPTY;
    private DirectBuffer principal = RecordEncoder.EMPTY;
    private int handle;
    private long token;
    private long clientId;
    private long seal;

    /** Creates an empty fence. */
    public RaisedFence() {}

    /**
     * Sets the grant, and clears the name and identity of the previous fence.
     *
     * @param handle of the resource
     * @param token of the fence
     * @param clientId of the grant
     * @param seal of the grant
     * @return this
     */
    public RaisedFence grant(final int handle, final long token, final long clientId, final long seal) {
        this.handle = handle;
        this.token = token;
        this.clientId = clientId;
        this.seal = seal;
        name.wrap(0, 0);
        label = RecordEncoder.EMPTY;
        principal = RecordEncoder.EMPTY;
        return this;
    }

    /**
     * Sets the resource's name.
     *
     * @param buffer that holds the name
     * @param offset of its first byte
     * @param length in bytes, 1 to 128
     * @return this
     */
    public RaisedFence name(final DirectBuffer buffer, final int offset, final int length) {
        name.wrap(buffer, offset, length);
        return this;
    }

    /**
     * Sets the identity of the request's session. Both buffers are referenced, not copied, and are used up to their
     * capacity.
     *
     * @param label UTF-8, 0 to 128 bytes
     * @param principal 0 to 64 bytes
     * @return this
     */
    public RaisedFence identity(final DirectBuffer label, final DirectBuffer principal) {
        this.label = label;
        this.principal = principal;
        return this;
    }

    int handle() {
        return handle;
    }

    long token() {
        return token;
    }

    long clientId() {
        return clientId;
    }

    long seal() {
        return seal;
    }

    DirectBuffer name() {
        return name;
    }

    DirectBuffer label() {
        return label;
    }

    DirectBuffer principal() {
        return principal;
    }
}
