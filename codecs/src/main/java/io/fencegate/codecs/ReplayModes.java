package io.fencegate.codecs;

/** The values of {@code Replay.following}, and the special start position. */
public final class ReplayModes {
    /** The replay ends with the last record accepted before the request. */
    public static final short UP_TO_NOW = 0;

    /** The replay continues with records that are accepted later. */
    public static final short FOLLOWING = 1;

    /** As {@link #FOLLOWING}, with {@code ReplayProgress} messages. Older gateways refuse it as malformed. */
    public static final short FOLLOWING_WITH_PROGRESS = 2;

    /** Added to any mode, it requests {@code ReplayOffset} messages. Older gateways refuse it as malformed. */
    public static final short WITH_OFFSETS = 4;

    /** With {@link #FOLLOWING_WITH_PROGRESS}: start at the record that a read would return, or else at the next one. */
    public static final long POSITION_LAST = Long.MAX_VALUE;

    private ReplayModes() {}
}
