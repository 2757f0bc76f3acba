package io.fencegate.proxy.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.PolledLog;
import io.fencegate.client.error.DeniedException;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.log.LogState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.backend.Caller;
import io.fencegate.proxy.backend.StoredRecord;
import io.fencegate.proxy.engine.call.BackendLimits;
import io.fencegate.proxy.engine.call.Session;
import io.fencegate.proxy.engine.read.ListCall;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.metrics.ProxyCounters;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testsupport.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Two backends against one sequencer and gateway. */
class ClientBackendTest {
    private static final long ANY = Caller.ANY_OFFSET;
    private static final long TTL_MS = TestConnection.TTL_MS;

    private static EmbeddedFencegate servers;
    private static int names;

    private final Backends backends = new Backends();
    private final String name = "test-" + ++names + "/log";
    private final ClientBackend first = backends.start(servers.clientConfig().withLabel("first"));
    private final ClientBackend second = backends.start(servers.clientConfig());
    private final TestConnection here = backends.connect(first);
    private final TestConnection there = backends.connect(second);

    @BeforeAll
    static void start() {
        servers = EmbeddedFencegate.start();
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    @AfterEach
    void close() {
        backends.close();
    }

    @Test
    void runsEveryCommand() {
        assertNull(here.get(name).value());
        assertNull(here.holder(name).value());
        final Acquired lease = here.acquire(name, TTL_MS, 0).value();
        final String ticket = lease.ticket();
        assertEquals(0, lease.nextOffset());
        assertEquals(0, here.append(ticket, ANY, "a").value());
        assertEquals(1, here.append(ticket, 1, "b", "").value());
        assertEquals(3, here.append(ticket, ANY, "c", "d").value());
        assertEquals(List.of("a", "b", "", "c", "d"), there.texts(name));
        assertEquals(4, there.get(name).value().offset());
        assertEquals(lease.token(), there.get(name).value().token());
        assertEquals(lease.token(), there.holder(name).value().token());
        assertEquals("first", there.holder(name).value().identity().label());
        assertEquals(ticket, there.renew(ticket).value().ticket());

        there.trim(ticket, 3).value();
        assertEquals("OFFSET_MISMATCH", here.trim(ticket, 9).verdict());
        assertEquals("TRIMMED", here.read(name, 0, 1, 0).verdict());
        assertEquals(3, here.list(name, "", 10).value().get(0).firstOffset());
        here.delete(ticket).value();
        assertNull(here.get(name).value());
        assertEquals(0, here.append(ticket, ANY, "again").value());

        there.release(ticket).value();
        assertEquals("LEASE_LOST", here.renew(ticket).verdict());
        assertEquals(1, here.acquire(name, TTL_MS, 0).value().nextOffset());
        assertEquals("STALE_TOKEN", here.append(ticket, ANY, "late").verdict());
    }

    @Test
    void refusesBadArguments() {
        final String ticket = here.lock(name);
        assertEquals("BAD_NAME", here.acquire("a\r\nb", TTL_MS, 0).verdict());
        assertEquals("BAD_NAME", here.get("").verdict());
        assertEquals("BAD_NAME", here.list("x".repeat(129), "", 1).verdict());
        assertEquals("TTL_OUT_OF_RANGE", here.acquire(name, 1, 0).verdict());
        assertEquals(
                "WAIT_OUT_OF_RANGE", here.acquire(name, TTL_MS, Long.MAX_VALUE).verdict());
        assertEquals("BAD_TICKET", here.append(ticket + "0", ANY, "a").verdict());
        assertEquals("MALFORMED", here.append(ticket, -2, "a").verdict());
        assertEquals("MALFORMED", here.append(ticket, ANY).verdict());
        assertEquals("MALFORMED", here.trim(ticket, -1).verdict());
        assertEquals("MALFORMED", here.read(name, 0, 0, 0).verdict());
        assertEquals("MALFORMED", here.read(name, 0, 1, Long.MAX_VALUE).verdict());
        assertEquals("MALFORMED", here.list("", "", ListCall.COUNT_MAX + 1).verdict());
        assertEquals("TOO_LARGE", here.append(ticket, ANY, "x".repeat(65_537)).verdict());
        assertEquals(
                "TOO_LARGE", here.append(ticket, 0, "a", "x".repeat(65_537)).verdict());
        assertEquals(
                "OFFSET_MISMATCH", here.append(ticket, Long.MAX_VALUE, "a", "b").verdict());
        assertEquals("OFFSET_MISMATCH", here.read(name, 1, 1, 0).verdict());
        assertEquals("WRONG_CREDENTIALS", here.login("alice", "short").verdict());
        assertEquals(
                "WRONG_CREDENTIALS",
                here.login("alice", "no server can check this").verdict());
        assertEquals(List.of(), here.texts(name));
    }

    @Test
    void excludesItsOwnConnectionAndJavaHolders() {
        final String ticket = here.lock(name);
        assertNull(here.acquire(name, TTL_MS, 0).value());
        assertNull(here.acquire(name, TTL_MS, 50).value());
        assertNull(there.acquire(name, TTL_MS, 0).value());
        try (FencegateClient java = FencegateClient.connect(servers.clientConfig())) {
            assertThrows(DeniedException.class, () -> java.acquire(name, Duration.ofMinutes(1), Duration.ZERO));
            java.release(Ticket.parse(ticket));
            final Lease lease = java.acquire(name, Duration.ofMinutes(1), Duration.ZERO);
            assertNull(here.acquire(name, TTL_MS, 0).value());
            assertEquals(0, here.append(lease.ticket(), ANY, "a").value());
        }
    }

    @Test
    void sharesNoLeaseThatWasHealedElsewhere() {
        final Grant refused = Ticket.parse(here.lock(name));
        try (FencegateClient java = FencegateClient.connect(servers.clientConfig())) {
            // As `fencegate write` does with a refused ticket.
            final FencedException fenced = new StaleTokenException(name, refused.token(), refused.token(), 0, 0);
            final Grant healed = java.healer().heal(refused, fenced).grant();
            assertEquals("LEASE_LOST", here.renew(Ticket.format(refused)).verdict());
            assertNull(here.acquire(name, TTL_MS, 0).value());
            assertEquals("LEASE_LOST", here.release(Ticket.format(refused)).verdict());
            assertNull(here.acquire(name, TTL_MS, 0).value());
            assertEquals(healed.token(), here.holder(name).value().token());
        }
    }

    @Test
    void sharesNoLeaseWithAPausedHealerOfAnEarlierRelease() {
        final Grant refused = Ticket.parse(here.lock(name));
        try (FencegateClient healer =
                FencegateClient.connect(servers.clientConfig().withClientId(refused.clientId()))) {
            healer.release(refused);
            for (int i = 0; i < 4; i++) {
                final String ticket = here.lock(name);
                assertThrows(DeniedException.class, () -> healer.acquire(name, Duration.ofMinutes(1), Duration.ZERO));
                (i == 0 ? here : there).release(ticket).value();
                here.lock(name + "/unrelated-" + i);
            }
            healer.acquire(name, Duration.ofMinutes(1), Duration.ZERO);
            assertNull(here.acquire(name, TTL_MS, 0).value());
        }
    }

    @Test
    void usesFewClientIdsForLeasesThatExpireOrThatAnotherProxyReleases() {
        final Set<Long> used = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            final String ticket = here.lock(name);
            used.add(Ticket.parse(ticket).clientId());
            there.release(ticket).value();
            assertEquals("LEASE_LOST", there.release(ticket).verdict());
        }
        for (int i = 0; i < 8; i++) {
            final Acquired expiring = here.acquire(name, 250, TTL_MS).value();
            used.add(Ticket.parse(expiring.ticket()).clientId());
        }
        assertTrue(used.size() <= 4, "ids=" + used.size());
    }

