package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.IncompatibleNodeException;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.sequencer.bootstrap.BootstrapConfig;
import io.fencegate.sequencer.counters.SequencerCounter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How a cluster comes to its charter, with the log spoken by hand. */
class FoundingTest {
    private static final long ANN = 7;
    private static final LeaseLimits OTHERS = new LeaseLimits(101, 10, 50, 20, 5, 4, 8, 60_000);
    private static final BootstrapConfig OURS = new BootstrapConfig(1, ServiceFixture.TICK_MS, ServiceFixture.LIMITS);

    @Test
    void aNewClusterSchedulesOneTimerThatBearsItsCharter() {
        final ServiceFixture fixture = unfounded();

        assertEquals(Map.of(timerOf(OURS), 1000L), fixture.timers);
        assertTrue(timerOf(OURS) < 0);
        assertFalse(fixture.counters.isFounded());
    }

    @Test
    void commandsBeforeTheFoundingAreRefusedAndLeaveNothingBehind() {
        final ServiceFixture fixture = unfounded();
        final List<byte[]> before = fixture.snapshot();
        fixture.acquire(1, 1000, ANN, 1, 0);
        fixture.release(1, 1000, ANN, 2, 1);
        fixture.cancelWait(1, 1000, ANN, 3, 1);
        fixture.revoke(1, 1000, ANN, 4, 1);
        fixture.describe(1, 1000, ANN, 5);
        fixture.watch(1, 1000, ANN, 6, "");
        fixture.unwatch(1, 1000, ANN, 7, 6);
        fixture.list(1, 1000, ANN, 8, "");

        assertEquals(8, fixture.said.size());
        assertEquals(Set.of("1: NOT_FOUNDED client=7 token=0 holder=0 end=UNKNOWN"), Set.copyOf(fixture.said));
        assertEquals(8, fixture.counters.refusals(LeaseVerdict.NOT_FOUNDED));
        assertArrayEquals(recordsOfState(before), recordsOfState(fixture.snapshot()));

        fixture.fire(timerOf(OURS), 1001);
        fixture.said.clear();
        fixture.acquire(1, 1002, ANN, 1, 0);
        assertEquals(List.of("1: Granted client=7 request=1 token=1 remaining=1000"), fixture.said);
        assertTrue(fixture.counters.isFounded());
    }

    @Test
    void aTermWithoutFoundingLeavesItToTheNextOne() {
        final ServiceFixture fixture = unfounded();
        fixture.timers.clear();

        fixture.termOnly(1, 2000);
        assertEquals(Map.of(timerOf(OURS), 2000L), fixture.timers);
        fixture.fire(timerOf(OURS), 2001);
        fixture.termOnly(2, 3000);

        assertEquals(Map.of(), fixture.timers);
    }

    @Test
    void aNodeOfOtherLimitsStopsWhereTheLogIsFounded() {
        final ServiceFixture fixture = unfounded();
        final long others = timerOf(new BootstrapConfig(1, ServiceFixture.TICK_MS, OTHERS));

        final IncompatibleNodeException stopped =
                assertThrows(IncompatibleNodeException.class, () -> fixture.fire(others, 1001));

        assertTrue(stopped.getMessage().contains("configuration"), stopped.getMessage());
        assertTrue(
                stopped.getMessage()
                        .startsWith("this node's settings differ from the cluster's bootstrap configuration: members=1"
                                + " tickMs=100 leases=100 "),
                stopped::getMessage);
        assertEquals(1, stopped.getMessage().lines().count());
        assertFalse(fixture.counters.isFounded());
    }

    @Test
    void whoeverIsFoundedFirstCountsAndALaterOneChangesNothing() {
        final ServiceFixture fixture = unfounded();
        fixture.fire(timerOf(OURS), 1001);
        fixture.acquire(1, 1002, ANN, 1, 0);
        final List<byte[]> before = fixture.snapshot();

        fixture.fire(timerOf(OURS), 1002);
        fixture.fire(timerOf(new BootstrapConfig(1, ServiceFixture.TICK_MS, OTHERS)), 1002);

        assertEquals(2, fixture.counters.get(SequencerCounter.BOOTSTRAPS_IGNORED));
        assertArrayEquals(recordsOfState(before), recordsOfState(fixture.snapshot()));
    }

