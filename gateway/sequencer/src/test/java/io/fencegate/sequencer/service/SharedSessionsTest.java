package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Publication;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.counters.SequencerCounter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of feature level 7. */
final class SharedSessionsTest {
    private static final long NOW = 1000;
    private static final long WAIT_MS = 5000;
    private static final long OLDER = 1;
    private static final long NEWER = 2;
    private static final long HOLDER = 11;
    private static final long FIRST = 12;
    private static final long SECOND = 13;

    private LeaseLimits limits = ServiceFixture.LIMITS;
    private ServiceFixture node;

    @Test
    void theEarlierRulesApplyUntilTheLevelIsLogged() {
        start(FeatureLevel.CHECK_INS);
        detach(OLDER, FIRST);
        assertLast("1: MALFORMED client=12");
        runJobs(limits.clients());
        node.acquire(OLDER, NOW, HOLDER, 1, 0);
        assertLast("1: TOO_MANY_CLIENTS");
        final int records = node.snapshot().size();

        raise(FeatureLevel.SHARED_SESSIONS);
        assertEquals(records - limits.clients(), node.snapshot().size(), "the routes of idle clients are removed");
        node.acquire(OLDER, NOW, HOLDER, 1, 0);
        assertLast("1: Granted");
    }

    @Test
    void aDetachedWaiterIsSkipped() {
        startWithQueue();
        detach(OLDER, FIRST);
        assertLast("1: Detached");
        restart();
        node.release(OLDER, NOW, HOLDER, 2, 1);
        assertLast("1: Granted client=13");
    }

    @Test
    void aLateDetachLeavesAClientThatHasMoved() {
        startWithQueue();
        node.watch(OLDER, NOW, FIRST, 5, "other");
        node.acquire(NEWER, NOW, FIRST, 1, WAIT_MS);
        node.watch(NEWER, NOW, FIRST, 5, "other");
        detach(OLDER, FIRST);
        node.release(OLDER, NOW, HOLDER, 2, 1);
        assertLast("2: Granted client=12");
        node.acquire(OLDER, NOW, HOLDER, 3, 0, "other");
        assertTrue(node.takeSaid().get(0).startsWith("2: Event watch=5"));
    }

    @Test
    void watchesAreLimitedAndDetachedForEachClient() {
        start(FeatureLevel.CHECK_INS);
        for (int request = 1; request <= limits.watchesPerSession(); request++) {
            node.watch(OLDER, NOW, FIRST, request, "");
        }
        raise(FeatureLevel.SHARED_SESSIONS);
        restart();
        node.watch(NEWER, NOW, FIRST, 9, "");
        assertLast("2: TOO_MANY_WATCHES");
        node.watch(OLDER, NOW, SECOND, 9, "");
        assertLast("1: Watching");
        detach(OLDER, FIRST);
        node.service.doBackgroundWork(0);
        assertEquals(1, node.counters.get(SequencerCounter.WATCHES));
    }

    @Test
    void aWatchMovesToAnOlderSessionAndTheOtherLearnsOfIt() {
        start(FeatureLevel.SHARED_SESSIONS);
        node.watch(NEWER, NOW, FIRST, 5, "");
        node.answersOffers(NEWER, Publication.BACK_PRESSURED);
        node.watch(OLDER, NOW, FIRST, 5, "");
        assertLast("1: Watching");
        node.answersOffers(NEWER, 1);
        tick();
        assertLast("2: Dropped watch=5");
    }

    @Test
    void aSessionThatMayMissAGrantIsAskedToRepeat() {
        startWithQueue();
        detach(OLDER, 0);
        node.takeSaid();
        node.acquire(NEWER, NOW, SECOND, 1, WAIT_MS);
        assertEquals(List.of("1: RepeatWaits client=13", "2: Queued client=13 place=2"), node.takeSaid());

        node.answersOffers(OLDER, Publication.BACK_PRESSURED);
        node.release(NEWER, NOW, HOLDER, 2, 1);
        node.answersOffers(OLDER, 1);
        tick();
        tick();
        assertEquals(List.of("2: Released", "1: RepeatWaits client=0"), node.takeSaid());
    }

    @Test
    void aSharedSessionGetsABurstInOrderUpToItsLimit() {
        start(FeatureLevel.SHARED_SESSIONS);
        node.message(OLDER, NOW, node.commands().detach(0, 1));
        node.takeSaid();
        node.answersOffers(OLDER, Publication.BACK_PRESSURED);
        for (int request = 0; request < 150_000; request++) {
            node.unwatch(OLDER, NOW, FIRST, 1, request);
        }
        node.answersOffers(OLDER, 1);
        node.message(NEWER, NOW, node.commands().identify(HOLDER, ""));

        final int kept = node.said.size() - 1;
        assertEquals((4 << 20) / 32, kept);
        for (int request = 0; request < kept; request++) {
            assertEquals("1: Unwatched watch=" + request, node.said.get(request));
        }
        assertLast("1: RepeatWaits client=0");
    }