    @Test
    void letsASilentHoldersLeaseExpire() {
        final String silent = here.acquire(name, 1000, 0).value().ticket();
        there.acquire(name, TTL_MS, TTL_MS).value();
        assertTrue(there.holder(name).value().remainingMs() > LeaseLimits.PUSHED_RUN_MAX_MS);
        assertEquals("STALE_TOKEN", here.append(silent, 0, "late").verdict());
    }

    @Test
    void leaksNoLeaseOfAClosedCaller() {
        final String ticket = here.lock(name);
        final TestConnection waiter = backends.connect(first);
        final Reply<Acquired> cancelled = waiter.acquire(name, TTL_MS, TTL_MS);
        here.awaitWaiters(name, 1);
        backends.runUntil(() -> first.hasWaiters() && !first.isAwaitingResponse());
        waiter.caller().close();
        here.awaitWaiters(name, 0);
        here.release(ticket).value();

        // Each round closes the caller one duty cycle with work later.
        for (int cycles = 0; ; cycles++) {
            final TestConnection racer = backends.connect(first);
            final Reply<Acquired> reply = racer.acquire(name, TTL_MS, TTL_MS);
            for (int i = 0; i < cycles; i++) {
                Await.until(() -> reply.isDone() || first.doWork(System.nanoTime()) > 0);
            }
            if (reply.isDone()) {
                break;
            }
            racer.caller().close();
            backends.runUntil(() -> !first.isAwaitingResponse());
            assertNull(here.holder(name).value());
            assertFalse(reply.isDone());
        }
        assertFalse(cancelled.isDone());
    }

