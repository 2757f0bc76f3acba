package io.fencegate.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.membership.MembershipTracker.Decision;
import io.fencegate.cluster.membership.MembershipTracker.SeedGoal;
import io.fencegate.cluster.membership.MembershipTracker.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who may vote, from the view of member 0 of three; time is moved by hand. */
class MembershipTrackerTest {
    private static final long SILENCE_MS = 5000;
    private static final List<Long> NOBODY = List.of(0L, 0L, 0L);
    private static final List<Long> ALL = List.of(10L, 11L, 12L);
    private static final List<Long> OTHERS = List.of(20L, 21L, 22L);

    private final MembershipTracker tracker = new MembershipTracker("sequencer", 0, 3, SILENCE_MS, 0);
    private long nowMs = 1_000;

    @Test
    void aClusterIsFoundedOnlyWhenAllHaveHeardThatAllAreEmpty() {
        final MemberStatus own = empty(0, 10, ALL);
        assertEquals(Step.WAIT, decide(own).step());
        hear(empty(1, 11, List.of(10L, 11L, 0L)));
        hear(empty(2, 12, ALL));
        assertEquals(Step.WAIT, decide(own).step());

        hear(empty(1, 11, ALL));

        assertEquals(Step.BOOTSTRAP, decide(own).step());
        assertEquals(ALL, decide(own).initialIncarnations());
    }

    @Test
    void whoHeardAnEarlierIncarnationDoesNotFoundWithTheLaterOne() {
        hear(empty(1, 11, List.of(10L, 11L, 99L)));
        hear(empty(2, 12, ALL));

        assertEquals(Step.WAIT, decide(empty(0, 10, ALL)).step());
    }

    @Test
    void whatASilentMemberSaidLongAgoFoundsNothing() {
        hear(empty(1, 11, ALL));
        nowMs += SILENCE_MS + 1;
        hear(empty(2, 12, ALL));

        assertEquals(Step.WAIT, decide(empty(0, 10, ALL)).step());
    }

    @Test
    void aFounderFollowsTheOthersAndAWipedOneDoesNot() {
        hear(member(1, ALL, log(0, 100)));

        assertEquals(Step.BOOTSTRAP, decide(empty(0, 10, NOBODY)).step());
        assertEquals(ALL, decide(empty(0, 10, NOBODY)).initialIncarnations());
        assertEquals(Step.AWAIT_SEED, decide(empty(0, 77, NOBODY)).step());
    }

    @Test
    void anUnfinishedCopyFoundsNothing() {
        hear(empty(1, 11, ALL));
        hear(empty(2, 12, ALL));
        final MemberStatus own =
                new MemberStatus(0, DirectoryState.SEEDING, 10, ALL, NOBODY, -1, LogPositions.EMPTY, false);
        assertEquals(Step.WAIT, decide(own).step());

        hear(member(1, ALL, log(0, 100)));
        assertEquals(Step.AWAIT_SEED, decide(own).step());
    }

    @Test
    void aWipedMemberCopiesOnceAMajorityIsThereAndHasASnapshot() {
        final MemberStatus own = empty(0, 77, NOBODY);
        hear(member(1, ALL, snapshots(50, 40)));
        assertEquals(Step.AWAIT_SEED, decide(own).step());
        hear(member(2, OTHERS, snapshots(50, 40)));
        assertEquals(Step.AWAIT_SEED, decide(own).step());

        hear(member(2, ALL, log(0, 100)));

        assertEquals(Step.SEED, decide(own).step());
        assertEquals(ALL, decide(own).initialIncarnations());
    }

    @Test
    void aMemberStartsWithAMajorityOfItsOwn() {
        final MemberStatus own = member(0, ALL, log(0, 100));
        assertEquals(Step.WAIT, decide(own).step());
        hear(empty(1, 11, ALL));
        assertEquals(Step.WAIT, decide(own).step());
        hear(member(2, ALL, log(0, 90)));
        assertEquals(Step.START, decide(own).step());
        nowMs += SILENCE_MS + 1;
        assertEquals(Step.WAIT, decide(own).step());
    }

