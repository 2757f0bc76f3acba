package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.IncompatibleNodeException;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.sequencer.bootstrap.BootstrapConfig;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.bootstrap.LeaseSettings;
import io.fencegate.sequencer.counters.SequencerCounter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A new cluster that withholds grants. It is bootstrapped at time 1,000 with a delay of 20 s, and has session 1. */
class GrantDelayTest {
    private static final long DELAY_MS = 20_000;
    private static final long END_MS = 1000 + DELAY_MS;
    private static final long LEVEL_TIMER = (1L << 62) + FeatureLevel.CLOCK_TOKENS;
    private static final long CONFIG_TIMER =
            Long.MIN_VALUE | 1L << 62 | new BootstrapConfig(1, ServiceFixture.TICK_MS, ServiceFixture.LIMITS).digest();

    private final ServiceFixture fixture = bootstrapped(ServiceFixture.LIMITS);

    @Test
    void anAcquireWithoutAWaitIsDeniedUntilTheLastMillisecond() {
        fixture.acquire(1, 1000, 7, 1, 0);
        tickUntil(fixture, END_MS - 1);
        fixture.acquire(1, END_MS - 1, 7, 1, 0);
        fixture.acquire(1, END_MS - 1, 7, 2, 0);
        fixture.acquire(1, END_MS, 7, 2, 0);
        fixture.acquire(1, END_MS, 7, 3, 0);

        assertEquals(
                List.of(
                        "1: Denied holder=0 token=0 remaining=20000",
                        "1: Denied holder=0 token=0 remaining=1",
                        "1: Denied holder=0 token=0 remaining=1",
                        "1: Denied holder=0 token=0 remaining=0",
                        "1: Granted client=7 request=3 token=1 remaining=1000"),
                fixture.takeSaid());
    }

    @Test
    void waitersAreGrantedInOrderAndANewcomerDoesNotOvertakeThem() {
        for (int i = 0; i < 6; i++) { // More than the sweep before one command grants.
            fixture.acquire(1, 1000, 6, i, 60_000, "a" + i);
        }
        fixture.acquire(1, 1000, 7, 1, 60_000);
        fixture.acquire(1, 1000, 8, 1, 60_000);
        tickUntil(fixture, END_MS - 1);
        assertTrue(fixture.takeSaid().stream().allMatch(line -> line.contains("Queued")));

        fixture.acquire(1, END_MS, 9, 1, 60_000);
        assertEquals(
                List.of("1: Granted client=7 request=1 token=5 remaining=1000", "1: Queued client=9 place=2"),
                fixture.takeSaid().subList(4, 6));
        tickUntil(fixture, END_MS + 1000);
        assertEquals(
                "1: Granted client=8 request=1 token=8 remaining=1000",
                fixture.takeSaid().get(2));
    }

    @Test
    void anEarlierLeaseIsLostAndAQueryShowsTheDelay() {
        fixture.acquire(1, 1000, 8, 1, 60_000);
        fixture.renew(1, 1500, 7, 1, 1);
        fixture.describe(1, 1500, 7, 2);
        fixture.list(1, 1500, 7, 3, "");
        fixture.service.doBackgroundWork(0);

        assertEquals(
                List.of(
                        "1: Queued client=8 place=1",
                        "1: LEASE_LOST client=7 token=0 holder=0 end=UNKNOWN",
                        "1: Described holder=0 token=0 ttl=0 remaining=19500 waiters=1 name=orders",
                        "1: Leases [] more=0 last="),
                fixture.takeSaid());
        assertEquals(19_500, fixture.counters.get(SequencerCounter.GRANTS_WITHHELD));
    }

