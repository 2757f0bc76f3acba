package io.fencegate.transport.driver;

import io.aeron.cluster.client.AeronCluster;
import java.util.function.IntPredicate;

/** Tells by its ID whether a stream can be a direct client's, and so may be plain in a sealed cluster. */
public final class StreamKinds {
    /** The lowest ID that a client chooses for a response stream of its own. */
    public static final int OWN_EGRESS_ID_MIN = 1 << 20;

    private static final int INGRESS_ID = AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT;
    private static final int EGRESS_ID = AeronCluster.Configuration.EGRESS_STREAM_ID_DEFAULT;
    private static final int GATEWAY_REQUESTS_ID = 2001;
    private static final int GATEWAY_REPLAYS_ID = 2003;

    private StreamKinds() {}

    /** Returns whether a stream carries requests to a server, which both direct clients and proxies send. */
    public static boolean isRequest(final int streamId) {
        return streamId == INGRESS_ID || streamId == GATEWAY_REQUESTS_ID || streamId == GATEWAY_REPLAYS_ID;
    }

    /** Returns whether a stream carries a sequencer's responses to a direct client. No member's stream has such an ID. */
    static boolean isDirectEgress(final int streamId, final IntPredicate memberStreams) {
        return streamId == EGRESS_ID || streamId >= OWN_EGRESS_ID_MIN && !memberStreams.test(streamId);
    }
}
