package io.fencegate.sequencer.snapshot;

/**
 * Thrown when a snapshot cannot be written, or is incomplete, inconsistent or of an unknown format. A node must not
 * start from such a snapshot.
 */
public final class SnapshotException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SnapshotException(final String message) {
        super(message);
    }

    SnapshotException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
