package io.fencegate.cluster.integrity;

/** Thrown when a node's Raft directory is incomplete or corrupt. The node can start again once it is set aside. */
public class DamagedDirectoryException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message. */
    public DamagedDirectoryException(final String message) {
        super(message);
    }
}
