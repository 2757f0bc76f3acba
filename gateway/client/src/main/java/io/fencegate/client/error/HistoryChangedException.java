package io.fencegate.client.error;

import io.fencegate.core.grant.Verdict;

/**
 * Thrown when the records that a reader has seen are no longer the start of its resource: the resource was deleted, or
 * the gateway has lost some of them. The verdict is {@code HISTORY_CHANGED}.
 */
public final class HistoryChangedException extends RefusedException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param offset the offset at which the reader wanted to continue
     */
    public HistoryChangedException(final String resource, final long offset) {
        this(resource, offset, "");
    }

    private HistoryChangedException(final String resource, final long offset, final String moreAdvice) {
        super(
                new Explanation(
                        "The resource was deleted, or the gateway has lost records that were read",
                        "Discard what was built from them, and read again from the start." + moreAdvice),
                Verdict.HISTORY_CHANGED,
                resource,
                0,
                offset < 0 ? "" : "offset=" + offset);
    }

    private HistoryChangedException(final Explanation explanation, final String prefix, final String details) {
        super(explanation, Verdict.HISTORY_CHANGED, prefix, 0, details);
    }

    /**
     * Creates the refusal of a feed's bookmark.
     *
     * @param prefix the feed's prefix, which becomes the {@link #resource()}
     * @param details details as {@code name=value} pairs
     * @return the exception
     */
    public static HistoryChangedException ofFeed(final String prefix, final String details) {
        return new HistoryChangedException(
                new Explanation(
                        "The journal does not have the history that leads to the feed's bookmark",
                        "It has lost records, was restored or split, or belongs to another deployment. Discard what was"
                                + " built from the feed, and start it again."),
                prefix,
                details);
    }

    /**
     * Creates the refusal of a plain offset that the connection has returned for an earlier history.
     *
     * @param resource the resource name
     * @param offset the offset at which the reader wanted to start
     * @return the exception
     */
    public static HistoryChangedException ofReturnedOffset(final String resource, final long offset) {
        return new HistoryChangedException(
                resource,
                offset,
                " An earlier read on this connection returned this offset. If yours is from a later receipt, list or exception,"
                        + " read from Bookmark.at(" + offset + ").");
    }
}
