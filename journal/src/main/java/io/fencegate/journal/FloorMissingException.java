package io.fencegate.journal;

import java.nio.file.Path;

/** Thrown when the journal is missing or is a copy, and no {@link Floor} was specified. No records were changed. */
public final class FloorMissingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The {@code reason} describes why fences may be missing. */
    FloorMissingException(final Path directory, final String reason) {
        super("a token floor is required because fences may be missing: directory=" + directory + " reason: " + reason);
    }
}
