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
     * @param offset of the record
     * @param cause what the state threw
     */
    public StateFailedException(final String resource, final long offset, final Throwable cause) {
        this(
                new Explanation(
                        "The log's state failed on a stored record",
                        "Change its apply method to accept that record, and open the log again with an empty state."),
                resource,
                offset,
                cause);
    }

    private StateFailedException(
            final Explanation explanation, final String resource, final long offset, final Throwable cause) {
        super(explanation, "resource=" + resource + " offset=" + offset + " cause=" + cause, cause);
        this.offset = offset;
    }

    /**
     * Creates the exception for a failure of {@code load}.
     *
     * @param resource the resource name
     * @param offset of the snapshot's first chunk
     * @param cause what the state threw
     * @return the exception
     */
    public static StateFailedException ofSnapshot(final String resource, final long offset, final Throwable cause) {
        return new StateFailedException(
                new Explanation(
                        "The log's state failed to load a snapshot",
                        "If load is at fault, fix it. If save is, stop the standbys and then the holder, because the"
                                + " next snapshot of any of them trims the history. Fix save, and open the log with state.withoutSnapshot("
                                + offset
                                + ") to start from the previous snapshot and the records since."),
                resource,
                offset,
                cause);
    }

    /** {@return the offset of the record, or of the snapshot's first chunk} */
    public long offset() {
        return offset;
    }
}