    @Test
    void aDirectoryOfAnotherClusterIsRefusedByTheMajorityOnly() {
        final MemberStatus own = member(0, ALL, log(0, 100));
        hear(member(1, OTHERS, log(0, 100)));
        assertEquals(Step.WAIT, decide(own).step());
        hear(member(2, OTHERS, log(0, 100)));

        final Decision decision = decide(own);
        assertEquals(Step.REFUSE, decision.step());
        assertTrue(decision.message().contains("belongs to another cluster: founders=a,b,c"), decision.message());
    }

    @Test
    void whoLetsEverybodyInDoesNotStartBesideOneThatAsksForALogin() {
        final MemberStatus lax = member(0, ALL, log(0, 100));
        final MemberStatus strict = asksForLogin(lax);
        hear(asksForLogin(member(1, OTHERS, log(0, 100))));
        hear(member(2, ALL, log(0, 100)));
        assertEquals(Step.START, decide(lax).step(), "another cluster's is no concern");
        hear(asksForLogin(empty(1, 11, ALL)));

        final Decision decision = decide(lax);
        assertEquals(Step.REFUSE, decision.step());
        assertTrue(
                decision.message().contains("require a login, but other members do: members=1;"), decision.message());
        assertEquals(Step.START, decide(strict).step());
        assertEquals("", tracker.loginMismatch(nowMs, strict));
        nowMs += SILENCE_MS + 1;
        assertEquals("", tracker.loginMismatch(nowMs, lax));
    }

    @Test
    void aDirectoryThatIsOlderThanWhatIsThereIsRefused() {
        hear(member(1, ALL, log(101, 200)));
        assertEquals(Step.OUTDATED, decide(member(0, ALL, log(0, 100))).step());
        assertEquals(Step.START, decide(member(0, ALL, log(0, 101))).step());
        assertEquals(Step.OUTDATED, decide(member(0, ALL, LogPositions.EMPTY)).step());
    }

    @Test
    void aFounderWithoutALogYetIsNotOld() {
        hear(member(1, ALL, log(0, 200)));
        assertEquals(Step.START, decide(member(0, ALL, LogPositions.EMPTY)).step());
    }

    @Test
    void aCopyHasToReachWhatTheOthersHadWhenTheyKnewOfTheLoss() {
        hear(new MemberStatus(1, DirectoryState.MEMBER, 11, List.of(77L, 11L, 12L), ALL, 4, log(0, 300), false));
        hear(new MemberStatus(2, DirectoryState.MEMBER, 12, ALL, ALL, 9, log(0, 500), false));
        assertNull(tracker.seedGoal(77));
        assertEquals("2", tracker.unaware(77));

        hear(new MemberStatus(2, DirectoryState.MEMBER, 12, List.of(77L, 11L, 12L), ALL, 9, log(0, 500), false));

        assertEquals(new SeedGoal(500, 9), tracker.seedGoal(77));
        assertEquals("", tracker.unaware(77));
    }

    @Test
    void anotherWipedMemberHasNothingThatACopyNeeds() {
        hear(new MemberStatus(1, DirectoryState.MEMBER, 11, List.of(77L, 11L, 88L), ALL, 4, log(0, 300), false));
        hear(new MemberStatus(2, DirectoryState.SEEDING, 88, List.of(77L, 11L, 88L), ALL, -1, log(900, 999), false));

        assertEquals(new SeedGoal(300, 4), tracker.seedGoal(77));
    }

