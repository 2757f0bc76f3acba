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

    private HistoryTrimmedException(final String prefix, final String details) {
        super(
                new Explanation(
                        "Retention has removed the part of the journal at which the feed continues",
                        "Look for its records in a backup. To accept the gap, start the feed at 'first'."),
                Verdict.TRIMMED,
                prefix,
                0,
                details);
        firstOffset = -1;
    }

    /**
     * Creates the refusal of a feed that retention has overtaken.
     *
     * @param prefix the feed's prefix, which becomes the {@link #resource()}
     * @param details details as {@code name=value} pairs
     * @return the exception
     */
    public static HistoryTrimmedException ofFeed(final String prefix, final String details) {
        return new HistoryTrimmedException(prefix, details);
    }

    /** {@return the lowest offset that can be read; -1 for a feed} */
    public long firstOffset() {
        return firstOffset;
    }
}
