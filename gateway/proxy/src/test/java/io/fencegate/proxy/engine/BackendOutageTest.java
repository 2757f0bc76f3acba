package io.fencegate.proxy.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.ClientConfig;
import io.fencegate.core.grant.Ticket;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.backend.Caller;
import io.fencegate.proxy.backend.StoredRecord;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backend while its servers stop and start. */
@Tag("system")
class BackendOutageTest {
    private static final long ANY = Caller.ANY_OFFSET;
    private static final long TTL_MS = TestConnection.TTL_MS;

    private static EmbeddedFencegate servers;

    private final Backends backends = new Backends();
    private final ClientBackend backend = backends.start(servers.clientConfig()
            .withTimeouts(TimeUnit.SECONDS.toNanos(2), TimeUnit.SECONDS.toNanos(1), TimeUnit.SECONDS.toNanos(5))
            .withReconnect(TimeUnit.MILLISECONDS.toNanos(10), TimeUnit.MILLISECONDS.toNanos(100)));

    @BeforeAll
    static void start() {
        servers = EmbeddedFencegate.start();
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    @BeforeEach
    void awaitServers() {
        backends.runUntil(() -> backend.unreachableServer() == null);
    }

    @AfterEach
    void close() {
        backends.close();
    }

    private TestConnection connect() {
        return backends.connect(backend);
    }

    /** The call timeout is short, so a slow machine may time a call out even while the servers are up. */
    private static <T> T retry(final Supplier<Reply<T>> call) {
        final Reply<T> reply = Await.value(
                () -> {
                    final Reply<T> attempt = call.get();
                    final boolean isLate = attempt.failure() != null
                            && Set.of("UNREACHABLE", "IN_DOUBT").contains(attempt.verdict());
                    return isLate ? null : attempt;
                },
                () -> "a response");
        return reply.value();
    }

    private String lock(final String name) {
        return retry(() -> connect().acquire(name, TTL_MS, TTL_MS)).ticket();
    }

    @Test
    void failsClearlyWhileTheGatewayIsDown() {
        final String ticket = lock("log");
        retry(() -> connect().append(ticket, 0, "a"));
        final Reply<List<StoredRecord>> blocked = connect().read("log", 1, 1, TTL_MS);
        backends.runUntil(() -> backend.hasWaiters() || blocked.isDone());
        servers.stopGateway();
        backends.runUntil(() -> "gateway".equals(backend.unreachableServer()));

        final List<Reply<?>> calls = List.of(
                blocked,
                connect().append(ticket, ANY, "lost"),
                connect().trim(ticket, 0),
                connect().get("log"),
                connect().read("log", 0, 1, 0),
                connect().read("log", 1, 1, 10),
                connect().list("", "", 1),
                connect().acquire("unopened", TTL_MS, 0));
        calls.forEach(reply -> assertEquals("UNREACHABLE", reply.verdict()));
        Await.until(() -> retry(() -> connect().holder("unopened")) == null);
        retry(() -> connect().renew(ticket));

        servers.startGateway();
        assertEquals(1, retry(() -> connect().append(ticket, 1, "b")));
        assertEquals(1, retry(() -> connect().get("log")).offset());
        assertEquals(List.of("a", "b"), TestConnection.texts(connect().read("log", 0, 10, 0)));
    }

    @Test
    void reportsARestoredGatewayOnceAndHealsNewLeases() {
        final String ticket = lock("restored");
        final long token = Ticket.parse(ticket).token();
        retry(() -> connect().append(ticket, 0, "a"));
        servers.stopGateway();
        backends.runUntil(() -> backend.unreachableServer() != null);
        servers.restartGateway(token + 1_000_000);
        awaitServers();
        assertEquals("GATEWAY_WENT_BACK", connect().append(ticket, ANY, "b").verdict());
        assertEquals(0, retry(() -> connect().append(ticket, 0, "a")));

        // The sequencer's tokens are below the new floor until a lease is healed.
        final Acquired healed = retry(() -> connect().acquire("healed", TTL_MS, TTL_MS));
        assertTrue(healed.token() >= token + 1_000_000);
        assertEquals(healed.token(), retry(() -> connect().holder("healed")).token());
    }

    @Test
    void failsClearlyWhileTheSequencerIsDown() {
        final String ticket = lock("held");
        servers.stopSequencer();
        final List<Reply<?>> calls =
                new ArrayList<>(List.of(connect().renew(ticket), connect().holder("held")));
        IntStream.range(0, 300).forEach(i -> calls.add(connect().acquire("free-" + i, TTL_MS, 0)));
        assertEquals(0, retry(() -> connect().append(ticket, 0, "a")));
        calls.forEach(reply -> assertEquals("UNREACHABLE", reply.verdict()));
        backends.runUntil(() -> "sequencer".equals(backend.unreachableServer()));

        servers.restartSequencer();
        retry(() -> connect().renew(ticket));
        backends.runUntil(() -> !backend.isAwaitingResponse() && !backend.hasWaiters());
        assertNull(retry(() -> connect().holder("free-0")));
    }

    @Test
    void startsWithoutAMediaDriver(@TempDir final Path directory) {
        final long timeoutNs = TimeUnit.MILLISECONDS.toNanos(100);
        final ClientBackend alone = backends.start(ClientConfig.of(directory.toString())
                .withSequencer(servers.clientConfig().ingressEndpoints())
                .withGateway("aeron:ipc")
                .withTimeouts(timeoutNs, timeoutNs, timeoutNs));
        assertEquals("sequencer", alone.unreachableServer());
        assertEquals(
                "UNREACHABLE", backends.connect(alone).acquire("a", TTL_MS, 0).verdict());
        assertEquals(
                "UNREACHABLE",
                backends.connect(alone).login("alice", "a long enough secret").verdict());
    }
}
