package io.fencegate.journal.kept;

import java.io.IOException;

/** Internal: a kept file was not written, because it would not fit on the disk. */
public final class NoSpaceException extends IOException {
    private static final long serialVersionUID = 1L;

    NoSpaceException(final long length, final long freeLength) {
        super("no space for a copy of the records that must be kept: length=" + length + " free=" + freeLength
                + "; free some space, and keep journal.free.floor at twice the segment length or more");
    }

    /** Returns whether a failure is such an exception, or wraps one. */
    public static boolean isCauseOf(final Exception failure) {
        return failure instanceof NoSpaceException || failure.getCause() instanceof NoSpaceException;
    }
}
