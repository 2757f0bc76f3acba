package io.fencegate.client.relay;

import io.fencegate.codecs.WireLimits;
import java.util.concurrent.TimeUnit;

/**
 * The constants of the relay protocol. After the command {@value #COMMAND}, a connection carries frames of several
 * streams. Each stream is one connection between the proxy and a server.
 *
 * <pre>
 *   0              4              8      9
 *   +--------------+--------------+------+---------
 *   | body length  | stream ID    | type | body ...        little-endian
 *   +--------------+--------------+------+---------
 * </pre>
 */
public final class RelayProtocol {
    public static final String COMMAND = "FG.RELAY";

    /** Ends the reply to {@link #COMMAND} while the proxy is stopping, or does not reach its servers. */
    public static final String UNREADY = "UNREADY";

    public static final int VERSION = 1;

    public static final int STREAM_ID_OFFSET = 4;
    public static final int TYPE_OFFSET = 8;
    public static final int HEADER_LENGTH = 9;
    public static final int BODY_LENGTH_MAX = WireLimits.MESSAGE_LENGTH_MAX;

    /** From the client. The body is three int32: the {@link StreamKind}, the partition and the member. */
    public static final byte OPEN = 1;

    /** From the proxy, and again for each new sequencer leader. The body is an int32: the longest message. */
    public static final byte CONNECTED = 2;

    /** The body is one SBE message. */
    public static final byte MESSAGE = 3;

    /** The body is an int32: the length of the {@link #MESSAGE} frames that were consumed since the last credit. */
    public static final byte CREDIT = 4;

    /** Only the proxy's has a body: an int32 with the code of a login refusal or 0, and then the reason in UTF-8. */
    public static final byte CLOSE = 5;

    /**
     * One with a body from the client is a probe. Its int32 is the silence, in milliseconds, after which the proxy should
     * close the connection. The proxy replies with an int32: the milliseconds by which its load may delay responses.
     */
    public static final byte HEARTBEAT = 6;

    /** From a stopping proxy, to a client that sends probes: connect to another proxy, and then close this connection. */
    public static final byte MOVE = 7;

    /** From a client that measures its link, to a proxy that replies to probes. The proxy sends it back. It has no body. */
    public static final byte ECHO = 8;

    /**
     * From the proxy of a cluster, at the start and after each change: the member counts as in the reply to {@link
     * #COMMAND}, a space, and a {@link Topology}, in ASCII. The client replies without a body, to show that it follows.
     */
    public static final byte HOSTS = 9;

    public static final int OPEN_LENGTH = 3 * Integer.BYTES;

    /** The most streams that a client may have open. */
    public static final int STREAMS_MAX = 256;

    /** The proxy sends at least this often until the first probe, and later while the parts of a frame arrive. */
    public static final long HEARTBEAT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The shortest silence that a probe may ask for, and the limit before the first probe. */
    public static final int SILENCE_MIN_MS = 10_000;

    public static final int SILENCE_MAX_MS = 30_000;

    /** The longest delay that a proxy announces. */
    public static final int LOAD_DELAY_MAX_MS = 4_000;

    private RelayProtocol() {}
}
