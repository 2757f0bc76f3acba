package io.fencegate.client.error;

import io.fencegate.core.grant.Verdict;

/**
 * Thrown when a conditional write names another offset than the resource's next one, or a trim or a read names a higher
 * one. Nothing was changed, and the writer or lock stays usable.
 */
public final class OffsetMismatchException extends RefusedException {
    private static final long serialVersionUID = 1L;

    /** The offset in the request. */
    private final long requestedOffset;

    /** The resource's next offset. */
    private final long nextOffset;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param token the request's token, or 0 if it had none
     * @param requestedOffset the offset in the request
     * @param nextOffset the resource's next offset
     */
    public OffsetMismatchException(
            final String resource, final long token, final long requestedOffset, final long nextOffset) {
        super(
                token == 0 ? Explanation.READ_ABOVE_NEXT : Explanation.of(Verdict.OFFSET_MISMATCH),
                Verdict.OFFSET_MISMATCH,
                resource,
                token,
                "requestedOffset=" + requestedOffset + " nextOffset=" + nextOffset);
        this.requestedOffset = requestedOffset;
        this.nextOffset = nextOffset;
    }

    /** {@return the offset in the request} */
    public long requestedOffset() {
        return requestedOffset;
    }

    /** {@return the offset that the resource's next record gets; 0 if it has none} */
    public long nextOffset() {
        return nextOffset;
    }
}
