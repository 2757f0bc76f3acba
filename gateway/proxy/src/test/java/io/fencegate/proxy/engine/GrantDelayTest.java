package io.fencegate.proxy.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.journal.Floor;
import io.fencegate.proxy.TlsProxy;
import io.fencegate.proxy.backend.AcquireStatus;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.backend.RequestId;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** No try reports a lock as taken while the sequencer withholds all grants. */
@Tag("system")
class GrantDelayTest {
    private static final Duration WAIT = Duration.ofMillis(200);
    private static final long LONG_MS = TestConnection.TTL_MS;

    private final Backends backends = new Backends();
    private SecuredServers servers;
    private FencegateClient operator;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException {
        servers =
                new SecuredServers(directory, 1, CredentialBook.NONE, CredentialBook.NONE, Floor.NOTHING_LOST, LONG_MS);
        operator = FencegateClient.connect(servers.clientConfig());
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(backends, operator, servers);
    }

    @Test
    void javaTriesFail() throws Exception {
        checkJavaTries(servers.url());
    }

    @Test
    void javaTriesFailThroughAProxy() throws Exception {
        try (TlsProxy proxy = TlsProxy.start(servers.clientConfig())) {
            checkJavaTries(proxy.url());
        }
    }

    private void checkJavaTries(final String url) throws Exception {
        try (FencegateConnection gate = FencegateConnection.connect(url);
                FencegateConnection second = FencegateConnection.connect(url)) {
            assertWithheld(gate.lock("free")::tryLock);
            assertWithheld(() -> gate.lock("free").tryLock(WAIT.toMillis(), TimeUnit.MILLISECONDS));
            assertWithheld(() -> gate.lockAll(List.of("a", "b")).tryAcquire(WAIT));
            assertWithheld(() -> gate.semaphore("workers", 2).tryAcquire(WAIT));
            assertWithheld(() -> gate.semaphore("workers", 2).tryAcquire(Duration.ZERO));
            assertWithheld(() -> {
                throw gate.mutex("free")
                        .tryAcquireAsync(WAIT)
                        .handle((held, failure) -> failure)
                        .join();
            });

            final CompletableFuture<HeldLock> standby = gate.mutex("awaited").acquireAsync();
            Await.until(() -> operator.describe("awaited").waiters() == 1);
            second.mutex("awaited").acquireAsync();
            Await.until(() -> operator.describe("awaited").waiters() == 2);
            assertWithheld(gate.lock("awaited")::tryLock);
            assertWithheld(() -> gate.mutex("awaited").tryAcquire(WAIT));

            operator.limits().setGrantDelayMs(0);
            assertTrue(standby.get(30, TimeUnit.SECONDS).isHeld());
            assertFalse(second.lock("awaited").tryLock());
            assertEquals(Optional.empty(), second.mutex("awaited").tryAcquire(WAIT));
            try (FencegateConnection fresh = FencegateConnection.connect(url)) {
                assertEquals(Optional.empty(), fresh.mutex("awaited").tryAcquire(WAIT));
            }
        }
    }

    private static void assertWithheld(final Executable attempt) {
        final String message =
                assertThrows(NotReachableException.class, attempt).getMessage();
        assertTrue(message.contains("withholds grants"), message);
    }

    @Test
    void theProxysTriesFail() {
        final ClientBackend backend = backends.start(servers.clientConfig());
        backends.runUntil(() -> backend.unreachableServer() == null);
        final TestConnection proxy = backends.connect(backend);
        for (final long waitMs : new long[] {0, WAIT.toMillis()}) {
            final RequestId request = new RequestId("a-request-that-can-be-repeated", waitMs);
            for (final Reply<?> reply : List.of(
                    proxy.acquire("plain", LONG_MS, waitMs),
                    proxy.acquire("repeatable", waitMs, request, Long.MAX_VALUE))) {
                assertEquals("GRANTS_WITHHELD", reply.verdict());
                assertTrue(reply.failure().message().contains("remainingMs="), reply.failure()::message);
            }
        }

        final Reply<Acquired> patient = proxy.acquire("plain", LONG_MS, LONG_MS);
        backends.runUntil(() -> operator.describe("plain").waiters() == 1);
        operator.limits().setGrantDelayMs(0);
        assertTrue(patient.value().token() > 0);
        assertNull(proxy.acquire("plain", LONG_MS, WAIT.toMillis()).value());
        final RequestId request = new RequestId("a-request-that-can-be-repeated", 1);
        assertEquals(AcquireStatus.TAKEN, proxy.acquire("plain", 0, request, 0).value());
    }
}
