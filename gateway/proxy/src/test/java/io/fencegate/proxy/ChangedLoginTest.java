package io.fencegate.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.proxy.engine.ClientBackend;
import io.fencegate.proxy.engine.SecuredServers;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A proxy's clients hold locks while their principal gets another secret, or is removed. */
@Tag("system")
class ChangedLoginTest {
    private static final String OLD = "the-older-secret";
    private static final String NEW = "the-newer-secret";
    private static final Principal ALICE = new Principal("alice");
    private static final LoginVerifier VERIFIER =
            LoginVerifier.of(OLD.getBytes(UTF_8), new byte[LoginVerifier.SALT_LENGTH], LoginVerifier.ITERATIONS_MIN);

    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private volatile CredentialBook book =
            CredentialBook.NONE.with(ALICE, VERIFIER).with(new Principal("bob"), VERIFIER);
    private SecuredServers servers;
    private Proxy proxy;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException {
        servers = new SecuredServers(directory, 1, () -> book, () -> book);
        proxy = Proxy.launch(
                ProxyConfig.of(ProxyFixture.LOOPBACK), ClientBackend.connect(servers.clientConfig()), failure::set);
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(proxy, servers);
        assertNull(failure.get());
    }

    @Test
    void aTicketWorksWithBothSecretsAndARetiredOneClosesItsIdleConnection() throws IOException {
        final LoginVerifier both = VERIFIER.rotatingTo(NEW.getBytes(UTF_8));
        book = book.with(ALICE, both);
        try (RawClient older = logIn("alice", OLD);
                RawClient newer = logIn("alice", NEW)) {
            final String ticket = older.call("FG.ACQUIRE", "orders", "600000").split("'")[1];
            assertEquals(":0", newer.call("FG.APPEND", ticket, "0", "a"));
            assertEquals(":1", older.call("FG.APPEND", ticket, "1", "b"));

            book = book.with(ALICE, both.newest());
            older.expectEnd();

            assertTrue(newer.call("FG.RENEW", ticket).startsWith("[:"));
            assertEquals(":2", newer.call("FG.APPEND", ticket, "2", "c"));
        }
    }

    @Test
    void aRemovedPrincipalsIdleConnectionsAndRelaysAreClosed() throws Exception {
        final String url =
                "fencegate+tcp://alice:" + OLD + "@127.0.0.1:" + proxy.address().getPort();
        try (RawClient alice = logIn("alice", OLD);
                RawClient bob = logIn("bob", OLD);
                FencegateConnection relayed = FencegateConnection.connect(url)) {
            try (HeldLock held = relayed.mutex("orders").acquire()) {
                held.write(new byte[1]);
            }
            assertEquals(1, proxy.counter(ProxyCounter.JAVA_CLIENTS));

            book = book.without(ALICE);

            alice.expectEnd();
            Await.until(() -> proxy.counter(ProxyCounter.JAVA_CLIENTS) == 0);
            assertTrue(bob.call("FG.GET", "orders").startsWith("[:0 "));
            bob.send("AUTH", "alice", OLD).expectError("WRONG_CREDENTIALS");
        }
    }

    private RawClient logIn(final String principal, final String secret) throws IOException {
        final RawClient client = new RawClient(
                new Socket(proxy.address().getAddress(), proxy.address().getPort()));
        assertEquals("+OK", client.call("AUTH", principal, secret));
        return client;
    }
}
