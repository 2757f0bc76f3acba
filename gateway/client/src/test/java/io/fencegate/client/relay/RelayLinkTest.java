package io.fencegate.client.relay;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.login.Login;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client of the second of three busy proxies, which the test plays. It prefers the first. */
class RelayLinkTest {
    private static final String HOST = "127.0.0.1";

    /** Less than the 11 s for which a search waits for a silent proxy. */
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(10);

    private final List<ServerSocketChannel> proxies = new ArrayList<>();
    private final List<SocketChannel> accepted = new ArrayList<>();
    private final ProxyChoice choice = new ProxyChoice(3, bound -> 0);
    private final SocketWait sleeper = new SocketWait();
    private RelayLink link;
    private SocketChannel current;
    private RelayStream stream;
    private boolean hasCaller;

    @BeforeEach
    void connectToTheSecondProxy() throws Exception {
        final List<InetSocketAddress> addresses = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            final ServerSocketChannel proxy = ServerSocketChannel.open().bind(new InetSocketAddress(HOST, 0));
            proxy.configureBlocking(false);
            proxies.add(proxy);
            addresses.add(
                    InetSocketAddress.createUnresolved(HOST, proxy.socket().getLocalPort()));
        }
        link = new RelayLink(new ProxyAddresses(addresses, false, null, null, null), Login.NONE, sleeper, choice);
        accept(0).close();
        current = accept(1);
        greet(current, "second");
        runUntil(() -> link.loadDelayNs() > 0);
        stream = link.open(StreamKind.WRITES, 0, 0);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(link, sleeper);
        CloseHelper.closeAll(accepted);
        CloseHelper.closeAll(proxies);
    }

    @Test
    void anIdleClientReturns() throws Exception {
        final long startNs = System.nanoTime();
        assertFalse(link.hasJustReturned(startNs));
        greet(startReturn(), "first");
        awaitClose(current);

        assertNotNull(stream.endReason());
        assertTrue(link.isConnected());
        assertTrue(link.hasJustReturned(startNs));
        assertFalse(link.hasJustReturned(System.nanoTime() + LIMIT_NS));
    }

    @Test
    void itStaysIfThePreferredProxyIsNotReady() throws Exception {
        final SocketChannel preferred = startReturn();
        greet(preferred, "first " + RelayProtocol.UNREADY);
        awaitClose(preferred);
        assertNull(stream.endReason());
    }

    @Test
    void itStaysIfACallHasBegunMeanwhile() throws Exception {
        final SocketChannel preferred = startReturn();
        hasCaller = true;
        cycle();
        greet(preferred, "first");
        awaitClose(preferred);
        assertNull(stream.endReason());
    }

    @Test
    void aSilentPreferredProxyDoesNotDelayAReconnect() throws Exception {
        final SocketChannel silent = startReturn();
        current.close();
        greet(accept(2), "third");
        runUntil(link::isConnected);
        awaitClose(silent);
    }

    @Test
    void aClientThatIsAskedToMoveKeepsItsStreamsUntilItHasAnotherProxy() throws Exception {
        askToMove();
        final SocketChannel next = accept(0);
        assertNull(stream.endReason());

        greet(next, "first");
        awaitClose(current);
        assertTrue(link.isConnected());
    }

    @Test
    void aCallerDoesNotWaitForADeferredReconnect() throws Exception {
        link.plan().onRenewalDue(System.nanoTime() + TimeUnit.HOURS.toNanos(1));
        final long startNs = System.nanoTime();
        current.close();
        runUntil(() -> link.problem() != null);
        link.plan().start();
        assertTrue(link.prepareSleep(startNs, 0) >= link.loadDelayNs());

        link.plan().onCallerWaiting();
        assertTrue(link.prepareSleep(System.nanoTime(), 0) < link.loadDelayNs() / 8);
    }

    @Test
    void aMoveThatLeadsBackToTheStoppingProxyIsRepeatedAFewTimes() throws Exception {
        askToMove();
        for (int attempt = 0; attempt < RelayLink.MOVE_ATTEMPTS_MAX; attempt++) {
            final SocketChannel same = accept(attempt % proxies.size());
            assertNull(stream.endReason());
            greet(same, "second " + RelayProtocol.UNREADY);
        }
        awaitClose(current);
        assertTrue(link.isConnected());
    }

    @Test
    void aShortTimeoutDoesNotMakeTheClientsOfABusyProxyMoveInAnElection() {
        final long secondNs = TimeUnit.SECONDS.toNanos(1);
        link.fitTo(secondNs).limitLoadDelay(secondNs / 3);
        link.watch(() -> true);
        final long startNs = System.nanoTime() + secondNs;
        for (int seconds = 0; seconds <= 5; seconds++) {
            assertFalse(link.isOutageLong(startNs + seconds * secondNs), "after " + seconds + " s");
        }
    }

    @Test
    void aReconnectTakesAProxyThatIsNotReady() throws Exception {
        hasCaller = true;
        current.close();
        greet(accept(0), "first " + RelayProtocol.UNREADY);
        runUntil(link::isConnected);
        assertNull(proxies.get(1).accept());
    }

    @Test
    void aNewClientPassesOverAProxyThatIsNotReady() throws Exception {
        link = replaceLink();
        final SocketChannel unready = accept(0);
        greet(unready, "first " + RelayProtocol.UNREADY);
        final SocketChannel ready = accept(1);
        assertNull(link.memberCounts(), "it has used the first proxy");
        greet(ready, "second");
        awaitClose(unready);
        runUntil(link::isConnected);
    }

    @Test
    void aNewClientFallsBackOnTheFirstProxyThatIsNotReady() throws Exception {
        link = replaceLink();
        greet(accept(0), "first " + RelayProtocol.UNREADY);
        final SocketChannel second = accept(1);
        greet(second, "second " + RelayProtocol.UNREADY);
        accept(2).close();
        awaitClose(second);
        runUntil(link::isConnected);
    }

    @Test
    void aNewClientTriesTheLastProxyEvenIfTheOthersHaveUsedItsTimeout() throws Exception {
        link.close();
        final Login login = Login.of("alice", "correct-horse-battery");
        final RelayLink next = new RelayLink(link.addresses(), login);
        final CompletableFuture<Void> ended =
                CompletableFuture.runAsync(() -> next.await(LIMIT_NS / 10).close());
        accept(0).write(StandardCharsets.US_ASCII.encode("+PONG\r\n"));
        accept(1).write(StandardCharsets.US_ASCII.encode("+PONG\r\n"));
        accept(2).close();
        runUntil(ended::isCompletedExceptionally);
    }

    private RelayLink replaceLink() {
        link.close();
        return new RelayLink(link.addresses(), Login.NONE, sleeper);
    }

    private void askToMove() throws IOException {
        final FrameQueue frames = new FrameQueue();
        frames.add(RelayProtocol.MOVE, 0, 0);
        hasCaller = true;
        current.write(frames.first(frames.length()));
    }

    private SocketChannel startReturn() throws Exception {
        choice.onConnected(1, System.nanoTime() - ProxyChoice.RETURN_PAUSE_NS);
        return accept(0);
    }

    private SocketChannel accept(final int proxy) throws Exception {
        runUntil(() -> {
            final SocketChannel channel = proxies.get(proxy).accept();
            return channel != null && accepted.add(channel);
        });
        return accepted.get(accepted.size() - 1);
    }

    private static void greet(final SocketChannel channel, final String words) throws IOException {
        channel.write(StandardCharsets.US_ASCII.encode("+PONG\r\n+OK 1 " + words + "\r\n"));
        final FrameQueue frames = new FrameQueue();
        frames.addInt(RelayProtocol.HEARTBEAT, 0, RelayProtocol.LOAD_DELAY_MAX_MS);
        channel.write(frames.first(frames.length()));
    }

    private void awaitClose(final SocketChannel channel) throws Exception {
        channel.configureBlocking(false);
        runUntil(() -> {
            try {
                return channel.read(ByteBuffer.allocate(256)) < 0;
            } catch (final IOException reset) {
                return true;
            }
        });
    }

    private void runUntil(final Callable<Boolean> condition) throws Exception {
        final long startNs = System.nanoTime();
        while (!condition.call()) {
            assertTrue(System.nanoTime() - startNs < LIMIT_NS, "timed out");
            cycle();
        }
    }

    private void cycle() {
        link.cycle(() -> 0);
        if (hasCaller) {
            link.plan().onCallerWaiting();
        }
        link.prepareSleep(System.nanoTime(), 0);
        sleeper.sleep(1, true);
    }
}
