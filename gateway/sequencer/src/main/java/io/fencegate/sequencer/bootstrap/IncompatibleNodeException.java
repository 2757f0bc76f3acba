package io.fencegate.sequencer.bootstrap;

/**
 * Thrown when a node's configuration, keys or release do not match the log. The node must stop, because its responses
 * would differ from those of the other nodes. The one-line message names the remedy.
 */
public final class IncompatibleNodeException extends RuntimeException {
    /** What does not match. */
    public enum Mismatch {
        /** The node's limits, tick interval or member count differ, or it does not support the feature level. */
        CONFIGURATION,
        /** The node lacks a live seal key. */
        KEY
    }

    private static final long serialVersionUID = 1L;

    private final Mismatch mismatch;

    IncompatibleNodeException(final Mismatch mismatch, final String message) {
        super(message);
        this.mismatch = mismatch;
    }

    public Mismatch mismatch() {
        return mismatch;
    }
}
