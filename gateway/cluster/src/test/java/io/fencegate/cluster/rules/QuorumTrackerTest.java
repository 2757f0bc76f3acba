package io.fencegate.cluster.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Which confirmations count, on member 0 as the leader of term 2. */
class QuorumTrackerTest {
    @Test
    void aMajorityOfFiveIsTheLeaderAndTwoFollowers() {
        final QuorumTracker tracker = leaderOf(5);
        tracker.onConfirmation(1, 2, 2, 900, false);
        assertEquals(0, tracker.confirmedPosition());
        tracker.onConfirmation(2, 2, 2, 300, false);
        assertEquals(300, tracker.confirmedPosition());
        tracker.onConfirmation(3, 2, 1, 2000, false);
        tracker.onConfirmation(4, 2, 2, 2000, false);
        tracker.onConfirmation(2, 2, 2, 2000, false);
        assertEquals(1000, tracker.confirmedPosition(), "the leader's own log bounds it");
    }

    @Test
    void aPositionInAnOlderTermsLogDoesNotCount() {
        final QuorumTracker tracker = leaderOf(3);
        tracker.onConfirmation(2, 1, 1, 1000, false);
        assertEquals(0, tracker.confirmedPosition());
        assertFalse(tracker.isOutdated());
    }

    @Test
    void aFollowerThatCannotCompareDeposesOnlyALeaderThatNoMajorityHasConfirmed() {
        final QuorumTracker unconfirmed = leaderOf(3);
        unconfirmed.onCannotCompare(1);
        assertFalse(unconfirmed.isOutdated(), "a report counts only in its term");
        unconfirmed.onCannotCompare(2);
        assertTrue(unconfirmed.isOutdated());
        assertEquals(3, unconfirmed.voteTermHighest());

        final QuorumTracker confirmed = leaderOf(3);
        confirmed.onConfirmation(1, 2, 2, 900, false);
        confirmed.onCannotCompare(2);
        assertFalse(confirmed.isOutdated());
    }

    @Test
    void aFollowerThatVotedInALaterTermDoesNotCountAndDeposesTheLeader() {
        final QuorumTracker tracker = leaderOf(3);
        tracker.onConfirmation(1, 2, 5, 1000, false);
        assertEquals(0, tracker.confirmedPosition());
        assertTrue(tracker.isOutdated());
        assertEquals(5, tracker.voteTermHighest());
    }

    @Test
    void aNewTermStartsWithoutConfirmations() {
        final QuorumTracker tracker = leaderOf(3);
        tracker.onConfirmation(1, 2, 2, 1000, false);
        tracker.onTerm(3);
        tracker.onConfirmation(0, 3, 3, 1000, false);
        assertEquals(0, tracker.confirmedPosition());
    }

    @Test
    void spaceIsLowOnlyForAMajority() {
        final QuorumTracker tracker = leaderOf(3);
        tracker.onConfirmation(0, 2, 2, 1000, true);
        assertFalse(tracker.isLowOnSpace());
        tracker.onConfirmation(1, 2, 2, 1000, true);
        assertTrue(tracker.isLowOnSpace());
    }

    @Test
    void snapshotsGetWhatTheLeaderAndAMajorityCanSpare() {
        final QuorumTracker tracker = leaderOf(3);
        tracker.onSpareLength(0, 2, 900);
        tracker.onSpareLength(1, 1, 900);
        assertEquals(0, tracker.spareLength(), "no follower has reported in this term");
        tracker.onSpareLength(1, 2, 100);
        tracker.onSpareLength(2, 2, 300);
        assertEquals(300, tracker.spareLength());
        tracker.onSpareLength(0, 2, 50);
        assertEquals(50, tracker.spareLength());
    }

    private static QuorumTracker leaderOf(final int members) {
        final QuorumTracker tracker = new QuorumTracker(0, members);
        tracker.onTerm(2);
        tracker.onConfirmation(0, 2, 2, 1000, false);
        return tracker;
    }
}
