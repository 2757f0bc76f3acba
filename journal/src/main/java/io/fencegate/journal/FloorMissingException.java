package io.fencegate.journal;

import java.nio.file.Path;

/** Thrown when the journal is missing or is a copy, and no {@link Floor} was specified. No records were changed. */
public final class FloorMissingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Internal: creates the exception.
     *
     * @param directory the journal's
     * @param reason why fences may be missing
     */
    public FloorMissingException(final Path directory, final String reason) {
        super("a token floor is required because fences may be missing: directory=" + directory + " reason: " + reason);
    }

    /** Returns the exception for a journal whose files were copied. */
    public static FloorMissingException ofCopy(final Path directory) {
        return new FloorMissingException(directory, "this journal is a copy, and the original may have newer fences");
    }
}