    @Test
    void aQueueCountsAsALeaseOnlyWhileItHasAWaiter() {
        final ServiceFixture small = bootstrapped(new LeaseLimits(1, 1, 50, 20, 5, 4, 8, 60_000));
        small.acquire(1, 1000, 7, 1, 500, "a");
        small.acquire(1, 1000, 8, 1, 500, "a");
        small.acquire(1, 1000, 8, 2, 500);
        tickUntil(small, 1500);
        small.acquire(1, 1500, 8, 3, 500);
        small.cancelWait(1, 1500, 8, 4, 3);
        small.acquire(1, 1500, 8, 5, 500, "b");

        assertEquals(
                List.of(
                        "Queued",
                        "TOO_MANY_WAITERS_FOR_RESOURCE",
                        "TOO_MANY_LEASES",
                        "WAIT_TIMED_OUT",
                        "Queued",
                        "WAIT_CANCELLED",
                        "WaitCancelled",
                        "Queued"),
                small.takeSaid().stream().map(line -> line.split(" ")[1]).toList());
    }

    @Test
    void anIdleClusterTicksUntilTheEndAndNoLonger() {
        tickUntil(fixture, END_MS - 1);
        assertFalse(fixture.timers.isEmpty());

        tickUntil(fixture, END_MS);
        fixture.service.doBackgroundWork(0);
        assertEquals(Map.of(), fixture.timers);
        assertEquals(0, fixture.counters.get(SequencerCounter.GRANTS_WITHHELD));
    }

    @Test
    void anOperatorChangesWhatRemainsUntilItHasEnded() {
        fixture.fire(LEVEL_TIMER, 1000);
        fixture.acquire(1, 1000, 7, 1, 60_000);
        setRemaining(fixture, 1000, LeaseSettings.GRANT_DELAY_MAX_MS + 1);
        setRemaining(fixture, 1000, -1);
        setRemaining(fixture, 1000, 30_000);
        setRemaining(fixture, 2000, 500);
        assertEquals(
                List.of(
                        "1: Queued client=7 place=1",
                        "1: MALFORMED client=9 token=0 holder=0 end=UNKNOWN",
                        "1: MALFORMED client=9 token=0 holder=0 end=UNKNOWN",
                        "1: Described holder=0 token=0 ttl=0 remaining=30000 waiters=0 name=",
                        "1: Described holder=0 token=0 ttl=0 remaining=500 waiters=0 name="),
                fixture.takeSaid());

        final ServiceFixture restarted = restarted(fixture);
        restarted.acquire(1, 2499, 8, 1, 0, "other");
        restarted.acquire(1, 2500, 7, 1, 60_000);
        setRemaining(restarted, 2500, 30_000);
        final List<String> said = restarted.takeSaid();
        assertEquals("1: Denied holder=0 token=0 remaining=1", said.get(0));
        assertTrue(said.get(1).startsWith("1: Granted client=7 request=1 "), said::toString);
        assertEquals("1: Described holder=0 token=0 ttl=0 remaining=0 waiters=0 name=", said.get(said.size() - 1));
    }

    @Test
    void itCannotBeChangedBeforeAllNodesCanDoThat() {
        setRemaining(fixture, 1000, 0);
        fixture.acquire(1, 1000, 7, 1, 0);

        assertEquals(
                List.of(
                        "1: MALFORMED client=9 token=0 holder=0 end=UNKNOWN",
                        "1: Denied holder=0 token=0 remaining=20000"),
                fixture.takeSaid());
    }

    @Test
    void neitherAnOutageNorAClockJumpEndsIt() {
        final ServiceFixture restarted = restarted(fixture);
        restarted.term(1, 900_000);
        restarted.acquire(1, 9_000_000, 7, 1, 0);

        assertEquals(List.of("1: Denied holder=0 token=0 remaining=15000"), restarted.takeSaid());
        assertEquals(1, restarted.timers.size());
    }

    @Test
    void theLogDecidesAndNotANodesOwnSetting() {
        final ServiceFixture without = unbootstrapped(ServiceFixture.LIMITS, 0);
        final ServiceFixture with = unbootstrapped(ServiceFixture.LIMITS, DELAY_MS);
        without.fire(CONFIG_TIMER + 500, 1000);
        with.fire(CONFIG_TIMER, 1000);
        assertEquals(Map.of(), with.timers);
        with.fire(CONFIG_TIMER + DELAY_MS, 1000);
        without.acquire(1, 1000, 7, 1, 0);
        with.acquire(1, 1000, 7, 1, 0);

        assertEquals(List.of("1: Denied holder=0 token=0 remaining=500"), without.takeSaid());
        assertEquals(List.of("1: Granted client=7 request=1 token=1 remaining=1000"), with.takeSaid());
    }

