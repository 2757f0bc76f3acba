package io.fencegate.client.error;

import io.fencegate.core.grant.Verdict;

/**
 * Thrown when the token is below the resource's fence; the grant can never write again. Usually the lease ended and a
 * newer holder opened the resource. If {@link #fenceClientId()} is 0, the fence is instead the token floor set when the
 * gateway was restored or replaced, or the highest fence that it has reclaimed.
 */
public final class StaleTokenException extends FencedException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param ourToken the caller's token
     * @param fenceToken the token that fences the caller, or 0 if none was reported
     * @param fenceClientId the client ID of the fencing grant, or 0 if there is none
     * @param proof the gateway's proof; 0 without a seal key, and for a refused write
     */
    public StaleTokenException(
            final String resource,
            final long ourToken,
            final long fenceToken,
            final long fenceClientId,
            final long proof) {
        super(Verdict.STALE_TOKEN, resource, ourToken, fenceToken, fenceClientId, proof);
    }
}
