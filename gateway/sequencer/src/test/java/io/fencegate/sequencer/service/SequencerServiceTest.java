package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Publication;
import io.fencegate.cluster.IncompatibleNodeException;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Token;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.sequencer.counters.SequencerCounter;
import io.fencegate.sequencer.snapshot.SnapshotException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The replicated state machine, with the log spoken by hand. */
class SequencerServiceTest {
    private static final long ANN = 7;
    private static final long BOB = 8;
    private static final long TOKEN_1 = Token.of(0, 1);
    private static final long TOKEN_2 = Token.of(0, 2);

    @Test
    void aWaiterIsToldWithoutAskingWhenTheTickFindsTheLeaseOver() {
        final ServiceFixture fixture = annHoldsAndBobWaits(new ServiceFixture());

        fixture.fire(1, 1099);
        assertEquals(Map.of(2L, 1199L), fixture.timers);
        fixture.fire(2, 2000);

        assertEquals(
                List.of(
                        "1: Granted client=7 request=1 token=1 remaining=1000",
                        "2: Queued client=8 place=1",
                        "2: Granted client=8 request=1 token=2 remaining=1000"),
                fixture.said);
    }

    @Test
    void answersGoToTheSessionInWhichTheClientWasHeardLast() {
        final ServiceFixture fixture = annHoldsAndBobWaits(new ServiceFixture());
        fixture.open(3, 1020);
        fixture.acquire(3, 1030, BOB, 1, 5000);
        fixture.close(2, 1040);

        fixture.release(1, 1050, ANN, 2, TOKEN_1);

        assertEquals("1: Released", fixture.said.get(3));
        assertEquals("3: Granted client=8 request=1 token=2 remaining=1000", fixture.said.get(4));
        assertEquals(0, fixture.counters.get(SequencerCounter.EGRESS_FAILURES));
    }

    @Test
    void aWaiterWithoutASessionIsCountedAndHearsItsGrantWhenItAsksAgain() {
        final ServiceFixture fixture = annHoldsAndBobWaits(new ServiceFixture());
        fixture.close(2, 1020);
        fixture.release(1, 1030, ANN, 2, TOKEN_1);
        assertEquals(1, fixture.counters.get(SequencerCounter.EGRESS_FAILURES));

        fixture.open(4, 1040);
        fixture.acquire(4, 1050, BOB, 1, 5000);

        assertEquals("4: Granted client=8 request=1 token=2 remaining=980", fixture.said.get(3));
    }

    @Test
    void aNodeThatCanSendNothingArrivesAtTheSameState() {
        final ServiceFixture leader = annHoldsAndBobWaits(new ServiceFixture());
        final ServiceFixture mute = annHoldsAndBobWaits(new ServiceFixture(Publication.BACK_PRESSURED));
        for (final ServiceFixture fixture : List.of(leader, mute)) {
            fixture.message(1, 1020, 3);
            fixture.fire(1, 1100);
            fixture.fire(2, 2200);
            fixture.release(2, 2210, BOB, 2, TOKEN_2);
        }

        assertEquals(0, leader.counters.get(SequencerCounter.EGRESS_FAILURES));
        assertEquals(5, mute.counters.get(SequencerCounter.EGRESS_FAILURES));
        assertEquals(1, mute.counters.refusals(LeaseVerdict.MALFORMED));
        assertSame(leader.snapshot(), mute.snapshot());
        assertEquals(leader.timers, mute.timers);
    }

    @Test
    void aNodeStartedFromASnapshotGoesOnLikeTheOneThatTookIt() {
        final ServiceFixture first = annHoldsAndBobWaits(new ServiceFixture());
        final ServiceFixture second = new ServiceFixture().startFrom(first.snapshot(), first.logPosition());
        assertSame(first.snapshot(), second.snapshot());
        second.knows(1);
        second.knows(2);
        first.said.clear();

        for (final ServiceFixture fixture : List.of(first, second)) {
            fixture.fire(1, 1900);
            fixture.term(3, 9_000_000);
            fixture.release(1, 9_000_050, ANN, 2, TOKEN_1);
            fixture.acquire(1, 9_000_060, ANN, 1, 0);
            fixture.acquire(2, 9_000_070, BOB, 1, 5000);
        }

        assertEquals(
                List.of(
                        "1: Released",
                        "2: Granted client=8 request=1 token=" + Token.of(3, 1) + " remaining=1000",
                        "1: Granted client=7 request=1 token=1 remaining=0",
                        "2: Granted client=8 request=1 token=" + Token.of(3, 1) + " remaining=980"),
                second.said);
        assertEquals(first.said, second.said);
        assertSame(first.snapshot(), second.snapshot());
    }

