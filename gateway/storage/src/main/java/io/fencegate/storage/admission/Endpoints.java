package io.fencegate.storage.admission;

import io.aeron.Aeron;

/**
 * Where clients reach the gateway. Frozen; opens nothing.
 *
 * @param isIpc whether clients on this host may come over shared memory
 * @param udpRequests host:port to which clients send requests, or null for none
 * @param udpAnswers host:port from which clients ask for their answers, or null for none; another port
 */
public record Endpoints(boolean isIpc, String udpRequests, String udpAnswers) {
    /** Channel of requests over shared memory, of either kind. */
    public static final String IPC_REQUESTS = "aeron:ipc";

    /** A term of the answers' log, in bytes: its eighth is the longest message. */
    static final int ANSWERS_TERM_LENGTH = 1 << 20;

    /** The longest term of a client's requests over UDP, in bytes: their log is made on this machine, and is three times as long. */
    static final int UDP_TERM_LENGTH_MAX = 16 << 20;

    private static final String ANSWERS_OPTIONS = "|term-length=" + ANSWERS_TERM_LENGTH + "|response-correlation-id=";

    /** Checks that clients can come at all, and that both parts of UDP are there. */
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

    /** Clients on this host only. @return the endpoints */
    public static Endpoints ipc() {
        return new Endpoints(true, null, null);
    }

    /** Whether clients may come over UDP. @return true if there are endpoints for it */
    boolean isUdp() {
        return udpRequests != null;
    }

    /**
     * Whether logs are touched whole when they are mapped, as Aeron was told. Over UDP they are not: there strangers say how long
     * those of their requests are.
     *
     * @return for the gateway's Aeron client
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
