package io.fencegate.client.error;

import io.fencegate.core.grant.Verdict;

/** Thrown when another client or session has opened the resource with the caller's token. */
public final class NotOwnerException extends FencedException {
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
    public NotOwnerException(
            final String resource,
            final long ourToken,
            final long fenceToken,
            final long fenceClientId,
            final long proof) {
        super(Verdict.NOT_OWNER, resource, ourToken, fenceToken, fenceClientId, proof);
    }
}
