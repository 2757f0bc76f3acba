package io.fencegate.journal;

import java.nio.file.Path;

/** Another process is at work on this journal: its gateway, or an operator's cut. Nothing was changed. */
public final class JournalInUseException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Says who writes.
     *
     * @param directory of the journal
     * @param writer what the lock file tells of its holder
     */
    public JournalInUseException(final Path directory, final String writer) {
        this("journal is in use by another gateway: directory=" + directory + " writer=" + writer);
    }

    private JournalInUseException(final String message) {
        super(message);
    }

    /** A start is under way, which moves what is to be read. */
    static JournalInUseException starting(final Path directory, final String writer) {
        return new JournalInUseException(
                "the journal is being recovered by a starting gateway, or truncated: directory=" + directory
                        + " writer=" + writer + "; try again when that has finished");
    }
}
