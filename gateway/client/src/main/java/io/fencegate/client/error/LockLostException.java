package io.fencegate.client.error;

import io.fencegate.core.grant.Token;

/** A lock is no longer held. A write that fails with this exception was not written. */
public final class LockLostException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /** The lock's name. */
    private final String resource;

    /** The token of the tenure that ended. */
    private final long token;

    /**
     * Creates the exception.
     *
     * @param resource the lock's name
     * @param token the token of the tenure that ended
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

    /** {@return the token of the tenure that ended} */
    public long token() {
        return token;
    }
}
