package io.fencegate.client.log;

import io.fencegate.codecs.FetchModes;

/** Starting points of a read or a follow, in place of an offset. */
public final class Offsets {
    /** The lowest offset that can still be read. */
    public static final long FIRST = FetchModes.OFFSET_FIRST;

    /** The offset that the next record gets. */
    public static final long NEXT = FetchModes.OFFSET_NEXT;

    private Offsets() {}
}
