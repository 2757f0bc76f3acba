package io.fencegate.journal.recovery;

/**
 * Public API: thrown when synced records are damaged, missing or out of order, or contradict the fence log. Use
 * {@code fencegate journal repair} to see what a repair would lose.
 */
public final class JournalCorruptException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The path of the damaged file or directory. */
    private final String file;

    /** The first position or offset that cannot be trusted. */
    private final long position;

    /** The description of the damage. */
    private final String reason;

    /**
     * Creates an exception that locates the damage.
     *
     * @param file the path of the damaged file or directory
     * @param position the first journal position or fence log offset that cannot be trusted
     * @param reason a human-readable description, with values as {@code name=value}
     */
    public JournalCorruptException(final String file, final long position, final String reason) {
        super("journal is corrupt: file=" + file + " position=" + position + " reason: " + reason);
        this.file = file;
        this.position = position;
        this.reason = reason;
    }

    /** {@return the path of the damaged file or directory} */
    public String file() {
        return file;
    }

    /** {@return the first journal position or fence log offset that cannot be trusted} */
    public long position() {
        return position;
    }

    /** {@return a human-readable description of the damage, whose wording may change between releases} */
    public String reason() {
        return reason;
    }
}
