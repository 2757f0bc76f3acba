package io.fencegate.storage.line;

import io.aeron.ExclusivePublication;

/** The session to which the publishers are sending responses. Event loop only. */
final class ResponseTarget {
    /** The payload bytes that one client is sent in one duty cycle, after which its other reads wait for the next. */
    static final int PAYLOAD_PER_CYCLE = 16 << 10;

    private ExclusivePublication publication;
    private int payloadSent;
    private int transports;
    private boolean isIpc;

    /** Switches to another client's publication. */
    void select(final ExclusivePublication publication) {
        this.publication = publication;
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

    ExclusivePublication publication() {
        return publication;
    }
}
