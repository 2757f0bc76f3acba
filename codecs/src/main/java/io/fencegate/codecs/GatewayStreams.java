package io.fencegate.codecs;

/** The IDs of the Aeron streams between a gateway and its clients. */
public final class GatewayStreams {
    /** Requests. */
    public static final int REQUESTS_ID = 2001;

    /** Responses. */
    public static final int ANSWERS_ID = 2002;

    /** Replay requests. */
    public static final int REPLAYS_ID = 2003;

    /** Replayed records. */
    public static final int RECORDS_ID = 2004;

    private GatewayStreams() {}
}
