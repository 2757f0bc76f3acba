package io.fencegate.client.log;

/**
 * Starting points of a read or a follow, in place of an offset. Every other negative number is refused, including the -1
 * of a receipt that has no offset.
 */
public final class Offsets {
    /** The lowest offset from which a read may start. */
    public static final long FIRST = Long.MIN_VALUE + (1L << 32);

    /** The offset that the next record gets. */
    public static final long NEXT = Long.MIN_VALUE + (2L << 32);

    private Offsets() {}
}
