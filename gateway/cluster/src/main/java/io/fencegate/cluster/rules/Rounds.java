package io.fencegate.cluster.rules;

import java.util.concurrent.TimeUnit;

/**
 * Numbers the rounds by which a leader confirms its term without a log entry, and decides whom to ask. A round that a
 * majority has answered proves that no later leader had acknowledged anything when it was started. Time decides only
 * who is asked.
 *
 * <p>A round normally goes to as few followers as a majority needs: those that answered first when all were last asked.
 * Sets of members have one bit for each member ID.
 *
 * <p>One thread; does not allocate. Keep it for as long as the member runs, so that no number is used twice in a term.
 */
public final class Rounds {
    /** All followers are asked if the chosen ones have not answered in this time. */
    public static final long PATIENCE_MS = 4;

    /** The interval at which followers are chosen again, and at which a round that all have been asked is repeated. */
    static final long ASK_ALL_INTERVAL_MS = 100;

    private final int followers;
    private boolean areAnswered;
    private int chosen;
    private long started;
    private long confirmed;
    private long sent;
    private long sentNs;
    private long askedAllNs;
    private boolean isRepeated;

    /** Creates the rounds of one member of a cluster of {@code members}. */
    public Rounds(final int memberId, final int members) {
        followers = (1 << members) - 1 & ~(1 << memberId);
    }

    /**
     * Takes the results of the {@link QuorumTracker} for the term in which this member leads.
     *
     * @param areRoundsAnswered whether all followers that have reported answer rounds
     * @param confirmedRound the last round that a majority has answered
     * @param fastestMembers that majority
     */
    public void onQuorum(final boolean areRoundsAnswered, final long confirmedRound, final int fastestMembers) {
        areAnswered = areRoundsAnswered;
        confirmed = Math.max(confirmed, Math.min(confirmedRound, started));
        chosen = fastestMembers & followers;
    }

    /** {@return whether rounds can be used; if not, only a log entry confirms the term} */
    public boolean areAnswered() {
        return areAnswered;
    }

    /** Starts a round, and returns its number. */
    public long start() {
        return ++started;
    }

    /** {@return the number of the last round, or 0} */
    public long started() {
        return started;
    }

    /** {@return the number of the last round that a majority has answered, or 0} */
    public long confirmed() {
        return confirmed;
    }

    /** Returns the followers to which the caller must now send the last round. */
    public int takeRecipients(final long nowNs) {
        final boolean isNew = sent < started;
        if (confirmed == started
                || !isNew && !hasElapsed(sentNs, isRepeated ? ASK_ALL_INTERVAL_MS : PATIENCE_MS, nowNs)) {
            return 0;
        }
        sent = started;
        sentNs = nowNs;
        isRepeated = !isNew;
        if (isNew && chosen != 0 && !hasElapsed(askedAllNs, ASK_ALL_INTERVAL_MS, nowNs)) {
            return chosen;
        }
        askedAllNs = nowNs;
        return followers;
    }

    /** {@return whether {@link #takeRecipients} has to be called within {@link #PATIENCE_MS}} */
    public boolean isRepeatNear() {
        return confirmed < started && !isRepeated;
    }

    private static boolean hasElapsed(final long sinceNs, final long durationMs, final long nowNs) {
        return nowNs - sinceNs >= TimeUnit.MILLISECONDS.toNanos(durationMs);
    }
}
