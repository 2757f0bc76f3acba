package io.fencegate.journal.recovery;

/**
 * Public API: thrown when a directory is not a journal that this release can use. It may hold no journal, unrelated
 * files or an unsupported format, or be on a network file system.
 */
public final class JournalForeignException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception that names the rejected path.
     *
     * @param file the path of the file or directory
     * @param reason a human-readable description, with values as {@code name=value}
     */
    public JournalForeignException(final String file, final String reason) {
        super("not a usable journal: file=" + file + " reason: " + reason);
    }
}
