package io.fencegate.cluster.quorum;

import io.fencegate.cluster.rules.QuorumTracker;
import io.fencegate.cluster.rules.Rounds;
import java.util.concurrent.atomic.AtomicLong;

/** The state of the confirmations, shared between the consensus thread and the service thread. */
public final class QuorumState {
    private final AtomicLong checkedPosition = new AtomicLong();
    private volatile long leadingTerm = QuorumTracker.NO_TERM;
    private volatile long confirmedPosition;
    private volatile long confirmedRound;
    private volatile int fastestMembers;
    private volatile boolean areRoundsAnswered;
    private volatile boolean isLowOnSpace;
    private volatile long spareLength;
    private volatile long confirmedLeadersTerm = QuorumTracker.NO_TERM;
    private volatile long contradictedTerm = QuorumTracker.NO_TERM;
    private volatile long joinPosition = Long.MAX_VALUE;
    private volatile long restoredPosition;
    private volatile TermStart ownStart = TermStart.NONE;
    private volatile TermStart leadersStart = TermStart.NONE;

    /** A service's fingerprint after the first entry of a term; 0 if it is unknown. */
    private record TermStart(long term, long fingerprint) {
        static final TermStart NONE = new TermStart(QuorumTracker.NO_TERM, 0);

        long fingerprintIn(final long wanted) {
            return term == wanted ? fingerprint : 0;
        }
    }

    /** {@return the term in which this member leads, or {@link QuorumTracker#NO_TERM}} */
    public long leadingTerm() {
        return leadingTerm;
    }

    /**
     * Returns the log position that a majority has confirmed.
     *
     * @param term in which the caller proposes
     * @return the position, or 0 if this member no longer leads that term
     */
    public long confirmedPosition(final long term) {
        final long position = confirmedPosition;
        return leadingTerm == term ? position : 0;
    }

    /** {@return the log position that a majority has confirmed to this member as leader, or 0} */
    public long confirmedPosition() {
        return confirmedPosition;
    }

    /** Passes the answers of a term on, unless this member no longer leads it. */
    void copyAnswers(final long term, final Rounds rounds) {
        final long round = confirmedRound;
        if (leadingTerm == term) {
            rounds.onQuorum(areRoundsAnswered, round, fastestMembers);
        }
    }

    /** Returns whether this member leads, and a response to an entry that ends at this position still has to wait. */
    public boolean isUnconfirmed(final long logPosition) {
        return leadingTerm != QuorumTracker.NO_TERM && logPosition > confirmedPosition;
    }

    /** {@return whether a majority is low on disk space} */
    public boolean isLowOnSpace() {
        return isLowOnSpace;
    }

    /** {@return the bytes of their disk reserve that this leader and a majority can spare for snapshots} */
    public long spareLength() {
        return spareLength;
    }

    /**
     * Notes that the service has applied an entry, and has found that the log before it is its leader's.
     *
     * @param logPosition the entry's end
     */
    public void onChecked(final long logPosition) {
        if (logPosition != checkedPosition.getPlain()) {
            checkedPosition.setRelease(logPosition);
        }
    }

    /** {@return the first commit position that this member has received from its leader, or else the maximum} */
    public long joinPosition() {
        return joinPosition;
    }

    /** Notes the position of the snapshot from which a service that compares fingerprints has started. */
    void onRestored(final long logPosition) {
        restoredPosition = logPosition;
    }

    /**
     * Returns whether the service has skipped the start of a term, and so has no fingerprint to compare in it.
     *
     * @param termBasePosition the log position at which the term starts
     */
    boolean hasSkippedTermStart(final long termBasePosition) {
        return restoredPosition > termBasePosition;
    }

    /**
     * Returns whether this follower may confirm in a term. It must have compared its state with the leader's, or, if it
     * cannot, know that a majority has.
     */
    boolean mayConfirm(final long term, final long termBasePosition) {
        return checkedPosition() > termBasePosition
                || hasSkippedTermStart(termBasePosition) && confirmedLeadersTerm == term;
    }

    void onTermStart(final long term, final long fingerprint) {
        ownStart = new TermStart(term, fingerprint);
    }

    long ownFingerprint(final long term) {
        return ownStart.fingerprintIn(term);
    }

    long leadersFingerprint(final long term) {
        return leadersStart.fingerprintIn(term);
    }

    /** Returns whether it is new. */
    boolean onLeadersFingerprint(final long term, final long fingerprint) {
        if (fingerprint == 0 || leadersStart.fingerprintIn(term) == fingerprint) {
            return false;
        }
        leadersStart = new TermStart(term, fingerprint);
        return true;
    }

    /** Returns whether both fingerprints of a term are known, and differ. */
    boolean differsFromLeader(final long term) {
        final long own = ownFingerprint(term);
        final long leaders = leadersFingerprint(term);
        return own != 0 && leaders != 0 && own != leaders;
    }

    /** Notes that a majority has the fingerprint of a term's leader. Returns whether that is new. */
    boolean onLeaderConfirmed(final long term) {
        if (confirmedLeadersTerm == term) {
            return false;
        }
        confirmedLeadersTerm = term;
        return true;
    }

    /**
     * Returns whether a majority started the term in another state than this member. A difference from the leader alone
     * does not show which of the two has diverged.
     */
    boolean differsFromMajority(final long term) {
        return contradictedTerm == term || confirmedLeadersTerm == term && differsFromLeader(term);
    }

    void onLeaderCommit(final long logPosition) {
        if (joinPosition == Long.MAX_VALUE) {
            joinPosition = logPosition;
        }
    }

    long checkedPosition() {
        return checkedPosition.getAcquire();
    }

    /** Returns whether anything changed. A position or round of a new term is published after that term. */
    boolean update(final QuorumTracker tracker) {
        if (tracker.isContradicted() && contradictedTerm != tracker.term()) {
            contradictedTerm = tracker.term();
            return true;
        }
        final long position = tracker.confirmedPosition();
        final boolean isLow = tracker.isLowOnSpace();
        if (isLow) {
            // Nothing waits for it, so it does not count as a change.
            spareLength = tracker.spareLength();
        }
        if (leadingTerm == tracker.term()
                && confirmedPosition == position
                && confirmedRound == tracker.confirmedRound()
                && areRoundsAnswered == tracker.areRoundsAnswered()
                && isLowOnSpace == isLow) {
            return false;
        }
        if (leadingTerm != tracker.term()) {
            confirmedPosition = 0;
            confirmedRound = 0;
            leadingTerm = tracker.term();
        }
        areRoundsAnswered = tracker.areRoundsAnswered();
        fastestMembers = tracker.fastestMembers();
        confirmedRound = tracker.confirmedRound();
        confirmedPosition = position;
        isLowOnSpace = isLow;
        return true;
    }
}
