package io.fencegate.storage.eventloop;

import io.aeron.ExclusivePublication;
import io.aeron.logbuffer.BufferClaim;
import io.fencegate.storage.trunk.TrunkStream;
import org.agrona.DirectBuffer;

/** The session to which the publishers are sending responses. Event loop only. */
final class ResponseTarget {
    /** The payload bytes that one client is sent in one duty cycle, after which its other reads wait for the next. */
    static final int PAYLOAD_PER_CYCLE = 16 << 10;

    private ExclusivePublication publication;

    /** Null if the client has a publication of its own. */
    private TrunkStream stream;

    private int payloadSent;
    private int transports;
    private boolean isIpc;

    /** Switches to another client's publication. */
    void select(final ExclusivePublication publication) {
        this.publication = publication;
        stream = null;
        payloadSent = 0;
    }

    /** Switches to a client behind a proxy. */
    void select(final TrunkStream relayed) {
        stream = relayed;
        payloadSent = 0;
    }

    /** Notes that a client of this transport has responses due. */
    void onTransport(final int transport) {
        transports |= transport;
        isIpc = transport == EventLoopAgent.IPC;
    }

    /** Whether the last response was for an IPC client. */
    boolean isIpc() {
        return isIpc;
    }

    /** Returns the transports noted since the last call. */
    int takeTransports() {
        final int taken = transports;
        transports = 0;
        return taken;
    }

    /** Counts payload bytes that were copied for the current client. */
    void sent(final int payloadLength) {
        payloadSent += payloadLength;
    }

    /** Returns whether another record may be copied for the current client in this duty cycle. */
    boolean hasRoomInCycle() {
        return payloadSent < PAYLOAD_PER_CYCLE;
    }

    boolean hasRoom() {
        return stream == null ? publication.availableWindow() > 0 : stream.hasRoom();
    }

    long tryClaim(final int length, final BufferClaim claim) {
        return stream == null ? publication.tryClaim(length, claim) : stream.tryClaim(length, claim);
    }

    long offer(final DirectBuffer head, final int headLength, final DirectBuffer payload) {
        return stream == null
                ? publication.offer(head, 0, headLength, payload, 0, payload.capacity())
                : stream.offer(head, headLength, payload, payload.capacity());
    }
}
