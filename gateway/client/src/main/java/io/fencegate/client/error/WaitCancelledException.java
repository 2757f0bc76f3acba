package io.fencegate.client.error;

import io.fencegate.core.grant.LeaseVerdict;

/** Thrown when an acquire was cancelled before the lease was granted. */
public final class WaitCancelledException extends LeaseRefusedException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     */
    public WaitCancelledException(final String resource) {
        super(LeaseVerdict.WAIT_CANCELLED, resource, 0);
    }
}
