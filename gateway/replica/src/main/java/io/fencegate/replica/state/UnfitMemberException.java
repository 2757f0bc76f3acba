package io.fencegate.replica.state;

/** Thrown when a member's settings or directory do not fit its cluster. The message names the remedy. */
public final class UnfitMemberException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnfitMemberException(final String message) {
        super(message);
    }
}
