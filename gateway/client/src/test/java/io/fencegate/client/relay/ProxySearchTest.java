package io.fencegate.client.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.login.Login;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Searches with a name service that hangs for one name. All names lead to the test's socket. */
class ProxySearchTest {
    private final CompletableFuture<Void> recovery = new CompletableFuture<>();
    private final AtomicInteger hanging = new AtomicInteger();
    private final NameLookups names = new NameLookups(host -> {
        if (host.equals("hanging")) {
            hanging.incrementAndGet();
            recovery.join();
        }
        return new InetAddress[] {InetAddress.getLoopbackAddress()};
    });
    private ServerSocket proxy;

    @BeforeEach
    void listen() throws IOException {
        proxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        proxy.setSoTimeout(10_000);
    }

    @AfterEach
    void close() throws IOException {
        recovery.complete(null);
        proxy.close();
    }

    @Test
    void aProxyWhoseLookupHangsIsTriedAfterTheNext() throws IOException {
        final ProxySearch search = start(Duration.ofMinutes(1), "hanging", "healthy");
        proxy.accept().close();
        assertFalse(search.isDone());

        recovery.complete(null);
        proxy.accept().close();
        Await.until(search::isDone);
        assertTrue(search.problems().matches("healthy:.*; hanging:.*"), search.problems());
    }

    @Test
    void searchesEndDespiteAHangingLookupAndShareIt() {
        for (int i = 0; i < 2; i++) {
            final ProxySearch search = start(Duration.ofMillis(1), "hanging");
            Await.until(() -> search.isDone() && hanging.get() > 0);
            assertTrue(search.mayPass());
            assertTrue(search.problems().endsWith("does not resolve in time"), search.problems());
        }
        assertEquals(1, hanging.get());
    }

    @Test
    void aSearchThatRunsOutOfMemoryMayBeRepeated() {
        final Login failing = Login.NONE.reloadingFrom(() -> {
            throw new InternalError(new OutOfMemoryError());
        });
        final ProxySearch search = start(failing, Duration.ofMinutes(1), "healthy");
        Await.until(search::isDone);
        assertTrue(search.problems().contains("OutOfMemoryError"), search.problems());
        assertTrue(search.mayPass());
    }

    private ProxySearch start(final Duration timeout, final String... hosts) {
        return start(Login.NONE, timeout, hosts);
    }

    private ProxySearch start(final Login login, final Duration timeout, final String... hosts) {
        final List<InetSocketAddress> proxies = Stream.of(hosts)
                .map(host -> InetSocketAddress.createUnresolved(host, proxy.getLocalPort()))
                .toList();
        final ProxyAddresses addresses = new ProxyAddresses(proxies, false, null, null, null);
        return new ProxySearch(addresses, login, 0, null, timeout.toNanos(), 0, null)
                .resolveWith(names)
                .start(System.nanoTime());
    }
}
