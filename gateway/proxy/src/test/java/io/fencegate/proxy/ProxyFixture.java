package io.fencegate.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.proxy.connection.ConnectionLimits;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;

/** A proxy on a fake backend, with a clock that the test can move. Afterwards nothing may be left open. */
abstract class ProxyFixture {
    static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    static final Duration IDLE_TIMEOUT = ProxyConfig.IDLE_TIMEOUT_DEFAULT;
    static final Duration STALL_TIMEOUT = Duration.ofSeconds(30);

    final FakeBackend backend = new FakeBackend();
    final AtomicReference<Throwable> failure = new AtomicReference<>();
    Proxy proxy;

    private final AtomicLong skippedNs = new AtomicLong();
    private final List<RawClient> clients = new ArrayList<>();

    @AfterEach
    void closeAndCheck() {
        CloseHelper.closeAll(clients);
        if (proxy != null) {
            proxy.close();
            assertNull(failure.get());
            assertTrue(backend.isClosed);
            assertEquals(0, backend.openCallers.get());
            assertEquals(0, proxy.counter(ProxyCounter.BUFFERED_BYTES));
        }
    }

    void launch() {
        launch(ProxyConfig.of(LOOPBACK));
    }

    void launch(final ProxyConfig config) {
        launch(config, ConnectionLimits.defaultMemoryMax());
    }

    void launch(final ProxyConfig config, final long memoryMax) {
        proxy = new Proxy(config, backend, failure::set, () -> System.nanoTime() + skippedNs.get(), memoryMax);
    }

    RawClient connect() throws IOException {
        return connect(new Socket());
    }

    RawClient connect(final Socket socket) throws IOException {
        socket.connect(proxy.address());
        final RawClient client = new RawClient(socket);
        clients.add(client);
        return client;
    }

    /** Moves the clock, and returns once the proxy has checked its deadlines. */
    void skip(final Duration time) {
        backend.awaitDutyCycle();
        skippedNs.addAndGet(time.toNanos());
        backend.awaitDutyCycle();
    }

    /** Runs a task on the event loop, and then holds the loop at the end of that duty cycle until it is resumed. */
    void runAndPause(final Runnable task, final CompletableFuture<Void> resumed) {
        backend.runOnLoop(() -> {
            skippedNs.addAndGet(Duration.ofSeconds(1).toNanos());
            backend.runOnLoop(() -> {
                task.run();
                backend.onHousekeeping = resumed::join;
            });
        });
    }

    void awaitCounter(final ProxyCounter counter, final long value) {
        Await.until(() -> proxy.counter(counter) == value, () -> counter + "=" + proxy.counter(counter));
    }

    void awaitBuffered(final long bytesMin) {
        Await.until(() -> proxy.counter(ProxyCounter.BUFFERED_BYTES) >= bytesMin);
    }
}
