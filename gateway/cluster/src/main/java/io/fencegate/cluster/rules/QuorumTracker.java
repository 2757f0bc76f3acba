package io.fencegate.cluster.rules;

import java.util.Arrays;

/**
 * Finds the log position that a majority has confirmed in the leader's term.
 *
 * <p>Aeron's own commit position is not enough to acknowledge a write. It also counts positions that members report for
 * the log of an older term, and members that have since voted for another leader. Here a member counts only if it
 * follows this term and has taken part in no later election. The same holds for the answers to {@link Rounds}.
 *
 * <p>One thread; does not allocate.
 */
public final class QuorumTracker {
    public static final long NO_TERM = -1;

    private final int memberId;
    private final long[] positions;
    private final long[] rounds;
    private final long[] spareLengths;
    private final boolean[] areLowOnSpace;
    private final boolean[] doDiffer;
    private long term = NO_TERM;
    private long voteTermHighest = NO_TERM;
    private long confirmedRound;
    private int fastestMembers;
    private int membersWithoutRounds;

    /**
     * Creates a tracker for a member that does not lead.
     *
     * @param memberId this member
     * @param members the size of the cluster
     */
    public QuorumTracker(final int memberId, final int members) {
        this.memberId = memberId;
        positions = new long[members];
        rounds = new long[members];
        spareLengths = new long[members];
        areLowOnSpace = new boolean[members];
        doDiffer = new boolean[members];
    }

    /**
     * Forgets all confirmations.
     *
     * @param leadingTerm the term in which this member now leads, or {@link #NO_TERM}
     */
    public void onTerm(final long leadingTerm) {
        term = leadingTerm;
        voteTermHighest = leadingTerm;
        Arrays.fill(positions, 0);
        Arrays.fill(spareLengths, 0);
        Arrays.fill(areLowOnSpace, false);
        Arrays.fill(doDiffer, false);
        Arrays.fill(rounds, 0);
        // A member that votes stops leading first, so the leader answers every round for as long as the term lasts.
        rounds[memberId] = term == NO_TERM ? 0 : Long.MAX_VALUE;
        confirmedRound = reachedByQuorum(rounds);
        fastestMembers = 0;
        membersWithoutRounds = 0;
    }

    /**
     * Takes a member's confirmation, which may be this member's own.
     *
     * @param member the sender
     * @param logTerm the term whose leader it follows
     * @param voteTerm the highest term in which it was a candidate or was asked to vote
     * @param logPosition up to which that leader's log is on its disk
     * @param isLowOnSpace whether its disk is nearly full
     */
    public void onConfirmation(
            final int member,
            final long logTerm,
            final long voteTerm,
            final long logPosition,
            final boolean isLowOnSpace) {
        if (term == NO_TERM || logTerm != term) {
            return;
        }
        voteTermHighest = Math.max(voteTermHighest, voteTerm);
        areLowOnSpace[member] = isLowOnSpace;
        if (voteTerm <= term) {
            positions[member] = Math.max(positions[member], logPosition);
        }
    }

    /** {@return the highest log position that this member and enough others for a majority have confirmed, or 0} */
    public long confirmedPosition() {
        return reachedByQuorum(positions);
    }

    /**
     * Takes a follower's answer to a round.
     *
     * @param member the sender
     * @param logTerm the term whose leader it followed when it received the round
     * @param voteTerm the highest term in which it had been a candidate or had been asked to vote
     * @param round the round's number
     */
    public void onAnswer(final int member, final long logTerm, final long voteTerm, final long round) {
        if (term == NO_TERM || logTerm != term || voteTerm > term) {
            return;
        }
        rounds[member] = Math.max(rounds[member], round);
        final long reached = reachedByQuorum(rounds);
        if (reached > confirmedRound) {
            confirmedRound = reached;
            fastestMembers = 0;
            for (int other = 0; other < rounds.length; other++) {
                fastestMembers |= rounds[other] >= reached ? 1 << other : 0;
            }
        }
    }

    /** {@return the last round that a majority has answered in this term, or 0; the maximum for an only member} */
    public long confirmedRound() {
        return confirmedRound;
    }

    /** {@return the first majority that answered that round, with one bit for each member ID} */
    public int fastestMembers() {
        return fastestMembers;
    }

    /** Notes whether a follower that has sent a confirmation answers rounds. One of release 0.5.0 does not. */
    public void onRoundSupport(final int member, final long logTerm, final boolean answersRounds) {
        if (logTerm == term) {
            membersWithoutRounds = membersWithoutRounds & ~(1 << member) | (answersRounds ? 0 : 1 << member);
        }
    }

    /** {@return whether all followers that have reported in this term answer rounds} */
    public boolean areRoundsAnswered() {
        return membersWithoutRounds == 0;
    }

    /** Notes how many bytes of its disk reserve a member, which may be this one, can spare for snapshots. */
    public void onSpareLength(final int member, final long logTerm, final long spareLength) {
        if (logTerm == term) {
            spareLengths[member] = spareLength;
        }
    }

    /** {@return the bytes that this member and enough others for a majority can spare} */
    public long spareLength() {
        return reachedByQuorum(spareLengths);
    }

    /** {@return whether a majority is low on space; a minority stops when it runs out, and the others go on} */
    public boolean isLowOnSpace() {
        return isMajority(areLowOnSpace);
    }

    /** Notes that a follower's state at the start of {@code logTerm} was not its leader's. */
    public void onDiffers(final int member, final long logTerm) {
        doDiffer[member] |= term != NO_TERM && logTerm == term;
    }

    /**
     * Notes that a follower has no fingerprint of {@code logTerm}. Unless a majority has already confirmed in that term,
     * only an election lets the follower take part in the decision, so this leader becomes outdated.
     */
    public void onCannotCompare(final long logTerm) {
        if (term != NO_TERM && logTerm == term && confirmedPosition() == 0) {
            voteTermHighest = Math.max(voteTermHighest, term + 1);
        }
    }

    /** {@return whether a majority has reported a difference in this term, so that the leader is the one that has diverged} */
    public boolean isContradicted() {
        return isMajority(doDiffer);
    }

    /** {@return whether a follower can confirm nothing until there is an election, as when it knows a later term} */
    public boolean isOutdated() {
        return voteTermHighest > term;
    }

    /** {@return the highest term that a follower has reported or needs} */
    public long voteTermHighest() {
        return voteTermHighest;
    }

    /** {@return the term in which this member leads, or {@link #NO_TERM}} */
    public long term() {
        return term;
    }

    private long reachedByQuorum(final long[] values) {
        long reached = 0;
        for (final long candidate : values) {
            if (candidate > reached && isMajority(countFrom(values, candidate))) {
                reached = candidate;
            }
        }
        return Math.min(reached, values[memberId]);
    }

    private static int countFrom(final long[] values, final long least) {
        int count = 0;
        for (final long other : values) {
            count += other >= least ? 1 : 0;
        }
        return count;
    }

    private boolean isMajority(final boolean[] members) {
        int count = 0;
        for (final boolean isCounted : members) {
            count += isCounted ? 1 : 0;
        }
        return isMajority(count);
    }

    private boolean isMajority(final int count) {
        return count > positions.length / 2;
    }
}
