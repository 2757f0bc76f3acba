package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.client.connection.address.HostTracker;
import io.fencegate.client.relay.QueuedSearch;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.FullHeap;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A connection in an application whose heap is full for a while. */
@Tag("system")
@Tag("aeron")
@ExtendWith(FencegateExtension.class)
class FullHeapTest {
    private static final String SMALL_HEAP = "-Xmx32m";

    @TempDir
    Path directory;

    @Test
    @Tag("full")
    void anElectionOutlivesIt(final EmbeddedFencegate kit) throws Exception {
        HostProcess.run(directory, Election.class, kit.udpUrl() + "&ttl=2s", SMALL_HEAP);
    }

    @Test
    void anElectionOutlivesItWhenACallbackThreadTimesOut(final EmbeddedFencegate kit) throws Exception {
        HostProcess.run(directory, Election.class, kit.udpUrl() + "&ttl=2s", SMALL_HEAP, "-DafterWarmUp=true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "mutex", "async", "set", "semaphore"})
    void anAcquireThatFailsAfterItsGrantKeepsNoLock(final String kind, final EmbeddedFencegate kit) throws Exception {
        HostProcess.run(directory, FailedAcquire.class, kit.url() + "&ttl=5s", SMALL_HEAP, "-Dkind=" + kind);
    }

    @Test
    void queuedSearchesForAProxyStillRun() throws Exception {
        HostProcess.run(directory, QueuedSearch.class, "", SMALL_HEAP);
    }

    @Test
    void theHostsAreStillTracked() throws Exception {
        HostProcess.run(directory, Tracking.class, "", SMALL_HEAP);
    }

    /** Does what some frameworks do, so that the library must pass no failure to the default handler. */
    private static void haltOnUncaughtFailure() {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            FullHeap.free();
            System.err.println("Uncaught in " + thread.getName() + ": " + failure);
            Runtime.getRuntime().halt(1);
        });
    }

    private static boolean areCallbackThreadsIdle() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().equals("fencegate-callback"))
                .allMatch(thread -> Arrays.stream(thread.getValue())
                        .anyMatch(frame -> frame.getMethodName().equals("getTask")));
    }

    /** Resigns while its heap is full for longer than the TTL. Renewals allocate nothing, so it might otherwise keep its lock. */
    static final class Election {
        private Election() {}

        public static void main(final String[] args) throws Exception {
            try (FencegateConnection gate = FencegateConnection.connect(args[0])) {
                final Candidate candidate = gate.election("heap").join(held -> held.write(bytes("elected")));
                Await.until(() -> gate.read("heap").isPresent());
                final long token = gate.read("heap").orElseThrow().token();
                if (Boolean.getBoolean("afterWarmUp")) {
                    Await.until(FullHeapTest::areCallbackThreadsIdle);
                }
                FullHeap.keepFull(3_000, candidate::resign);
                Await.until(candidate::isLeader);
                Await.until(() -> gate.read("heap").orElseThrow().token() > token);
                gate.mutex("after").acquire().close();
                Await.until(() -> gate.state() == ConnectionState.CONNECTED);
            }
        }
    }

    /** Fills its heap between a grant and the handle, and then acquires the same lock on another thread. */
    static final class FailedAcquire implements ConnectionObserver {
        private static final long FULL_NS = TimeUnit.MILLISECONDS.toNanos(200);
        private static final long BLOCKED_NS = TimeUnit.SECONDS.toNanos(2);

        /** A set must fail while it holds its first lock. */
        private final int failingGrant = "set".equals(System.getProperty("kind")) ? 2 : 1;

        private final AtomicInteger grantsLeft = new AtomicInteger();
        private volatile boolean isFull;
        private volatile long filledNs;

        public static void main(final String[] args) throws Exception {
            try (FencegateConnection gate = FencegateConnection.connect(args[0])) {
                new FailedAcquire().run(gate, System.getProperty("kind"));
            }
        }

        @Override
        public void onAcquire(final String name, final AcquireOutcome outcome, final long durationNs) {
            if (outcome == AcquireOutcome.ACQUIRED && grantsLeft.decrementAndGet() == 0) {
                FullHeap.fill();
                filledNs = System.nanoTime();
                isFull = true;
            }
        }

        /** A call that can still start its next step after the grant waits for room. */
        private void freeForBlockedCalls() {
            while (true) {
                final long leftNs = isFull ? filledNs + BLOCKED_NS - System.nanoTime() : BLOCKED_NS;
                if (leftNs <= 0) {
                    FullHeap.free();
                }
                LockSupport.parkNanos(leftNs > 0 ? leftNs : BLOCKED_NS);
            }
        }

        private void run(final FencegateConnection gate, final String kind) throws Exception {
            final String name = "heap-" + kind;
            final FencedSemaphore semaphore = gate.semaphore(name, 1);
            final Callable<AutoCloseable> acquire = switch (kind) {
                case "lock" -> gate.lock(name)::acquire;
                case "mutex" -> gate.mutex(name)::acquire;
                case "async" -> () -> join(gate.mutex(name).acquireAsync());
                case "set" -> gate.lockAll(List.of(name, name + "-2"))::acquire;
                default -> semaphore::acquire;
            };
            gate.addObserver(this);
            Thread.ofPlatform().daemon().start(this::freeForBlockedCalls);
            // Loads what this class needs later, when it could not.
            FullHeap.free();
            acquire.call().close();
            Await.until(FullHeapTest::areCallbackThreadsIdle);

            // Another thread's garbage can leave room for the handle.
            Await.until(() -> runsOutOfMemory(acquire));
            assertEquals(0, gate.lock(name).holdCount());
            Background.spawn(acquire).get(30, TimeUnit.SECONDS);
        }

        private boolean runsOutOfMemory(final Callable<AutoCloseable> acquire) throws Exception {
            isFull = false;
            grantsLeft.set(failingGrant);
            final AutoCloseable handle;
            try {
                handle = acquire.call();
            } catch (final OutOfMemoryError | CancellationException expected) {
                // A future is cancelled if there was no room to store its failure.
                return true;
            } finally {
                FullHeap.free();
            }
            handle.close();
            return false;
        }

        /** Keeps the heap full while the lock is delivered on another thread. */
        private HeldLock join(final CompletableFuture<HeldLock> future) throws Exception {
            long fullSinceNs = System.nanoTime();
            while (!future.isDone() && (!isFull || System.nanoTime() - fullSinceNs < FULL_NS)) {
                fullSinceNs = isFull ? fullSinceNs : System.nanoTime();
            }
            FullHeap.free();
            try {
                return future.get(30, TimeUnit.SECONDS);
            } catch (final ExecutionException failure) {
                throw (OutOfMemoryError) failure.getCause();
            }
        }
    }

    /** Keeps its heap full until a query of a silent host has timed out, and then expects another. */
    static final class Tracking {
        private Tracking() {}

        public static void main(final String[] args) throws Exception {
            haltOnUncaughtFailure();
            try (ServerSocket host = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                    HostTracker tracker = new HostTracker(
                            "0=127.0.0.1:" + host.getLocalPort(), null, Duration.ofMillis(20), new NoDriver())) {
                host.setSoTimeout(30_000);
                tracker.onMissed();
                host.accept().close();
                final Socket silent = host.accept();
                FullHeap.keepFull(2_500, () -> {});
                silent.close();
                host.accept().close();
                host.accept().close();
            }
        }
    }

    /** For a tracker whose client never uses IPC. */
    private static final class NoDriver implements HostTracker.SpareDriver {
        @Override
        public String launch() {
            return null;
        }

        @Override
        public void close() {
            // Nothing was launched.
        }
    }
}