    @Test
    void aSnapshotSaysWhetherTheClusterIsFounded() {
        final ServiceFixture early = unfounded();
        final ServiceFixture restored = new ServiceFixture().startFrom(early.snapshot(), early.logPosition());
        assertFalse(restored.counters.isFounded());
        restored.termOnly(1, 2000);
        assertEquals(Set.of(timerOf(OURS)), restored.timers.keySet());

        early.fire(timerOf(OURS), 1001);
        final ServiceFixture later = new ServiceFixture().startFrom(early.snapshot(), early.logPosition());
        assertTrue(later.counters.isFounded());
        later.termOnly(1, 2000);
        assertEquals(Map.of(), later.timers);
    }

    @Test
    void aSnapshotOfAnotherTickStopsTheNode() {
        final ServiceFixture fixture = unfounded();
        fixture.fire(timerOf(OURS), 1001);
        final List<byte[]> snapshot = fixture.snapshot();

        final IncompatibleNodeException stopped = assertThrows(
                IncompatibleNodeException.class,
                () -> new ServiceFixture(1, new BootstrapConfig(1, 200, ServiceFixture.LIMITS))
                        .startFrom(snapshot, fixture.logPosition()));

        assertTrue(stopped.getMessage().contains("configuration"), stopped.getMessage());
        assertTrue(stopped.getMessage().contains("tickMs=200"), stopped::getMessage);
    }

    @Test
    void everyValueOfACharterDecides() {
        final long ours = OURS.digest();
        assertEquals(ours, new BootstrapConfig(1, ServiceFixture.TICK_MS, ServiceFixture.LIMITS).digest());
        assertEquals(0, ours >>> 62);
        final List<BootstrapConfig> others = List.of(
                new BootstrapConfig(3, 100, ServiceFixture.LIMITS),
                new BootstrapConfig(1, 101, ServiceFixture.LIMITS),
                new BootstrapConfig(1, 100, new LeaseLimits(101, 10, 50, 20, 5, 4, 8, 60_000)),
                new BootstrapConfig(1, 100, new LeaseLimits(100, 11, 50, 20, 5, 4, 8, 60_000)),
                new BootstrapConfig(1, 100, new LeaseLimits(100, 10, 51, 20, 5, 4, 8, 60_000)),
                new BootstrapConfig(1, 100, new LeaseLimits(100, 10, 50, 21, 5, 4, 8, 60_000)),
                new BootstrapConfig(1, 100, new LeaseLimits(100, 10, 50, 20, 6, 4, 8, 60_000)),
                new BootstrapConfig(1, 100, new LeaseLimits(100, 10, 50, 20, 5, 5, 8, 60_000)),
                new BootstrapConfig(1, 100, new LeaseLimits(100, 10, 50, 20, 5, 4, 9, 60_000)),
                new BootstrapConfig(1, 100, new LeaseLimits(100, 10, 50, 20, 5, 4, 8, 60_001)));
        for (final BootstrapConfig other : others) {
            assertNotEquals(ours, other.digest(), other::toString);
        }
        assertEquals(
                others.size(),
                others.stream().map(BootstrapConfig::digest).distinct().count());
    }

    private static ServiceFixture unfounded() {
        final ServiceFixture fixture = new ServiceFixture().start();
        fixture.termOnly(0, 1000);
        fixture.open(1, 1000);
        return fixture;
    }

    private static long timerOf(final BootstrapConfig charter) {
        return Long.MIN_VALUE | 1L << 62 | charter.digest();
    }

    /** Without the first record, which tells the position. */
    private static Object[] recordsOfState(final List<byte[]> snapshot) {
        return snapshot.subList(1, snapshot.size() - 1).toArray();
    }
}
