package io.fencegate.storage.flow;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.SessionIdentity;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The fields of a refusal that is to be journaled. The name and the identity are valid only until it is appended.
 *
 * <p>Mutable and reused; event loop only.
 */
public final class RefusedRequest {
    private static final DirectBuffer NO_LABEL = new UnsafeBuffer(0, 0);

    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private Verdict verdict;
    private SessionIdentity identity;
    private boolean isLabelKnown;
    private int handle;
    private long token;
    private long sequence;
    private long clientId;
    private long fenceToken;
    private int omitted;
    private int payloadLength;
    private int payloadCrc;

    RefusedRequest request(final Verdict verdict, final long token, final long sequence, final long clientId) {
        this.verdict = verdict;
        isLabelKnown = true;
        this.token = token;
        this.sequence = sequence;
        this.clientId = clientId;
        handle = FenceTable.NO_HANDLE;
        fenceToken = 0;
        omitted = 0;
        payloadLength = -1;
        payloadCrc = 0;
        name.wrap(0, 0);
        return this;
    }

    RefusedRequest resource(final int handle, final long fenceToken) {
        this.handle = handle;
        this.fenceToken = fenceToken;
        return this;
    }

    RefusedRequest nameOf(final OpenRequest open) {
        name.wrap(open.nameBuffer(), open.nameOffset(), open.nameLength());
        return this;
    }

    RefusedRequest identity(final SessionIdentity identity) {
        this.identity = identity;
        return this;
    }

    /** Call it after {@link #request} if the session has changed its label since it sent the request. */
    void dropLabel() {
        isLabelKnown = false;
    }

    RefusedRequest omitted(final int omitted) {
        this.omitted = omitted;
        return this;
    }

    /** Returns the verdict, which is always an audited one. */
    public Verdict verdict() {
        return verdict;
    }

    /** Returns the resource's handle, or {@link FenceTable#NO_HANDLE} if {@link #name()} identifies it. */
    public int handle() {
        return handle;
    }

    public long token() {
        return token;
    }

    /** Returns the sequence of the write. For an open it is that of the session's pending write, or 0. */
    public long sequence() {
        return sequence;
    }

    public long clientId() {
        return clientId;
    }

    /** Returns the label under which the request was sent, or an empty buffer. */
    public DirectBuffer label() {
        return isLabelKnown ? identity.label() : NO_LABEL;
    }

    public DirectBuffer principal() {
        return identity.principal();
    }

    /** Returns the resource's current fence, or 0 if it has no handle. */
    public long fenceToken() {
        return fenceToken;
    }

    /** Returns how many refusals of this resource were not journaled since the last one that was. */
    public int omitted() {
        return omitted;
    }

    /** Returns the name of a resource that has no handle, and otherwise an empty buffer. */
    public DirectBuffer name() {
        return name;
    }

    RefusedRequest payload(final int length, final int crc) {
        payloadLength = length;
        payloadCrc = crc;
        return this;
    }

    /** {@return the length of a refused write, or -1} */
    public int payloadLength() {
        return payloadLength;
    }

    /** {@return the checksum of a refused write} */
    public int payloadCrc() {
        return payloadCrc;
    }
}
