package io.fencegate.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.proxy.FakeBackend.Pending;
import io.fencegate.proxy.backend.AcquireStatus;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.relay.GradualClose;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the proxy and its connections start and end, and what becomes of their calls and leases. */
class LifecycleTest extends ProxyFixture {
    private static final Acquired LEASE = new Acquired("t", 7, 0);

    @Test
    void aProxyThatMovesItsClientsClosesTheOldestAndKeepsServing() throws IOException {
        launch();
        final List<RawClient> crowd = new ArrayList<>();
        for (int i = 0; i < GradualClose.AT_ONCE + 2; i++) {
            crowd.add(connect());
            assertEquals("+PONG", crowd.get(i).call("PING"));
        }

        assertTrue(proxy.moveClients(Duration.ofMinutes(1)));

        crowd.get(0).expectEnd();
        crowd.get(1).expectEnd();
        assertEquals("+PONG", crowd.get(2).call("PING"));
        assertEquals("+PONG", connect().call("PING"), "a client may have no other proxy");
    }

    @Test
    void aWaiterThatDisconnectsIsNoticed() throws IOException {
        launch();
        final RawClient waiter = connect().write("FG.ACQUIRE a 50 WAIT 99999\nPING\n");
        backend.expect("acquire a 50 99999");
        waiter.close();
        Await.until(() -> backend.openCallers.get() == 0);
    }

    @Test
    void aClientThatClosesItsSendingSideGetsTheRepliesOfRunningCalls() throws IOException {
        launch();
        final RawClient client = connect().write("FG.APPEND t * a\n");
        final Pending append = backend.expect("append t -1 [a]");
        client.socket.shutdownOutput();
        assertEquals("+PONG", connect().call("PING"));
        append.succeed(0L);
        assertEquals(":0", client.reply());
        client.expectEnd();

        final RawClient locker = connect().write("FG.ACQUIRE a 50 ID 0123456789abcdef BLOCK 0\n");
        final Pending acquire = backend.expect("acquire a 50 0 0123456789abcdef 0 0");
        locker.socket.shutdownOutput();
        assertEquals("+PONG", connect().call("PING"));
        acquire.succeed(new AcquireStatus(LEASE, 0));
        assertEquals("['t' '7' :0]", locker.reply());
    }

    @Test
    void aLeaseWhoseReplyCannotBeWrittenIsReleased() throws IOException {
        launch();
        final RawClient waiter = connect().write("FG.ACQUIRE a 50 WAIT 99999\nFG.GET a\n");
        final Pending acquire = backend.expect("acquire a 50 99999");
        // The reset and the grant arrive in one duty cycle, after the sockets were polled.
        backend.runOnLoop(() -> {
            waiter.reset();
            acquire.succeedNow(LEASE);
        });
        final Pending release = backend.expect("release t");
        backend.awaitDutyCycle();
        assertEquals(1, backend.openCallers.get());
        release.succeed(null);
        awaitCounter(ProxyCounter.CONNECTIONS, 0);
    }

    @Test
    void aLeaseWhoseReplyWasWrittenOutlivesItsConnection() throws IOException {
        launch();
        final RawClient holder = connect().write("FG.ACQUIRE a 50\nPING\n");
        backend.expect("acquire a 50 0").succeed(LEASE);
        assertEquals("['t' '7' :0]", holder.reply());
        assertEquals("+PONG", holder.reply());
        holder.reset();
        awaitCounter(ProxyCounter.CONNECTIONS, 0);
        assertTrue(backend.calls.isEmpty());
    }

    @Test
    void anExceptionClosesOnlyItsConnection() throws IOException {
        launch();
        final RawClient other = connect();
        connect().send("FG.GET", FakeBackend.BROKEN).expectEnd();
        final RawClient later = connect().send("FG.GET", "a").send("FG.GET", FakeBackend.BROKEN);
        backend.expect("get a").succeed(null);
        later.expectEnd();
        assertEquals("+PONG", other.call("PING"));
        assertEquals(2, proxy.counter(ProxyCounter.CONNECTIONS_FAILED));
    }

    @Test
    void aFailureOfTheBackendStopsTheProxy() throws IOException {
        launch();
        final RawClient client = connect();
        assertEquals("+PONG", client.call("PING"));
        assertTrue(proxy.isRunning());
        final IllegalStateException impossible = new IllegalStateException("thrown by the test");
        backend.runOnLoop(() -> {
            throw impossible;
        });
        assertSame(impossible, Await.value(() -> failure.getAndSet(null), () -> "the failure"));
        client.expectEnd();
        assertFalse(proxy.isRunning());
        assertTrue(backend.isClosed);
        proxy.close();
        proxy = null;
    }

    @Test
    void closingCancelsWaitsAndFinishesAppends() throws IOException {
        launch();
        final RawClient waiter = connect().send("FG.ACQUIRE", "a", "50", "WAIT", "99999");
        backend.expect("acquire a 50 99999");
        final RawClient writer = connect().write("FG.APPEND t * a\nFG.DELETE t\n");
        final Pending append = backend.expect("append t -1 [a]");
        backend.onCallerClosed = () -> append.succeed(0L);
        proxy.close();
        waiter.expectEnd();
        assertEquals(":0", writer.reply());
        writer.expectEnd();
        assertTrue(backend.calls.isEmpty());
    }

    @Test
    void anUnreachableServerIsReported() {
        launch();
        backend.unreachableServer = "gateway";
        Await.until(() -> "gateway".equals(proxy.unreachableServer()));
    }

    @Test
    void aPortInUseIsAnErrorAndClosesTheBackend() {
        launch();
        final FakeBackend second = new FakeBackend();
        final String message = assertThrows(
                        UncheckedIOException.class,
                        () -> Proxy.launch(ProxyConfig.of(proxy.address()), second, failure -> {}))
                .getMessage();
        assertTrue(message.startsWith("cannot listen on proxy.listen="), message);
        assertTrue(second.isClosed);
    }

    /** The settings are only constructed; nothing listens. */
    @Test
    void beyondLoopbackNeedsTlsAndLoginsOrTheInsecureSetting() {
        final Path pem = Path.of("server.pem");
        assertThrows(IllegalArgumentException.class, () -> wildcard(null, false, false));
        assertThrows(IllegalArgumentException.class, () -> wildcard(null, true, false));
        assertThrows(IllegalArgumentException.class, () -> wildcard(pem, false, false));
        assertTrue(wildcard(pem, true, false).hasTls());
        assertFalse(wildcard(null, false, true).hasTls());
        assertThrows(
                IllegalArgumentException.class,
                () -> new ProxyConfig(
                        LOOPBACK, null, null, pem, false, false, 1, IDLE_TIMEOUT, ProxyConfig.JAVA_CLIENTS_DEFAULT));
    }

    private static ProxyConfig wildcard(final Path pem, final boolean loginRequired, final boolean insecure) {
        return new ProxyConfig(
                new InetSocketAddress(0),
                pem,
                pem,
                null,
                loginRequired,
                insecure,
                1,
                IDLE_TIMEOUT,
                ProxyConfig.JAVA_CLIENTS_DEFAULT);
    }
}
