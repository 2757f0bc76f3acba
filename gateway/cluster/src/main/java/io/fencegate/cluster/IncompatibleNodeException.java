package io.fencegate.cluster;

/**
 * Thrown by a service whose configuration, keys or release do not match the log. The node must stop, because its
 * responses would differ from those of the other nodes.
 */
public final class IncompatibleNodeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose one-line message names the remedy. */
    public IncompatibleNodeException(final String message) {
        super(message);
    }
}
