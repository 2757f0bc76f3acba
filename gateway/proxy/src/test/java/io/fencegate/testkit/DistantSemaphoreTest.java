package io.fencegate.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencedSemaphore;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.Permit;
import io.fencegate.proxy.TlsProxy;
import io.fencegate.testsupport.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backlog of workers that share a semaphore, 80 ms from their proxy. */
@Tag("full")
class DistantSemaphoreTest {
    private static final Duration ROUND_TRIP = Duration.ofMillis(80);
    private static final Duration JOB = Duration.ofSeconds(2);
    private static final int PERMITS = 50;
    private static final int WORKERS = 200;

    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger runningMost = new AtomicInteger();

    @ParameterizedTest
    @ValueSource(ints = {1, 20, WORKERS})
    void thePermitsStayInUse(final int connections) {
        final ExecutorService threads = Executors.newCachedThreadPool();
        final List<FencegateConnection> gates = new ArrayList<>();
        try (EmbeddedFencegate servers = EmbeddedFencegate.start();
                TlsProxy proxy = TlsProxy.start(servers.clientConfig())) {
            try {
                final String url = proxy.distantUrl("", ROUND_TRIP, Long.MAX_VALUE);
                IntStream.range(0, connections).forEach(_ -> gates.add(FencegateConnection.connectInBackground(url)));
                for (int worker = 0; worker < WORKERS; worker++) {
                    final FencedSemaphore pool = gates.get(worker % connections).semaphore("pool", PERMITS);
                    threads.submit(() -> work(pool));
                }
                Await.until(() -> started.get() >= WORKERS);
                final long startNs = System.nanoTime();
                Await.until(() -> started.get() >= 2 * WORKERS);

                final double inUse = (double) WORKERS * JOB.toNanos() / (System.nanoTime() - startNs);
                // At three round trips for each waiter, the queue alone would keep 8 in use. The margin is for a busy
                // host.
                assertTrue(inUse > 30, "inUse=" + inUse);
                assertTrue(runningMost.get() <= PERMITS, "runningMost=" + runningMost);
            } finally {
                threads.shutdownNow();
                CloseHelper.closeAll(gates);
            }
        }
    }

    private Void work(final FencedSemaphore pool) throws InterruptedException {
        while (true) {
            try (Permit _ = pool.acquire()) {
                started.incrementAndGet();
                runningMost.accumulateAndGet(running.incrementAndGet(), Math::max);
                Thread.sleep(JOB);
                running.decrementAndGet();
            }
        }
    }
}
