package io.fencegate.proxy.command;

import io.fencegate.proxy.backend.Failure;

/** Refuses a command before it reaches the backend. The message repeats no argument, which might be a secret. */
final class RefusedCommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String verdict;

    RefusedCommandException(final String verdict, final String message) {
        super(message, null, false, false);
        this.verdict = verdict;
    }

    Failure failure() {
        return new Failure(verdict, getMessage());
    }
}
