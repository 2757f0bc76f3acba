package io.fencegate.cluster.integrity;

import java.nio.file.Path;

/** Thrown when one file of a node's Raft directory is corrupt or missing. */
public final class CorruptFileException extends DamagedDirectoryException {
    private static final long serialVersionUID = 1L;

    private final String file;
    private final String reason;

    /** Creates an exception that names the file and describes the damage. */
    public CorruptFileException(final Path file, final String reason) {
        super("a cluster file is damaged: file=" + file + " reason=" + reason);
        this.file = file.toString();
        this.reason = reason;
    }

    /** {@return the damaged file} */
    public Path file() {
        return Path.of(file);
    }

    /** {@return a description of the damage} */
    public String reason() {
        return reason;
    }
}