    @Test
    void cancelsWaitsButKeepsLeasesWhenItCloses() {
        final Acquired lease = here.acquire(name, TTL_MS, 0).value();
        here.acquire(name, TTL_MS, TTL_MS);
        there.awaitWaiters(name, 1);
        backends.stop(first);
        there.awaitWaiters(name, 0);
        assertEquals(lease.token(), there.holder(name).value().token());
    }

    @Test
    void servesThousandsOfHoldersAndWaiters() {
        final int count = 5000;
        final List<TestConnection> connections =
                Stream.generate(() -> backends.connect(first)).limit(count).toList();
        final List<Reply<Acquired>> held = new ArrayList<>();
        final List<Reply<Acquired>> waiting = new ArrayList<>();
        final List<Reply<Void>> released = new ArrayList<>();
        for (int start = 0; start < count; start += 500) {
            for (int i = start; i < start + 500; i++) {
                held.add(connections.get(i).acquire(name + i, TTL_MS, 0));
            }
            held.forEach(reply -> assertNotNull(reply.value()));
        }
        for (int i = 0; i < count; i++) {
            waiting.add(backends.connect(first).acquire(name + i, TTL_MS, TTL_MS));
        }
        backends.runUntil(() -> !first.isAwaitingResponse());
        assertTrue(waiting.stream().noneMatch(Reply::isDone));
        for (int i = 0; i < count; i++) {
            released.add(connections.get(i).release(held.get(i).value().ticket()));
            if (i % 500 == 499) {
                released.forEach(Reply::value);
            }
        }
        for (int i = 0; i < count; i++) {
            assertTrue(waiting.get(i).value().token() > held.get(i).value().token());
        }
        backends.runUntil(() -> first.writerCount() == count);
    }

    @Test
    void keepsAPipelineInOrderAroundItsRefusals() {
        final String ticket = here.lock(name);
        final TestConnection other = backends.connect(first);
        final List<Reply<Long>> accepted = new ArrayList<>();
        final List<Reply<Long>> refused = new ArrayList<>();
        final List<String> expected = new ArrayList<>();
        for (int i = 0; i < 3000; i++) {
            expected.add("r" + i);
            accepted.add(here.append(ticket, i % 2 == 0 ? ANY : i, "r" + i));
            if (i % 100 == 0) {
                refused.add(other.append(ticket, 1_000_000, "ahead"));
                refused.add(other.append(ticket, 0, "behind"));
            }
        }
        for (int i = 0; i < accepted.size(); i++) {
            assertEquals(i, accepted.get(i).value());
        }
        refused.forEach(reply -> assertEquals("OFFSET_MISMATCH", reply.verdict()));
        assertEquals(expected, here.texts(name));
    }

