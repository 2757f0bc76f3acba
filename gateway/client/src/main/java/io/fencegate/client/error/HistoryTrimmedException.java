package io.fencegate.client.error;

import io.fencegate.core.grant.Verdict;

/**
 * Thrown when the next record of a read is below the resource's first offset. A trim or retention raises that offset, and
 * so does an upgrade that cannot tell whether retention has removed records. The verdict is {@code TRIMMED}.
 */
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
                                "The state cannot be recovered, because the records before the first offset are"
                                        + " missing or unknown, and no snapshot replaces them",
                                "Take over from a standby that has the state, or restore a backup.")
                        : new Explanation(
                                "The offset is below the resource's first offset",
                                "Earlier records were trimmed or removed by retention, or an upgrade could not rule"
                                        + " that out. Read the rest from Offsets.FIRST."),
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
