package io.fencegate.codecs;

/** The bits of a record's {@code flags}, on the wire and in the journal. */
public final class RecordFlags {
    /** An ordinary record. */
    public static final int NONE = 0;

    /** The record is a chunk of a snapshot. */
    public static final int CHUNK = 1;

    /** With {@link #CHUNK}: the snapshot's first chunk. */
    public static final int CHUNK_FIRST = 2;

    /** With {@link #CHUNK}: the snapshot's last chunk. */
    public static final int CHUNK_LAST = 4;

    private RecordFlags() {}

    /** Returns whether a record may have these flags. */
    public static boolean isValid(final int flags) {
        return flags == NONE || (flags & ~(CHUNK_FIRST | CHUNK_LAST)) == CHUNK;
    }
}
