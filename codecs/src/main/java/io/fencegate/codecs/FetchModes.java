package io.fencegate.codecs;

/** The special offsets and the flags of a {@code Fetch}. */
public final class FetchModes {
    /** In place of an offset: start at the resource's next offset. */
    public static final long OFFSET_NEXT = -1;

    /** In place of an offset: start at the resource's first offset. */
    public static final long OFFSET_FIRST = -2;

    /** Flag: the response reflects every write that was acknowledged before the request. */
    public static final int LINEARIZABLE = 1;

    /** Flag: snapshot chunks are sent with empty payloads. */
    public static final int WITHOUT_CHUNK_PAYLOADS = 2;

    /** Every defined flag. */
    public static final int FLAGS = LINEARIZABLE | WITHOUT_CHUNK_PAYLOADS;

    private FetchModes() {}
}
