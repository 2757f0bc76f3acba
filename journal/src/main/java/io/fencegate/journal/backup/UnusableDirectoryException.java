package io.fencegate.journal.backup;

import java.nio.file.Path;

/** Internal: thrown when a directory given to a backup or restore is missing, in use or has the wrong content. */
public final class UnusableDirectoryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnusableDirectoryException(final String problem, final Path directory) {
        super(problem + ": dir=" + directory);
    }
}
