package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.IncompatibleNodeException;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.TokenClock;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.counters.SequencerCounters;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules switch at a position of the log, and only there. */
class FeatureLevelTest {
    private static final long LEVEL_TIMER = 1L << 62;
    private static final long HOLDER = 1;
    private static final long GONE = 2;
    private static final long LIVE = 3;
    private static final long LAST = 4;

    @Test
    void aLevelIsProposedOnlyWhenAllSupportItAndHoldsOnlyOnceLogged() {
        final ServiceFixture fixture = queued();
        assertFalse(fixture.timers.containsKey(LEVEL_TIMER + 2));

        fixture.counters.onFeatureLevelOfAll(2);
        assertEquals(GONE, nextHolder(fixture));
        assertTrue(fixture.timers.containsKey(LEVEL_TIMER + 2));
        assertEquals(1, fixture.counters.featureLevel());
    }

    @Test
    void aNewLogHasItsLevelBeforeItsFirstCommand() {
        final long nowMs = 1_800_000_000_000L;
        final ServiceFixture fixture = newLog(FeatureLevel.SUPPORTED);
        assertEquals(List.of(LEVEL_TIMER + FeatureLevel.SUPPORTED), proposals(fixture));

        fixture.fire(LEVEL_TIMER + FeatureLevel.SUPPORTED, nowMs);
        assertFalse(fixture.counters.isFounded());
        proposals(fixture).forEach(id -> fixture.fire(id, nowMs));
        fixture.open(HOLDER, nowMs);
        fixture.setFloor(HOLDER, nowMs, 1, TokenClock.at(nowMs - 60_000));
        fixture.acquire(HOLDER, nowMs, HOLDER, 1, 0);

        // Only the rules of the clock range put the tokens above those that a lost sequencer has issued since the
        // floor.
        final long token = Long.parseLong(fixture.takeSaid().getLast().replaceAll(".* token=(\\d+) .*", "$1"));
        assertTrue(token > TokenClock.at(nowMs) && token < TokenClock.at(nowMs + 1000), Token.describe(token));
    }

    @Test
    void aLaterLeaderBootstrapsALogThatHasOnlyItsLevel() {
        final ServiceFixture fixture = newLog(FeatureLevel.SUPPORTED);
        fixture.fire(LEVEL_TIMER + FeatureLevel.SUPPORTED, 1000);
        fixture.timers.clear();

        fixture.term(1, 1000);

        assertTrue(fixture.counters.isFounded());
    }

    /** The upgraded node has not heard the member of 0.5.0, which would stop at its level. */
    @Test
    void theReplayOfAnOlderLogLeavesNoProposal() {
        final ServiceFixture older = newLog(FeatureLevel.INITIAL);
        final ServiceFixture upgraded = newLog(FeatureLevel.SUPPORTED);

        proposals(older).forEach(id -> upgraded.fire(id, 1000));

        assertTrue(upgraded.counters.isFounded());
        assertEquals(List.of(), proposals(upgraded));
        upgraded.counters.onFeatureLevelOfAll(FeatureLevel.SUPPORTED);
        upgraded.open(HOLDER, 1000);
        upgraded.describe(HOLDER, 1000, HOLDER, 1);
        assertEquals(List.of(LEVEL_TIMER + FeatureLevel.SUPPORTED), proposals(upgraded));
    }

    @Test
    void aWaiterWithoutASessionIsPassedOverAndKeepsItsPlace() {
        final ServiceFixture fixture = queued();
        fixture.fire(LEVEL_TIMER + 2, 1000);
        assertEquals(LIVE, nextHolder(fixture));

        fixture.open(9, 1000);
        fixture.acquire(9, 1000, GONE, 1, 5000);
        assertEquals(List.of("9: Queued client=2 place=1"), fixture.takeSaid());
        fixture.release(LIVE, 1000, LIVE, 2, Token.of(0, 2));
        assertEquals(
                "9: Granted client=2 request=1 token=3 remaining=1000",
                fixture.takeSaid().get(1));
    }

    @Test
    void theFirstWaiterGetsTheLeaseIfNoneHasASession() {
        final ServiceFixture fixture = queued();
        fixture.fire(LEVEL_TIMER + 2, 1000);
        fixture.close(LIVE, 1000);
        fixture.close(LAST, 1000);

        assertEquals(GONE, nextHolder(fixture));
    }

    @Test
    void aSnapshotKeepsTheLevel() {
        final ServiceFixture fixture = queued();
        fixture.fire(LEVEL_TIMER + 2, 1000);
        final ServiceFixture restored = new ServiceFixture().startFrom(fixture.snapshot(), fixture.logPosition());
        List.of(HOLDER, LIVE, LAST).forEach(restored::knows);

        assertEquals(LIVE, nextHolder(restored));
    }

    @Test
    void aNodeStopsAtALevelThatItCannotApply() {
        final int newer = FeatureLevel.SUPPORTED + 1;
        final ServiceFixture fixture = queued();

        final String message = assertThrows(
                        IncompatibleNodeException.class, () -> fixture.fire(LEVEL_TIMER + newer, 1000))
                .getMessage();
        assertTrue(message.contains("featureLevel=" + newer) && message.contains("upgrade this node"), message);
    }

    @Test
    void theNewestWireVersionHasALevelAndTheInitialLevelKeepsVersion1() {
        final FeatureLevel features = new FeatureLevel(new SequencerCounters());
        assertEquals(1, features.wireVersion());
        features.raise(FeatureLevel.SUPPORTED);
        assertEquals(WireLimits.COMMAND_VERSION, features.wireVersion());
    }

    private static ServiceFixture newLog(final int levelOfHeard) {
        final ServiceFixture fixture = new ServiceFixture().start();
        fixture.counters.onFeatureLevelOfHeard(levelOfHeard);
        fixture.termOnly(0, 1000);
        return fixture;
    }

    /** Returns the timers of levels and of the bootstrap. */
    private static List<Long> proposals(final ServiceFixture fixture) {
        return fixture.timers.keySet().stream()
                .filter(id -> id < 0 || FeatureLevel.isTimer(id))
                .toList();
    }

    /** Each client has the session of its own number; that of the first waiter is closed. */
    private static ServiceFixture queued() {
        final ServiceFixture fixture = new ServiceFixture().start();
        fixture.term(0, 1000);
        for (long client = HOLDER; client <= LAST; client++) {
            fixture.open(client, 1000);
            fixture.acquire(client, 1000, client, 1, 5000);
        }
        fixture.close(GONE, 1000);
        return fixture;
    }

    private static long nextHolder(final ServiceFixture fixture) {
        fixture.release(HOLDER, 1000, HOLDER, 2, Token.of(0, 1));
        fixture.takeSaid();
        fixture.describe(HOLDER, 1000, HOLDER, 3);
        return Long.parseLong(fixture.takeSaid().get(0).replaceAll(".*holder=(\\d+).*", "$1"));
    }
}
