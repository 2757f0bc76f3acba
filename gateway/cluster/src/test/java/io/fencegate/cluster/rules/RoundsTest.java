package io.fencegate.cluster.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Whom member 0 asks as the leader of term 2, and which answers count. */
class RoundsTest {
    private static final int TERM = 2;

    private QuorumTracker tracker;
    private Rounds rounds;

    @Test
    void aRoundGoesToTheFollowerThatAnsweredFirstUntilAllAreAskedAgain() {
        lead(3);
        assertEquals(0b110, start(0));
        answer(2);
        answer(1);

        assertEquals(0b100, start(1));
        answer(2);
        assertEquals(2, rounds.confirmed());
        assertEquals(0, recipients(50), "an answered round is not repeated");

        assertEquals(0b110, start(Rounds.ASK_ALL_INTERVAL_MS));
        answer(1);
        assertEquals(0b010, start(Rounds.ASK_ALL_INTERVAL_MS + 1));
    }

    @Test
    void aSilentFollowerIsReplaced() {
        lead(3);
        start(0);
        answer(2);
        start(1);

        assertTrue(rounds.isRepeatNear());
        assertEquals(0, recipients(Rounds.PATIENCE_MS));
        assertEquals(0b110, recipients(1 + Rounds.PATIENCE_MS));
        assertFalse(rounds.isRepeatNear());
        assertEquals(0, recipients(Rounds.ASK_ALL_INTERVAL_MS));
        assertEquals(0b110, recipients(1 + Rounds.PATIENCE_MS + Rounds.ASK_ALL_INTERVAL_MS));

        answer(1);
        assertEquals(0b010, start(2 + Rounds.PATIENCE_MS + Rounds.ASK_ALL_INTERVAL_MS));
    }

    @Test
    void fiveMembersNeedTwoAnswers() {
        lead(5);
        assertEquals(0b11110, start(0));
        answer(4);
        answer(4);
        assertEquals(0, rounds.confirmed());
        answer(2);
        answer(1);

        assertEquals(1, rounds.confirmed());
        assertEquals(0b10100, start(1));
    }

    @Test
    void anOnlyMemberNeedsNoAnswer() {
        lead(1);
        assertEquals(0, start(0));
        takeAnswers();
        assertEquals(1, rounds.confirmed());
    }

    @Test
    void onlyAnAnswerToThisRoundInThisTermWithoutALaterVoteCounts() {
        lead(3);
        start(0);
        answer(1);
        start(1);

        tracker.onAnswer(2, TERM, TERM, 1);
        tracker.onAnswer(2, TERM - 1, TERM - 1, 2);
        tracker.onAnswer(2, TERM, TERM + 1, 2);
        tracker.onConfirmation(2, TERM, TERM, 1000, false);
        takeAnswers();
        assertEquals(1, rounds.confirmed());

        tracker.onTerm(QuorumTracker.NO_TERM);
        answer(2);
        assertEquals(1, rounds.confirmed(), "the member no longer leads");
    }

    @Test
    void roundsAreNotUsedWhileAFollowerIsKnownToLackThem() {
        lead(3);
        tracker.onRoundSupport(1, TERM, true);
        tracker.onRoundSupport(2, TERM, false);
        takeAnswers();
        assertFalse(rounds.areAnswered());

        tracker.onRoundSupport(2, TERM, true);
        takeAnswers();
        assertTrue(rounds.areAnswered());
    }

    private void lead(final int members) {
        tracker = new QuorumTracker(0, members);
        rounds = new Rounds(0, members);
        tracker.onTerm(TERM);
        takeAnswers();
    }

    private int start(final long nowMs) {
        rounds.start();
        return recipients(nowMs);
    }

    private int recipients(final long nowMs) {
        return rounds.takeRecipients(TimeUnit.MILLISECONDS.toNanos(nowMs));
    }

    private void answer(final int member) {
        tracker.onAnswer(member, TERM, TERM, rounds.started());
        takeAnswers();
    }

    private void takeAnswers() {
        rounds.onQuorum(tracker.areRoundsAnswered(), tracker.confirmedRound(), tracker.fastestMembers());
    }
}