    @Test
    void storesEachAppendOnceWhenTwoProxiesShareATicket() {
        final String ticket = here.lock(name);
        final Map<String, Reply<Long>> replies = new HashMap<>();
        for (int round = 0; round < 30; round++) {
            for (int i = 0; i < 5; i++) {
                replies.put("here" + round + "." + i, here.append(ticket, ANY, "here" + round + "." + i));
                replies.put("there" + round + "." + i, there.append(ticket, ANY, "there" + round + "." + i));
            }
            replies.values().forEach(Reply::value);
        }
        final List<String> stored = here.texts(name);
        assertEquals(replies.size(), stored.size());
        replies.forEach(
                (text, reply) -> assertEquals(text, stored.get(reply.value().intValue())));
    }

    @Test
    void recognisesARepeatedAppendAtAnyProxyAndAfterASuccessor() {
        final String ticket = here.lock(name);
        assertEquals(0, here.append(ticket, 0, "a", "b").value());
        assertEquals(0, here.append(ticket, 0, "a", "b").value());
        backends.stop(first);
        assertEquals(0, there.append(ticket, 0, "a", "b").value());
        assertEquals("OFFSET_MISMATCH", there.append(ticket, 0, "a", "x").verdict());
        assertEquals("OFFSET_MISMATCH", there.append(ticket, 1, "b", "c").verdict());

        there.release(ticket).value();
        final String successor = there.lock(name);
        assertEquals("OFFSET_MISMATCH", there.append(successor, 0, "a", "b").verdict());
        assertEquals(2, there.append(successor, 2, "c").value());
        assertEquals(0, there.append(ticket, 0, "a", "b").value());
        assertEquals("STALE_TOKEN", there.append(ticket, 2, "c").verdict());
        assertEquals("STALE_TOKEN", there.append(ticket, 3, "d").verdict());
        assertEquals("STALE_TOKEN", there.append(ticket, 9, "d").verdict());
        assertEquals(List.of("a", "b", "c"), there.texts(name));

        there.trim(successor, 2).value();
        final Reply<Long> unknown = there.append(ticket, 0, "a", "b");
        assertEquals("IN_DOUBT", unknown.verdict());
        assertTrue(
                unknown.failure().message().matches(".*STALE_TOKEN.*trimmed.*"),
                unknown.failure().message());
    }

    @Test
    void resolvesLostResponsesOnlyForAppendsWithAnOffset() {
        try (Backends paused = new Backends()) {
            final ClientBackend backend = paused.start(servers.clientConfig());
            final TestConnection connection = paused.connect(backend);
            final String ticket = connection.lock(name);
            final Reply<Long> plain = connection.append(ticket, ANY, "a");
            final Reply<Long> conditional = connection.append(ticket, 1, "b");
            backend.ownSession().client.gatewayLink(name).session().lose("test=responses");
            Await.until(() -> there.texts(name).size() == 2);
            assertEquals(2, there.append(ticket, ANY, "c").value());

            assertEquals("IN_DOUBT", plain.verdict());
            assertEquals(1, conditional.value());
            assertEquals(List.of("a", "b", "c"), there.texts(name));
        }
    }

    @Test
    void releasesALeaseWhoseGrantArrivesTooLate() {
        final long timeoutNs = TimeUnit.MILLISECONDS.toNanos(500);
        try (Backends paused = new Backends()) {
            final ClientBackend backend =
                    paused.start(servers.clientConfig().withTimeouts(timeoutNs, timeoutNs, timeoutNs));
            paused.runUntil(() -> backend.unreachableServer() == null);
            final Session session = backend.ownSession();
            final Reply<Acquired> late = paused.connect(backend).acquire(name, TTL_MS, 0);
            Await.until(() -> session.sequencer.flush() > 0);
            Await.until(() -> there.holder(name).value() != null);
            // The command times out before the session is polled for its response.
            Await.until(() -> session.sequencer.engine().work(System.nanoTime()) > 0);

            assertEquals("UNREACHABLE", late.verdict());
            paused.runUntil(() -> !backend.isAwaitingResponse() && !backend.hasWaiters());
            assertNull(there.holder(name).value());
        }
    }

