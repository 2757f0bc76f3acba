package io.fencegate.storage.admission;

import io.aeron.Aeron;

/**
 * Public API: the endpoints on which a gateway accepts clients.
 *
 * <p>Immutable.
 *
 * @param isIpc whether local clients may connect over shared memory
 * @param udpRequests the {@code host:port} that receives requests, or null to disable UDP
 * @param udpAnswers the {@code host:port} of the response channel's control endpoint, or null to disable UDP
 */
public record Endpoints(boolean isIpc, String udpRequests, String udpAnswers) {
    /** The Aeron channel for session and replay requests over shared memory. */
    public static final String IPC_REQUESTS = "aeron:ipc";

    /** A term of the answers' log, in bytes: its eighth is the longest message. */
    static final int ANSWERS_TERM_LENGTH = 1 << 20;

    /** The longest term of a client's requests over UDP, in bytes: their log is made on this machine, and is three times as long. */
    static final int UDP_TERM_LENGTH_MAX = 16 << 20;

    private static final String ANSWERS_OPTIONS = "|term-length=" + ANSWERS_TERM_LENGTH + "|response-correlation-id=";

    /**
     * Creates the endpoints without opening any sockets.
     *
     * @param isIpc whether local clients may connect over shared memory
     * @param udpRequests the {@code host:port} that receives requests, or null to disable UDP
     * @param udpAnswers the {@code host:port} of the response channel's control endpoint, or null to disable UDP
     * @throws IllegalArgumentException if no transport is enabled, only one UDP endpoint is set, both are equal, or one
     *     is not {@code host:port}
     */
    public Endpoints {
        if ((udpRequests == null) != (udpAnswers == null)) {
            throw new IllegalArgumentException("UDP needs both a request endpoint and a response endpoint: udpRequests="
                    + udpRequests + " udpAnswers=" + udpAnswers);
        }
        if (udpRequests != null && udpRequests.equals(udpAnswers)) {
            throw new IllegalArgumentException(
                    "the UDP request and response endpoints must differ: udpRequests=udpAnswers=" + udpRequests);
        }
        if (!isIpc && udpRequests == null) {
            throw new IllegalArgumentException("no endpoint is configured: enable IPC or set the UDP endpoints");
        }
        checkEndpoint(udpRequests);
        checkEndpoint(udpAnswers);
    }

    /** {@return endpoints that accept only local clients, over shared memory} */
    public static Endpoints ipc() {
        return new Endpoints(true, null, null);
    }

    /** Whether clients may come over UDP. @return true if there are endpoints for it */
    boolean isUdp() {
        return udpRequests != null;
    }

    /**
     * Internal: checks whether the gateway pre-touches Aeron log buffers. It never does with UDP enabled, because
     * remote clients choose the size of their buffers.
     *
     * @return true if Aeron is configured to pre-touch and UDP is disabled
     */
    public boolean areLogsTouched() {
        return Aeron.Configuration.preTouchMappedMemory() && !isUdp();
    }

    /** Channel of requests over UDP. A client says how long its log is: it takes no more than is sent. @return for Aeron */
    String udpRequestsChannel() {
        return "aeron:udp?sparse=true|endpoint=" + udpRequests;
    }

    /** Whether a log of requests is not too long. Over IPC it is the client's own. */
    static boolean isTaken(final String channel, final int termLength) {
        return channel.equals(IPC_REQUESTS) || termLength <= UDP_TERM_LENGTH_MAX;
    }

    /**
     * Channel of one client's answers.
     *
     * @param isIpcClient whether its requests come over shared memory
     * @param imageCorrelationId of its requests
     * @return as Aeron writes it
     */
    String answersChannel(final boolean isIpcClient, final long imageCorrelationId) {
        final String way = isIpcClient
                ? "aeron:ipc?control-mode=response"
                : "aeron:udp?control-mode=response|control=" + udpAnswers;
        return way + ANSWERS_OPTIONS + imageCorrelationId;
    }

    private static void checkEndpoint(final String endpoint) {
        if (endpoint != null && !endpoint.matches("[^|?,\\s]+:\\d{1,5}")) {
            throw new IllegalArgumentException("endpoint must be host:port: endpoint=" + endpoint);
        }
    }
}