    @Test
    void idleClientsMakeRoomAndTheirLateAcquiresAreRefused() {
        start(FeatureLevel.SHARED_SESSIONS);
        final int recordsOfEmpty = node.snapshot().size();
        final long cancelled = 1L << 50;
        node.cancelWait(OLDER, NOW, 100, cancelled + 1, cancelled);
        runJobs(10 * limits.clients());
        restart();

        node.acquire(NEWER, NOW, 100, 1, 0);
        assertLast("2: REQUEST_TOO_OLD");
        node.acquire(NEWER, NOW, 100, 3, 0, "other");
        assertLast("2: Granted");
        for (final long request : List.of(1L, cancelled)) {
            node.acquire(NEWER, NOW, 100, request, 0);
            assertLast("2: REQUEST_TOO_OLD");
        }

        for (long time = NOW; time < NOW + 3 * limits.answersKeptMs(); time += ServiceFixture.TICK_MS) {
            node.describe(OLDER, time, HOLDER, 1);
        }
        assertEquals(recordsOfEmpty, node.snapshot().size());
    }

    /** After any other response, a proxy's {@code FG.CANCEL} releases the lease that the client holds now. */
    @Test
    void aLateCancellationOfAClientThatMadeRoomNamesNoHolder() {
        start(FeatureLevel.SHARED_SESSIONS);
        node.cancelWait(OLDER, NOW, HOLDER, 2, 1);
        runJobs(limits.clients());
        node.acquire(NEWER, NOW, HOLDER, 5, 0);
        assertLast("2: Granted");

        node.cancelWait(OLDER, NOW, HOLDER, 2, 1);
        assertLast("1: NOT_WAITING client=11 token=0 holder=0");
        node.cancelWait(NEWER, NOW, HOLDER, 6, 5);
        assertLast("2: NOT_WAITING client=11 token=" + (limits.clients() + 1) + " holder=11");
    }

    @Test
    void holdersNeverMakeRoom() {
        start(FeatureLevel.SHARED_SESSIONS);
        for (long client = 0; client <= limits.clients(); client++) {
            node.acquire(OLDER, NOW, 100 + client, 1, 0, "name-" + client);
            assertLast(client < limits.clients() ? "1: Granted" : "1: TOO_MANY_CLIENTS");
        }
    }

    @Test
    void aNewClientIsRefusedBeforeAMarkIsForgottenEarly() {
        start(FeatureLevel.SHARED_SESSIONS);
        node.answersOffers(OLDER, Publication.NOT_CONNECTED);
        for (int client = 1; client < limits.clients() + LeaseLimits.RETIRED_MARKS_MAX; client++) {
            node.release(OLDER, NOW, 100 + client, 1, 1);
        }
        node.acquire(NEWER, NOW, HOLDER, 1, 0);
        assertLast("2: Granted");
        node.acquire(NEWER, NOW, FIRST, 1, 0);
        assertLast("2: TOO_MANY_CLIENTS");
    }

    @Test
    void theDefaultLimitsRiseWithTheLevel() {
        limits = LeaseLimits.DEFAULT;
        start(FeatureLevel.SHARED_SESSIONS);
        restart();
        for (long client = 1; client <= 2000; client++) {
            node.watch(OLDER, NOW, client, 1, "other");
            assertLast("1: Watching");
            node.acquire(OLDER, NOW, client, 2, WAIT_MS);
        }
        assertLast("1: Queued client=2000 place=1999");
    }

    private void start(final int level) {
        node = new ServiceFixture(1, limits).start();
        node.term(0, NOW);
        raise(level);
        node.open(OLDER, NOW);
        node.open(NEWER, NOW);
    }

    private void startWithQueue() {
        start(FeatureLevel.SHARED_SESSIONS);
        List.of(HOLDER, FIRST, SECOND).forEach(client -> node.acquire(OLDER, NOW, client, 1, WAIT_MS));
    }

    private void raise(final int level) {
        node.fire((1L << 62) + level, NOW);
    }

    private void restart() {
        final List<byte[]> snapshot = node.snapshot();
        node = new ServiceFixture(1, limits).startFrom(snapshot, node.logPosition());
        List.of(OLDER, NEWER).forEach(node::knows);
        assertArrayEquals(snapshot.toArray(), node.snapshot().toArray());
    }

    /** Each job is a new client, from 100 on, that acquires and releases. */
    private void runJobs(final int count) {
        for (int job = 0; job < count; job++) {
            node.acquire(OLDER, NOW, 100 + job, 1, 0);
            node.release(OLDER, NOW, 100 + job, 2, job + 1);
            assertLast("1: Released");
        }
    }

    private void detach(final long session, final long client) {
        node.message(session, NOW, node.commands().detach(client, 0));
    }

    private void tick() {
        node.fire(node.timers.keySet().iterator().next(), NOW);
    }

    private void assertLast(final String start) {
        final List<String> sent = node.takeSaid();
        assertTrue(sent.get(sent.size() - 1).startsWith(start), sent::toString);
    }
}
