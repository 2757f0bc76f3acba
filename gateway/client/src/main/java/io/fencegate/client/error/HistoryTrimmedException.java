package io.fencegate.client.error;

import io.fencegate.core.grant.Verdict;

/** Thrown when a trim or retention has removed the next record of a read. The verdict is {@code TRIMMED}. */
public final class HistoryTrimmedException extends RefusedException {
    private static final long serialVersionUID = 1L;

    /** The lowest offset that can be read. */
    private final long firstOffset;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param firstOffset the lowest offset that can be read
     * @param needsSnapshot whether a snapshot at that offset would have let the read continue
     */
    public HistoryTrimmedException(final String resource, final long firstOffset, final boolean needsSnapshot) {
        super(
                needsSnapshot
                        ? new Explanation(
                                "The state cannot be recovered, because the records before the first offset were"
                                        + " removed and no snapshot replaces them",
                                "Take over from a standby that has the state, or restore a backup.")
                        : new Explanation(
                                "A trim or retention has removed the requested records",
                                "Read from the first offset that remains."),
                Verdict.TRIMMED,
                resource,
                0,
                "firstOffset=" + firstOffset);
        this.firstOffset = firstOffset;
    }

    /** {@return the lowest offset that can be read} */
    public long firstOffset() {
        return firstOffset;
    }
}
