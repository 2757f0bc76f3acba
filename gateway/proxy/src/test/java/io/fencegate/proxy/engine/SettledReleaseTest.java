package io.fencegate.proxy.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.proxy.backend.Acquired;
import io.fencegate.testkit.EmbeddedFencegate;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Acquires that follow {@code FG.RELEASE ticket SETTLED}. The gateway is replicated, so it stores a write with its open. */
@Tag("system")
class SettledReleaseTest {
    private static EmbeddedFencegate servers;

    private final Backends backends = new Backends();
    private final String name = UUID.randomUUID().toString();
    private final ClientBackend proxy = backends.start(servers.clientConfig());
    private final TestConnection here = backends.connect(proxy);
    private final TestConnection there = backends.connect(backends.start(servers.clientConfig()));
    private Acquired first;

    @BeforeAll
    static void start() {
        servers = EmbeddedFencegate.startReplicated();
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    @BeforeEach
    void write() {
        first = lock();
        here.append(first.ticket(), 0, "a").value();
        // An acquire opens if its read is slow, as the first one on a connection may be.
        assertEquals(List.of("a"), here.texts(name));
    }

    @AfterEach
    void close() {
        backends.close();
    }

    @Test
    void eachTenureSendsTheGatewayOneRequestForItsFirstAppend() {
        here.releaseSettled(first.ticket()).value();
        for (long offset = 1; offset < 9; offset += 2) {
            final long before = proxy.gatewayResponses(name);
            final Acquired lease = lock();
            assertEquals(offset, lease.nextOffset());
            assertEquals(0, proxy.gatewayResponses(name) - before);
            assertEquals(offset, here.append(lease.ticket(), offset, "b").value());
            assertEquals(1, proxy.gatewayResponses(name) - before);
            assertEquals(
                    offset + 1, here.append(lease.ticket(), offset + 1, "c").value());
            assertEquals(2, proxy.gatewayResponses(name) - before);
            here.releaseSettled(lease.ticket()).value();
        }
    }

    @Test
    void aTenureWithoutAnAppendPassesTheMarkOn() {
        here.releaseSettled(first.ticket()).value();
        here.releaseSettled(lock().ticket()).value();
        lock();
        assertEquals(first.token(), fence());
    }

    @Test
    void aPlainReleaseLeavesATicketThatTheNextAcquireFences() {
        here.release(first.ticket()).value();
        assertEquals(lock().token(), fence());
        assertEquals("STALE_TOKEN", here.append(first.ticket(), 1, "late").verdict());
    }

    @Test
    void aProxyThatHasNotAcquiredTheLeaseReleasesItPlainly() {
        there.releaseSettled(first.ticket()).value();
        assertEquals(lock().token(), fence());
    }

    @Test
    void theFirstAppendMayRepeatOneAtAnotherProxy() {
        here.releaseSettled(first.ticket()).value();
        final String ticket = lock().ticket();
        assertEquals(1, there.append(ticket, 1, "b").value());
        assertEquals(1, here.append(ticket, 1, "b").value());
        assertEquals(2, here.append(ticket, 2, "c").value());
        assertEquals(List.of("a", "b", "c"), here.texts(name));
    }

    @Test
    void theFirstCallMayBeAMismatchOrADeletion() {
        here.releaseSettled(first.ticket()).value();
        final String mismatched = lock().ticket();
        assertEquals("OFFSET_MISMATCH", here.append(mismatched, 5, "b").verdict());
        here.releaseSettled(mismatched).value();

        final String deleting = lock().ticket();
        here.delete(deleting).value();
        here.releaseSettled(deleting).value();
        assertEquals(0, lock().nextOffset());
    }

    private Acquired lock() {
        return here.acquire(name, TestConnection.TTL_MS, 0).value();
    }

    private long fence() {
        return here.list(name, "", 1).value().getFirst().fenceToken();
    }
}