    @Test
    void timeWithoutALeaderExpiresNothing() {
        final ServiceFixture fixture = annHoldsAndBobWaits(new ServiceFixture());

        fixture.term(1, 3_600_000);
        fixture.fire(2, 3_600_980);
        assertEquals(2, fixture.said.size(), fixture.said::toString);
        fixture.fire(3, 3_600_995);

        assertEquals("2: Granted client=8 request=1 token=" + Token.of(1, 1) + " remaining=1000", fixture.said.get(2));
    }

    @Test
    void aTimerThatALeaderLeftBehindIsIgnored() {
        final ServiceFixture fixture = annHoldsAndBobWaits(new ServiceFixture());
        fixture.term(1, 1020);
        assertEquals(Map.of(1L, 1100L, 2L, 1120L), fixture.timers);

        fixture.fire(1, 3000);
        assertEquals(2, fixture.said.size(), fixture.said::toString);
        assertEquals(Map.of(2L, 1120L), fixture.timers);

        fixture.fire(2, 3001);
        assertEquals(3, fixture.said.size(), fixture.said::toString);
        assertEquals(Map.of(3L, 3101L), fixture.timers);
    }

    @Test
    void nothingTicksWhileNothingCanExpire() {
        final ServiceFixture fixture = new ServiceFixture().start();
        fixture.term(0, 1000);
        fixture.open(1, 1000);
        fixture.message(1, 1000, 4);
        assertEquals(Map.of(), fixture.timers);

        fixture.acquire(1, 1000, ANN, 1, 0);
        assertEquals(Map.of(1L, 1100L), fixture.timers);
        fixture.release(1, 1010, ANN, 2, TOKEN_1);
        fixture.fire(1, 1100);

        assertEquals(Map.of(), fixture.timers);
    }

    @Test
    void aPageLooksAtAThousandLeasesThatAreOverAndSaysWhereToGoOn() {
        final ServiceFixture fixture =
                new ServiceFixture(1, new LeaseLimits(2000, 10, 50, 20, 5, 4, 8, 60_000)).start();
        fixture.term(0, 1000);
        fixture.open(1, 1000);
        for (int i = 1000; i < 2200; i++) {
            fixture.acquire(1, 1000, ANN, i, 0, "r" + i);
        }
        fixture.acquire(1, 1999, ANN, 3000, 0, "s");
        fixture.takeSaid();

        fixture.list(1, 2000, ANN, 3001, "");
        fixture.message(1, 2000, fixture.commands().list(ANN, 3002, "", "r1999"));

        assertEquals(List.of("1: Leases [] more=1 last=r1999", "1: Leases [s] more=0 last="), fixture.takeSaid());
    }

    @Test
    void aSnapshotOfOtherLimitsOrAnotherPositionIsRefused() {
        final ServiceFixture fixture = annHoldsAndBobWaits(new ServiceFixture());
        final List<byte[]> snapshot = fixture.snapshot();

        final SnapshotException moved = assertThrows(
                SnapshotException.class, () -> new ServiceFixture().startFrom(snapshot, fixture.logPosition() + 32));
        assertTrue(moved.getMessage().contains("unexpected log position"), moved::getMessage);

        final LeaseLimits others = new LeaseLimits(100, 10, 50, 20, 5, 4, 9, 60_000);
        final IncompatibleNodeException changed = assertThrows(
                IncompatibleNodeException.class,
                () -> new ServiceFixture(1, others).startFrom(snapshot, fixture.logPosition()));
        assertTrue(changed.getMessage().contains("configuration"), changed.getMessage());
        assertTrue(changed.getMessage().contains("answersPerClient=9"), changed::getMessage);
    }

    @Test
    void aLogInAnotherTimeUnitIsAnImpossibleState() {
        final ServiceFixture fixture = new ServiceFixture().start();

        assertThrows(
                IllegalStateException.class,
                () -> fixture.service.onNewLeadershipTermEvent(0, 64, 1, 0, 0, 0, TimeUnit.NANOSECONDS, 1));
    }

    @Test
    void whatWasAppliedIsCounted() {
        final ServiceFixture fixture = annHoldsAndBobWaits(new ServiceFixture());
        final long before = fixture.counters.positionApplied();

        fixture.fire(1, 1100);

        assertEquals(fixture.logPosition(), fixture.counters.positionApplied());
        assertNotEquals(before, fixture.counters.positionApplied());
    }

    private static ServiceFixture annHoldsAndBobWaits(final ServiceFixture fixture) {
        fixture.start();
        fixture.term(0, 1000);
        fixture.open(1, 1000);
        fixture.open(2, 1000);
        fixture.acquire(1, 1000, ANN, 1, 0);
        fixture.acquire(2, 1010, BOB, 1, 5000);
        return fixture;
    }

    private static void assertSame(final List<byte[]> expected, final List<byte[]> actual) {
        assertArrayEquals(expected.toArray(), actual.toArray());
    }
}
