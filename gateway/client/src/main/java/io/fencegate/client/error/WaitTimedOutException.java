package io.fencegate.client.error;

import io.fencegate.core.grant.LeaseVerdict;

/** Thrown when the lease did not become free within the requested wait. */
public final class WaitTimedOutException extends LeaseRefusedException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param currentToken the current holder's token, or 0 if none or unknown
     */
    public WaitTimedOutException(final String resource, final long currentToken) {
        super(LeaseVerdict.WAIT_TIMED_OUT, resource, currentToken);
    }
}
