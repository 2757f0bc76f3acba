package io.fencegate.storage.line;

import io.aeron.ExclusivePublication;

/** The session to which the publishers are sending responses. Event loop only. */
final class ResponseTarget {
    /** Payload that one client is sent in one turn before its other reads wait for the next one, in bytes. */
    static final int PAYLOAD_PER_TURN = 16 << 10;

    private ExclusivePublication publication;
    private int payloadSent;
    private int transports;
    private boolean isIpc;

    /**
     * The next client.
     *
     * @param publication that leads to it
     */
    void to(final ExclusivePublication publication) {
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

    /** So many bytes of a record were copied for the client whose turn it is. */
    void sent(final int payloadLength) {
        payloadSent += payloadLength;
    }

    /** Whether another record may be copied for the client in this turn: others wait for theirs. */
    boolean hasRoomInTurn() {
        return payloadSent < PAYLOAD_PER_TURN;
    }

    /** The way to the client whose turn it is. @return its publication */
    ExclusivePublication publication() {
        return publication;
    }
}
