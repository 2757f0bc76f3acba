package io.fencegate.sequencer;

/** Thrown when another running node or media driver is using one of a node's directories. */
public final class SequencerInUseException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SequencerInUseException(final String message) {
        super(message);
    }
}
