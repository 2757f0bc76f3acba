package io.fencegate.codecs;

/** The special positions and the flags of a {@code FetchFeed}, and the flags of its responses. */
public final class FeedModes {
    /** After the last acknowledged record. */
    public static final long POSITION_NEXT = -1;

    /** Before the oldest record that retention has left in the segments. */
    public static final long POSITION_FIRST = -2;

    /** The response's end position covers every write that was acknowledged before the request. */
    public static final int LINEARIZABLE = 1;

    /** The previous response was partial, so the client has the name and principal of the next record. */
    public static final int CONTINUED = 2;

    /** The request may get up to {@link #BURST_RESPONSES_MAX} responses, which saves a fast reader round trips. */
    public static final int BURST = 4;

    /** All flags of a request. */
    public static final int FLAGS = LINEARIZABLE | CONTINUED | BURST;

    public static final int BURST_RESPONSES_MAX = 8;

    /** Of a response: the next one continues the batch of its last entry. */
    public static final int PARTIAL = 1;

    /** Of a response: its request gets another one. */
    public static final int MORE = 2;

    private FeedModes() {}
}