    @Test
    void nothingIsPurgedUnlessAllSpeakAndHaveTwoSnapshots() {
        final MemberStatus own = member(0, ALL, snapshots(90, 80));
        hear(member(1, ALL, snapshots(90, 70)));
        assertEquals(LogPositions.NONE, tracker.purgeLimit(nowMs, own));
        hear(member(2, ALL, snapshots(60, LogPositions.NONE)));
        assertEquals(LogPositions.NONE, tracker.purgeLimit(nowMs, own));

        hear(member(2, ALL, snapshots(75, 60)));
        assertEquals(60, tracker.purgeLimit(nowMs, own));
        hear(member(2, ALL, snapshots(90, 85)));
        assertEquals(70, tracker.purgeLimit(nowMs, own));
        assertEquals(65, tracker.purgeLimit(nowMs, member(0, ALL, snapshots(90, 65))));

        hear(member(2, OTHERS, snapshots(90, 85)));
        assertEquals(LogPositions.NONE, tracker.purgeLimit(nowMs, own));
        hear(empty(2, 12, ALL));
        assertEquals(LogPositions.NONE, tracker.purgeLimit(nowMs, own));
        hear(member(2, ALL, snapshots(90, 85)));
        nowMs += SILENCE_MS + 1;
        assertEquals(LogPositions.NONE, tracker.purgeLimit(nowMs, own));
    }

    @Test
    void whatIsCommittedAnywhereIsKnownAsLongAsItsMemberSpeaks() {
        assertEquals(LogPositions.NONE, tracker.committed(nowMs, ALL));
        hear(member(1, ALL, log(0, 100)));
        hear(member(2, OTHERS, log(0, 500)));
        assertEquals(100, tracker.committed(nowMs, ALL));
        nowMs += SILENCE_MS + 1;
        assertEquals(LogPositions.NONE, tracker.committed(nowMs, ALL));
    }

    @Test
    void whoIsAloneIsComplete() {
        final MembershipTracker alone = new MembershipTracker("sequencer", 0, 1, SILENCE_MS, 0);
        final MemberStatus own =
                new MemberStatus(0, DirectoryState.EMPTY, 10, List.of(10L), List.of(0L), -1, LogPositions.EMPTY, false);

        assertEquals(Step.BOOTSTRAP, alone.decide(nowMs, own).step());
        assertEquals(List.of(10L), alone.decide(nowMs, own).initialIncarnations());
        assertTrue(alone.isComplete(nowMs, List.of(10L)));
        assertFalse(alone.isSeedWanted(nowMs));
    }

    @Test
    void oneThatHasNoLogWantsASeed() {
        hear(member(1, ALL, log(0, 100)));
        assertFalse(tracker.isSeedWanted(nowMs));
        hear(empty(2, 12, ALL));
        assertTrue(tracker.isSeedWanted(nowMs));
        assertEquals(3, tracker.activeMembers(nowMs));
        nowMs += SILENCE_MS + 1;
        assertFalse(tracker.isSeedWanted(nowMs));
        assertEquals(1, tracker.activeMembers(nowMs));
    }

    private Decision decide(final MemberStatus own) {
        return tracker.decide(nowMs, own);
    }

    private void hear(final MemberStatus status) {
        tracker.onStatus(nowMs, status);
    }

    private static MemberStatus empty(final int memberId, final long incarnation, final List<Long> heard) {
        return new MemberStatus(
                memberId, DirectoryState.EMPTY, incarnation, heard, NOBODY, -1, LogPositions.EMPTY, false);
    }

    private static MemberStatus member(final int memberId, final List<Long> founders, final LogPositions log) {
        return new MemberStatus(
                memberId, DirectoryState.MEMBER, founders.get(memberId), founders, founders, 3, log, false);
    }

    private static MemberStatus asksForLogin(final MemberStatus status) {
        return new MemberStatus(
                status.memberId(),
                status.state(),
                status.incarnation(),
                status.knownIncarnations(),
                status.initialIncarnations(),
                status.candidateTermId(),
                status.log(),
                true);
    }

    private static LogPositions log(final long start, final long end) {
        return new LogPositions(start, end, end, LogPositions.NONE, LogPositions.NONE);
    }

    private static LogPositions snapshots(final long newest, final long second) {
        return new LogPositions(0, 100, 100, newest, second);
    }
}
