package io.fencegate.client.error;

/**
 * Thrown when a replicated log's state has thrown from {@code apply} or {@code load}. The state may be half updated, so
 * the log has stopped and has given up its lock. The record itself is stored.
 */
public final class StateFailedException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /** The offset of the record or snapshot. */
    private final long offset;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param offset of the record, or of the snapshot's first chunk
     * @param cause what the state threw
     */
    public StateFailedException(final String resource, final long offset, final Throwable cause) {
        super(
                new Explanation(
                        "The log's state failed on a stored record or snapshot",
                        "Change its apply or load method to accept that data, and open the log again with an empty state."),
                "resource=" + resource + " offset=" + offset + " cause=" + cause,
                cause);
        this.offset = offset;
    }

    /** {@return the offset of the record, or of the snapshot's first chunk} */
    public long offset() {
        return offset;
    }
}
