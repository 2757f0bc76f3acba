package io.fencegate.journal;

import java.nio.file.Path;

/** Thrown when a gateway or a repair has locked the journal. */
public final class JournalInUseException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception that names the lock's holder.
     *
     * @param directory the journal directory
     * @param writer the holder, as recorded in the lock file
     */
    public JournalInUseException(final Path directory, final String writer) {
        this("journal is in use by another gateway: directory=" + directory + " writer=" + writer);
    }

    private JournalInUseException(final String message) {
        super(message);
    }

    /** Creates the exception for a journal that another process is recovering or truncating. */
    static JournalInUseException starting(final Path directory, final String writer) {
        return new JournalInUseException(
                "the journal is being recovered by a starting gateway, or truncated: directory=" + directory
                        + " writer=" + writer + "; try again when that has finished");
    }
}
