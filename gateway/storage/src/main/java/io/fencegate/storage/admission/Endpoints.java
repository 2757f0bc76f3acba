package io.fencegate.storage.admission;

import io.aeron.Aeron;

/**
 * The endpoints on which a gateway accepts clients.
 *
 * <p>Immutable.
 *
 * @param isIpc whether local clients may connect over shared memory
 * @param udpRequests the {@code host:port} that receives requests, or null to disable UDP
 * @param udpResponses the {@code host:port} of the response channel's control endpoint, or null to disable UDP
 */
public record Endpoints(boolean isIpc, String udpRequests, String udpResponses) {
    /** The Aeron channel for session and replay requests over shared memory. */
    public static final String IPC_REQUESTS = "aeron:ipc";

    /** In bytes. Aeron limits a message to an eighth of a term. */
    static final int RESPONSES_TERM_LENGTH = 1 << 20;

    /** In bytes. The gateway's host allocates three such terms for each UDP client's requests. */
    static final int UDP_TERM_LENGTH_MAX = 16 << 20;

    private static final int LOCAL_MTU_LENGTH = 8192;

    private static final String RESPONSES_OPTIONS =
            "|term-length=" + RESPONSES_TERM_LENGTH + "|response-correlation-id=";

    /**
     * Creates the endpoints without opening any sockets.
     *
     * @param isIpc whether local clients may connect over shared memory
     * @param udpRequests the {@code host:port} that receives requests, or null to disable UDP
     * @param udpResponses the {@code host:port} of the response channel's control endpoint, or null to disable UDP
     * @throws IllegalArgumentException if no transport is enabled, only one UDP endpoint is set, both are equal, or one
     *     is not {@code host:port}
     */
    public Endpoints {
        if ((udpRequests == null) != (udpResponses == null)) {
            throw new IllegalArgumentException("UDP needs both a request endpoint and a response endpoint: udpRequests="
                    + udpRequests + " udpResponses=" + udpResponses);
        }
        if (udpRequests != null && udpRequests.equals(udpResponses)) {
            throw new IllegalArgumentException(
                    "the UDP request and response endpoints must differ: udpRequests=udpResponses=" + udpRequests);
        }
        if (!isIpc && udpRequests == null) {
            throw new IllegalArgumentException("no endpoint is configured: enable IPC or set the UDP endpoints");
        }
        checkEndpoint(udpRequests);
        checkEndpoint(udpResponses);
    }

    /** {@return endpoints that accept only local clients, over shared memory} */
    public static Endpoints ipc() {
        return new Endpoints(true, null, null);
    }

    boolean isUdp() {
        return udpRequests != null;
    }

    /**
     * Checks whether the gateway pre-touches Aeron log buffers. It never does with UDP enabled, because
     * remote clients choose the size of their buffers.
     *
     * @return true if Aeron is configured to pre-touch and UDP is disabled
     */
    public boolean areLogsTouched() {
        return Aeron.Configuration.preTouchMappedMemory() && !isUdp();
    }

    /** The log is sparse because the client chooses its length: it then uses only the memory that is written. */
    String udpRequestsChannel() {
        return "aeron:udp?sparse=true|endpoint=" + udpRequests;
    }

    /** Checks the term length of a request log. An IPC log belongs to the client, and has no limit. */
    static boolean isTermLengthAllowed(final String channel, final int termLength) {
        return channel.equals(IPC_REQUESTS) || termLength <= UDP_TERM_LENGTH_MAX;
    }

    /** Returns the response channel of the client whose request image has this correlation ID. */
    String responsesChannel(final boolean isIpcClient, final long imageCorrelationId) {
        final String channel = isIpcClient
                ? "aeron:ipc?control-mode=response"
                : "aeron:udp?control-mode=response|control=" + udpResponses;
        return channel + RESPONSES_OPTIONS + imageCorrelationId;
    }

    /**
     * Returns the option that gives responses longer frames if they stay on this host, or else nothing. The driver
     * makes system calls for each datagram, and only the path to another host limits their length.
     *
     * @param source the source identity of the client's image
     */
    static String localMtuOption(final String source) {
        final boolean isLocal =
                source.equals(IPC_REQUESTS) || source.startsWith("127.") || source.startsWith("0:0:0:0:0:0:0:1:");
        return isLocal ? "|mtu=" + LOCAL_MTU_LENGTH : "";
    }

    private static void checkEndpoint(final String endpoint) {
        if (endpoint != null && !endpoint.matches("[^|?,\\s]+:\\d{1,5}")) {
            throw new IllegalArgumentException("endpoint must be host:port: endpoint=" + endpoint);
        }
    }
}