    @Test
    void keepsOnlyTheWritersOfLeasesThatMayLive() {
        here.acquire(name, 1000, 0).value();
        backends.runUntil(() -> first.writerCount() == 0);
        there.release(here.lock(name)).value();
        here.lock(name);
        backends.runUntil(() -> first.writerCount() == 1);
    }

    @Test
    void letsNoAlteredTicketUseTheWriterOfTheRealOne() {
        final String ticket = here.lock(name);
        final Grant real = Ticket.parse(ticket);
        final String otherSeal = Ticket.format(new Grant(name, real.token(), real.clientId(), TTL_MS, real.seal() + 1));
        final String otherHolder = Ticket.format(new Grant(name, real.token(), 7, TTL_MS, real.seal()));
        final Reply<Long> before = here.append(ticket, ANY, "a");
        final List<Reply<Long>> altered = List.of(
                here.append(otherSeal, ANY, "x"), here.append(otherHolder, ANY, "x"), here.append(otherSeal, 0, "a"));
        final Reply<Long> after = here.append(ticket, ANY, "b");
        for (final Reply<Long> reply : altered) {
            assertEquals("BAD_SEAL", reply.verdict());
            assertFalse(reply.failure().message().contains("fg1."));
        }
        assertEquals(List.of(0L, 1L), List.of(before.value(), after.value()));
        assertEquals("BAD_SEAL", here.delete(otherSeal).verdict());
        assertEquals(List.of("a", "b"), here.texts(name));
    }

    @Test
    void boundsItsWritersAndTheirMemory() {
        final ClientBackend small =
                backends.start(servers.clientConfig(), new BackendLimits(3, 100_000, 100_000, 1, 1, 1));
        final TestConnection connection = backends.connect(small);
        final List<String> tickets =
                IntStream.range(0, 6).mapToObj(i -> connection.lock(name + i)).toList();
        assertEquals(3, small.writerCount());

        final String large = "x".repeat(60_000);
        final Reply<Long> fits = connection.append(tickets.get(0), ANY, large);
        final ProxyCounters counters = new ProxyCounters();
        small.publish(counters);
        assertEquals(large.length(), counters.get(ProxyCounter.APPEND_BYTES), 1_000);
        assertEquals(100_000, counters.get(ProxyCounter.APPEND_BYTES_MAX));
        assertEquals("OVERLOADED", connection.append(tickets.get(0), ANY, large).verdict());
        assertEquals(0, fits.value());
        assertEquals(1, here.append(tickets.get(0), ANY, large, large, large).value());
        assertEquals("OVERLOADED", connection.read(name + 0, 1, 1, 0).verdict());
        assertEquals(1, connection.read(name + 0, 0, 1, 0).value().size());

        tickets.forEach(ticket -> connection.release(ticket).value());
        backends.runUntil(() -> small.writerCount() == 0);
    }

    @Test
    void countsEmptyPayloadsAgainstItsMemory() {
        final TestConnection connection =
                backends.connect(backends.start(servers.clientConfig(), new BackendLimits(3, 50_000, 50_000, 1, 1, 1)));
        final String ticket = connection.lock(name);
        final String[] payloads = Stream.generate(() -> "").limit(1000).toArray(String[]::new);
        final Reply<Long> fits = connection.append(ticket, ANY, payloads);
        assertEquals("OVERLOADED", connection.append(ticket, ANY, payloads).verdict());
        assertEquals(0, fits.value());
    }

