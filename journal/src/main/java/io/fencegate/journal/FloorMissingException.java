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
}
