package io.fencegate.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.DeniedException;
import io.fencegate.client.login.Login;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.proxy.engine.ClientBackend;
import io.fencegate.proxy.engine.SecuredServers;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Jedis and Lettuce use real servers through a proxy with TLS and required logins. */
@Tag("system")
class StockClientsTest {
    private static final Duration LONG_TTL = Duration.ofMinutes(10);
    private static final String LONG_MS = Long.toString(LONG_TTL.toMillis());

    private static SecuredServers servers;
    private static TestCertificate certificate;
    private static Proxy proxy;

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception {
        final CredentialBook credentials = CredentialBook.NONE.with(
                new Principal(StockClient.PRINCIPAL),
                LoginVerifier.of(
                        StockClient.SECRET.getBytes(UTF_8),
                        new byte[LoginVerifier.SALT_LENGTH],
                        LoginVerifier.ITERATIONS_MIN));
        servers = new SecuredServers(directory, 1, () -> credentials, () -> credentials);
        certificate = new TestCertificate();
        final Path pem = TestCertificate.write(
                directory.resolve("proxy.pem"), certificate.certificatePem() + certificate.keyPem());
        proxy = Proxy.launch(
                new ProxyConfig(
                        ProxyFixture.LOOPBACK,
                        pem,
                        pem,
                        null,
                        true,
                        false,
                        100,
                        Duration.ZERO,
                        ProxyConfig.JAVA_CLIENTS_DEFAULT),
                ClientBackend.connect(servers.clientConfig()),
                failure -> {});
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(proxy, servers);
    }

    @ParameterizedTest
    @EnumSource
    void aHolderWritesAndReadsALog(final StockClient.Kind kind) throws Exception {
        final String name = "log/" + kind;
        try (StockClient client = connect(kind)) {
            final List<?> lease = (List<?>) client.call("FG.ACQUIRE", name, LONG_MS);
            final String token = (String) lease.get(1);
            assertEquals(0L, lease.get(2));
            final String ticket = (String) ((List<?>) client.call("FG.RENEW", (String) lease.get(0))).get(1);
            assertEquals(0L, client.call("FG.APPEND", ticket, "0", "a\r\n", "b"));
            assertEquals(0L, client.call("FG.APPEND", ticket, "0", "a\r\n", "b"));
            assertEquals(2L, client.call("FG.APPEND", ticket, "*", "c"));
            assertEquals(List.of(2L, token, "c"), client.call("FG.GET", name));
            assertEquals(
                    List.of(List.of(0L, token, "a\r\n"), List.of(1L, token, "b"), List.of(2L, token, "c")),
                    client.call("FG.READ", name, "first"));
            assertEquals(
                    List.of("resource", name, "token", token),
                    ((List<?>) client.call("FG.HOLDER", name)).subList(0, 4));
            assertEquals("OK", client.call("FG.TRIM", ticket, "2"));
            assertVerdict("TRIMMED", client, "FG.READ", name, "0");
            final List<?> page = (List<?>) client.call("FG.LIST", name);
            assertNull(page.get(0));
            final List<?> resource = (List<?>) ((List<?>) page.get(1)).get(0);
            assertEquals(List.of("resource", name, "firstOffset", 2L, "nextOffset", 3L), resource.subList(0, 6));
            assertEquals("OK", client.call("FG.DELETE", ticket));
            assertNull(client.call("FG.GET", name));
            assertEquals("OK", client.call("FG.RELEASE", ticket));
            assertVerdict("ERR", client, "SET", name, "a");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aPausedHolderIsFenced(final StockClient.Kind kind) throws Exception {
        final String name = "paused/" + kind;
        try (StockClient paused = connect(kind);
                StockClient successor = connect(kind)) {
            final String old = ticketOf(paused.call("FG.ACQUIRE", name, "1000"));
            assertEquals(0L, paused.call("FG.APPEND", old, "*", "first"));
            final String current = ticketOf(successor.call("FG.ACQUIRE", name, LONG_MS, "WAIT", LONG_MS));
            assertVerdict("STALE_TOKEN", paused, "FG.APPEND", old, "*", "late");
            assertVerdict("LEASE_LOST", paused, "FG.RENEW", old);
            assertEquals(1L, successor.call("FG.APPEND", current, "1", "second"));
        }
    }

    @Test
    void remoteAndJavaHoldersExcludeEachOther() throws Exception {
        try (StockClient remote = connect(StockClient.Kind.JEDIS_RESP3);
                FencegateClient java = connectJava()) {
            final Grant grant = java.acquire("shared", LONG_TTL, Duration.ZERO).grant();
            java.open(grant).write("java".getBytes(UTF_8));
            assertNull(remote.call("FG.ACQUIRE", "shared", LONG_MS));
            java.release(grant);
            final List<?> lease = (List<?>) remote.call("FG.ACQUIRE", "shared", LONG_MS, "WAIT", LONG_MS);
            assertEquals(1L, lease.get(2));
            assertThrows(DeniedException.class, () -> java.acquire("shared", LONG_TTL, Duration.ZERO));
        }
    }

    @Test
    void aWaiterThatDisconnectsLeavesTheQueue() throws Exception {
        try (FencegateClient observer = connectJava();
                StockClient holder = connect(StockClient.Kind.LETTUCE_RESP3)) {
            final String ticket = ticketOf(holder.call("FG.ACQUIRE", "queue", LONG_MS));
            try (RawClient waiter = new RawClient(certificate
                    .clientContext(null)
                    .getSocketFactory()
                    .createSocket(proxy.address().getAddress(), proxy.address().getPort()))) {
                assertEquals("+OK", waiter.call("AUTH", StockClient.PRINCIPAL, StockClient.SECRET));
                waiter.send("FG.ACQUIRE", "queue", LONG_MS, "WAIT", LONG_MS);
                Await.until(() -> observer.describe("queue").waiters() == 1);
            }
            Await.until(() -> observer.describe("queue").waiters() == 0);
            assertEquals("OK", holder.call("FG.RELEASE", ticket));
            assertNull(holder.call("FG.HOLDER", "queue"));
        }
    }

    private static StockClient connect(final StockClient.Kind kind) throws Exception {
        return StockClient.connect(kind, proxy.address(), certificate);
    }

    private static FencegateClient connectJava() {
        return FencegateClient.connect(
                servers.clientConfig().withLogin(Login.of(StockClient.PRINCIPAL, StockClient.SECRET)));
    }

    private static String ticketOf(final Object lease) {
        return (String) ((List<?>) lease).get(0);
    }

    private static void assertVerdict(
            final String verdict, final StockClient client, final String command, final String... arguments) {
        final String message = assertThrows(RuntimeException.class, () -> client.call(command, arguments))
                .getMessage();
        assertTrue(message.startsWith(verdict + " "), message);
    }
}
