package io.fencegate.journal.backup;

import java.nio.file.Path;

/** Internal: a directory that a backup or restore was given holds something else than it needs. */
public final class UnusableDirectoryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problem what is wrong
     * @param directory where
     */
    public UnusableDirectoryException(final String problem, final Path directory) {
        super(problem + ": dir=" + directory);
    }
}
