package io.fencegate.client.error;

import io.fencegate.core.grant.Token;

/** Thrown when a lock is no longer held. A write that fails with this exception was not written. */
public final class LockLostException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /** The lock's name. */
    private final String resource;

    /** The token under which the lock was held. */
    private final long token;

    /**
     * Creates the exception.
     *
     * @param resource the lock's name
     * @param token the token under which the lock was held
     * @param reason a clause that follows "because"
     * @param cause the server's refusal, or null
     */
    public LockLostException(final String resource, final long token, final String reason, final Throwable cause) {
        super(
                "The lock was lost because " + reason + ": resource=" + resource + " token=" + Token.describe(token)
                        + ". Stop the work that it guards and release it.",
                cause);
        this.resource = resource;
        this.token = token;
    }

    /** {@return the lock's name} */
    public String resource() {
        return resource;
    }

    /** {@return the token under which the lock was held} */
    public long token() {
        return token;
    }
}