    @Test
    void aLaterTermReplacesTheProposalAndAnotherDigestIsStillRefused() {
        final ServiceFixture node = unbootstrapped(ServiceFixture.LIMITS, 0);
        node.counters.onGrantDelayWanted(DELAY_MS);
        node.termOnly(1, 2000);

        assertEquals(Set.of(CONFIG_TIMER + DELAY_MS), node.timers.keySet());
        assertThrows(IncompatibleNodeException.class, () -> node.fire(CONFIG_TIMER - 1, 2000));
        assertThrows(
                IncompatibleNodeException.class,
                () -> node.fire(CONFIG_TIMER + LeaseSettings.GRANT_DELAY_MAX_MS + 1, 2000));
    }

    @Test
    void nothingIsGrantedEarlyAndANodeThatRestartsFromSnapshotsRespondsAlike() {
        for (int seed = 0; seed < 30; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            final ServiceFixture node = bootstrapped(ServiceFixture.LIMITS);
            ServiceFixture other = restarted(node);
            boolean hasGranted = false;
            long requestId = 0;
            for (long nowMs = 1000; nowMs < END_MS + 5000; nowMs += random.nextInt(400)) {
                final Consumer<ServiceFixture> step = randomStep(random, nowMs, ++requestId);
                step.accept(node);
                step.accept(other);
                final List<String> said = node.takeSaid();
                hasGranted |= said.toString().contains("Granted");

                assertEquals(said, other.takeSaid(), "seed=" + seed);
                assertTrue(!hasGranted || nowMs >= END_MS, "seed=" + seed);
                other = random.nextInt(5) == 0 ? restarted(other) : other;
            }
            assertTrue(hasGranted, "seed=" + seed);
        }
    }

    private static Consumer<ServiceFixture> randomStep(
            final SplittableRandom random, final long nowMs, final long requestId) {
        final long client = 1 + random.nextInt(2);
        final long earlier = requestId - random.nextInt(6);
        final long waitMs = random.nextInt(4) * 3000L;
        final String name = random.nextBoolean() ? "orders" : "r" + random.nextInt(8);
        return switch (random.nextInt(6)) {
            case 0 -> node -> node.cancelWait(1, nowMs, client, requestId, earlier);
            case 1 -> node -> node.acquire(1, nowMs, client, earlier, 6000);
            case 2 -> node -> node.describe(1, nowMs, client, requestId);
            case 3 -> node -> node.acquire(1, nowMs, client, requestId, 6000);
            default -> node -> node.acquire(1, nowMs, client, requestId, waitMs, name);
        };
    }

    private static void setRemaining(final ServiceFixture node, final long nowMs, final long remainingMs) {
        node.message(1, nowMs, node.commands().setGrantDelay(9, 1, remainingMs));
    }

    private static ServiceFixture bootstrapped(final LeaseLimits limits) {
        final ServiceFixture node = unbootstrapped(limits, DELAY_MS);
        node.fire(node.timers.keySet().iterator().next(), 1000);
        return node;
    }

    private static ServiceFixture unbootstrapped(final LeaseLimits limits, final long delayMs) {
        final ServiceFixture node = new ServiceFixture(1, limits).start();
        node.counters.onGrantDelayWanted(delayMs);
        node.termOnly(0, 1000);
        node.open(1, 1000);
        return node;
    }

    private static ServiceFixture restarted(final ServiceFixture node) {
        final ServiceFixture copy = new ServiceFixture().startFrom(node.snapshot(), node.logPosition());
        copy.knows(1);
        return copy;
    }

    /** Fires the tick timer at each of its deadlines up to a time. */
    private static void tickUntil(final ServiceFixture node, final long timestamp) {
        while (!node.timers.isEmpty()) {
            final long timerId = node.timers.keySet().iterator().next();
            final long deadlineMs = node.timers.get(timerId);
            if (deadlineMs > timestamp) {
                return;
            }
            node.fire(timerId, deadlineMs);
        }
    }
}
