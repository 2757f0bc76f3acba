package io.fencegate.client.error;

import io.fencegate.core.grant.Verdict;

/**
 * Thrown instead of a trim that would leave a replicated log without a snapshot at its first offset, so that a new
 * standby could not start. The client has sent nothing. The verdict is {@code NOT_ALLOWED}.
 */
public final class UnsafeTrimException extends RefusedException {
    private static final long serialVersionUID = 1L;

    /** The highest offset, below the requested one, before which a trim is safe. */
    private final long safeOffset;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param before the requested offset
     * @param safeOffset the offset of the newest complete snapshot below it, or 0
     */
    public UnsafeTrimException(final String resource, final long before, final long safeOffset) {
        super(
                new Explanation(
                        "The resource is a replicated log, and a new standby could not start after this trim",
                        "Let the log's holder take a snapshot, or trim before safeOffset. forceTrim skips this check."),
                Verdict.NOT_ALLOWED,
                resource,
                0,
                "before=" + before + " safeOffset=" + safeOffset);
        this.safeOffset = safeOffset;
    }

    /** {@return the offset of the newest complete snapshot below the requested one, or 0 if there is none} */
    public long safeOffset() {
        return safeOffset;
    }
}
