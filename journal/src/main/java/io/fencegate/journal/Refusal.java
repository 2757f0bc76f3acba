package io.fencegate.journal;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: a refused request to append to the journal. Its buffers must stay valid until the append.
 *
 * <p>Mutable and reused; not thread-safe.
 */
public final class Refusal {
    /** The handle of a refusal whose resource has none. */
    public static final int NO_HANDLE = -1;

    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private DirectBuffer label = RecordEncoder.EMPTY;
    private DirectBuffer principal = RecordEncoder.EMPTY;
    private int verdictCode;
    private int handle;
    private long token;
    private long sequence;
    private long clientId;
    private long fenceToken;
    private int omitted;
    private int payloadLength;
    private int payloadCrc;

    /** Creates an empty refusal. */
    public Refusal() {}

    /**
     * Sets the request and its verdict, and resets all other fields.
     *
     * @param verdictCode the verdict's code, 1 to 254
     * @param token of the request
     * @param sequence of the write; 0 for an open
     * @param clientId of the client that sent the request
     * @return this
     */
    public Refusal request(final int verdictCode, final long token, final long sequence, final long clientId) {
        this.verdictCode = verdictCode;
        this.token = token;
        this.sequence = sequence;
        this.clientId = clientId;
        handle = NO_HANDLE;
        fenceToken = 0;
        omitted = 0;
        payloadLength = -1;
        payloadCrc = 0;
        name.wrap(0, 0);
        label = RecordEncoder.EMPTY;
        principal = RecordEncoder.EMPTY;
        return this;
    }

    /**
     * Sets the resource, if it has a handle.
     *
     * @param handle of the resource
     * @param fenceToken the resource's fence at the time of the refusal
     * @return this
     */
    public Refusal resource(final int handle, final long fenceToken) {
        this.handle = handle;
        this.fenceToken = fenceToken;
        return this;
    }

    /**
     * Sets the name of a resource that has no handle.
     *
     * @param buffer that holds the name
     * @param offset of its first byte
     * @param length in bytes
     * @return this
     */
    public Refusal name(final DirectBuffer buffer, final int offset, final int length) {
        name.wrap(buffer, offset, length);
        return this;
    }

    /**
     * Sets the number of refusals that the rate limit kept out of the journal.
     *
     * @param omitted the number since this resource's last journaled refusal
     * @return this
     */
    public Refusal omitted(final int omitted) {
        this.omitted = omitted;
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
    public Refusal identity(final DirectBuffer label, final DirectBuffer principal) {
        this.label = label;
        this.principal = principal;
        return this;
    }

    int verdictCode() {
        return verdictCode;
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

    long clientId() {
        return clientId;
    }

    long fenceToken() {
        return fenceToken;
    }

    int omitted() {
        return omitted;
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

    /**
     * Describes the payload of a refused write.
     *
     * @param length in bytes
     * @param crc the client's checksum
     * @return this
     */
    public Refusal payload(final int length, final int crc) {
        payloadLength = length;
        payloadCrc = crc;
        return this;
    }

    int payloadLength() {
        return payloadLength;
    }

    int payloadCrc() {
        return payloadCrc;
    }
}
