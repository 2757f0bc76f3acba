package io.fencegate.codecs;

/** The special positions and the flags of a {@code FetchFeed}. */
public final class FeedModes {
    /** After the last acknowledged record. */
    public static final long POSITION_NEXT = -1;

    /** Before the oldest record that retention has left in the segments. */
    public static final long POSITION_FIRST = -2;

    /** The response's end position covers every write that was acknowledged before the request. */
    public static final int LINEARIZABLE = 1;

    /** The previous response was partial, so the client has the name and principal of the next record. */
    public static final int CONTINUED = 2;

    /** All flags. */
    public static final int FLAGS = LINEARIZABLE | CONTINUED;

    private FeedModes() {}
}
