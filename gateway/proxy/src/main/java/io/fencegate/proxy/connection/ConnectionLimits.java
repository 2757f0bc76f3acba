package io.fencegate.proxy.connection;

import java.util.concurrent.TimeUnit;

/**
 * The limits on connections. Those on one request are the parser's.
 *
 * @param connections the most connections at once
 * @param idleTimeoutNs the time after which an unused connection is closed, or 0 for never
 * @param memoryMax the bytes of requests and replies that all connections together may hold
 */
public record ConnectionLimits(int connections, long idleTimeoutNs, long memoryMax) {
    /** A connection with this many requests that await their replies is read only as those are done. */
    public static final int PIPELINE_DEPTH_MAX = 1024;

    /** A multiplexed connection may have this many calls with {@code WAIT} or {@code BLOCK} besides. */
    public static final int BLOCKED_CALLS_MAX = 32_768;

    /** A connection whose requests take this much memory is read only as those are done. */
    static final int PIPELINE_MEMORY_MAX = 2 * 1024 * 1024;

    /** The limit instead while half of {@code memoryMax} is in use. */
    static final int PIPELINE_MEMORY_MAX_IF_SCARCE = 64 * 1024;

    /** The unsent replies of a client that sends a long pipeline before it reads, or that has many followers. */
    static final int REPLIES_MEMORY_MAX = 16 * 1024 * 1024;

    static final int REQUEST_LENGTH_MAX_BEFORE_LOGIN = 4 * 1024;

    /** The most bytes for one read or write of a socket in a duty cycle. This many unsent bytes stop a short pipeline. */
    static final int CHUNK_LENGTH = 64 * 1024;

    /** The most calls that a connection starts before the others have their turn. */
    static final int CALLS_PER_TURN_MAX = 128;

    /** The time for the TLS handshake and a required login, for sending a request, and for reading a chunk. */
    static final long STALL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    /** How long a full pipeline may wait for its client or a blocked command, before further requests are refused. */
    static final long FULL_PIPELINE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long input is discarded after the last reply. A close with unread input could destroy that reply. */
    static final long LINGER_NS = TimeUnit.SECONDS.toNanos(2);

    /** How many connections above the limit are told so at once. Any more are closed without a reply. */
    static final int REFUSALS_MAX = 64;

    private static final long MEMORY_MAX = 256L * 1024 * 1024;

    /** Returns a quarter of the heap, or 256 MiB if that is less. */
    public static long defaultMemoryMax() {
        return Math.min(MEMORY_MAX, Runtime.getRuntime().maxMemory() / 4);
    }
}