    @Test
    void readsWholeBatchesInBoundedPages() {
        final String ticket = here.lock(name);
        here.append(ticket, ANY, "a", "b", "c").value();
        here.append(ticket, ANY, "d").value();
        assertEquals(List.of("a", "b", "c"), TestConnection.texts(here.read(name, 0, 1, 0)));
        assertEquals(List.of("b", "c", "d"), TestConnection.texts(here.read(name, 1, 3, 0)));
        assertEquals(List.of(), here.read(name, 4, 1, 0).value());
        assertEquals(List.of(), here.read(name, Caller.NEXT_OFFSET, 1, 0).value());
        for (int i = 0; i < 20; i++) {
            here.append(ticket, ANY, "x".repeat(65_536)).value();
        }
        assertEquals(16, here.read(name, 4, 1000, 0).value().size());
    }

    @Test
    void refusesTheHighestOffsetLikeAnyOtherBeyondTheEnd() {
        final String stale = here.lock(name);
        here.append(stale, 0, "a").value();
        assertEquals("OFFSET_MISMATCH", here.read(name, Long.MAX_VALUE, 1, 0).verdict());
        assertEquals("OFFSET_MISMATCH", here.read(name, Long.MAX_VALUE, 1, 50).verdict());
        here.release(stale).value();
        here.lock(name);
        assertEquals("STALE_TOKEN", here.append(stale, Long.MAX_VALUE, "b").verdict());
    }

    @Test
    void skipsSnapshots() {
        try (FencegateClient java = FencegateClient.connect(servers.clientConfig());
                FencedWriter writer = java.open(
                        java.acquire(name, Duration.ofMinutes(1), Duration.ZERO).grant());
                PolledLog log = java.log(name, LogState.ofText(text -> {}, () -> Stream.of("state"), () -> {}))) {
            log.takeOver(writer);
            log.snapshot();
            assertEquals(List.of(), here.texts(name));
            assertNull(here.get(name).value());
            log.append(List.of("after".getBytes(StandardCharsets.UTF_8)));
            log.snapshot();
            assertEquals("after", new String(here.get(name).value().payload(), StandardCharsets.UTF_8));
        }
        assertEquals(List.of("after"), TestConnection.texts(here.read(name, Caller.FIRST_OFFSET, 1, 0)));
    }

    @Test
    void trimsAReplicatedLogOnlyAtASnapshotUnlessForced() {
        try (FencegateClient java = FencegateClient.connect(servers.clientConfig());
                FencedWriter writer = java.open(
                        java.acquire(name, Duration.ofMinutes(1), Duration.ZERO).grant());
                PolledLog log = java.log(name, LogState.ofText(text -> {}, () -> Stream.of("state"), () -> {}))) {
            log.takeOver(writer);
            log.append(List.of(new byte[1]));
            assertEquals(2, log.snapshot());
            log.append(List.of(new byte[1]));
            java.release(writer.grant());
        }
        final String ticket = here.lock(name);
        assertEquals("NOT_ALLOWED", here.trim(ticket, 3).verdict());
        here.trim(ticket, 2).value();
        assertEquals("NOT_ALLOWED", here.trim(ticket, 4).verdict());
        here.forceTrim(ticket, 4).value();
        assertEquals("TRIMMED", here.read(name, 2, 1, 0).verdict());
    }

    @Test
    void blocksAReadUntilThereIsARecord() {
        final String ticket = there.lock(name);
        there.append(ticket, ANY, "old").value();
        assertEquals(List.of(), here.read(name, 1, 10, 20).value());
        final Reply<List<StoredRecord>> blocked = here.read(name, Caller.NEXT_OFFSET, 10, TTL_MS);
        backends.runUntil(() -> first.hasWaiters() && !first.isAwaitingResponse());
        there.append(ticket, ANY, "new").value();
        assertEquals(List.of("new"), TestConnection.texts(blocked));

        here.read(name, 2, 10, TTL_MS);
        backends.runUntil(first::hasWaiters);
        here.caller().close();
        assertFalse(first.hasWaiters());
    }
}
