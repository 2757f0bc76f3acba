package io.fencegate.cluster;

/** Thrown when another running node or media driver is using one of a node's directories. */
public final class DirectoryInUseException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DirectoryInUseException(final String message) {
        super(message);
    }
}
