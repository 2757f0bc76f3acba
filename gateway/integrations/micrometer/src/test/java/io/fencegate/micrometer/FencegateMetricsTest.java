package io.fencegate.micrometer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.ConnectionObserver;
import io.fencegate.client.connection.FencedMutex;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.Follower;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The meters of a connection to embedded servers. */
@Tag("system")
@ExtendWith(FencegateExtension.class)
class FencegateMetricsTest {
    private static final byte[] RECORD = {1};

    private final MeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void countsLocksAndWritesBesideAThrowingObserver(final EmbeddedFencegate kit, final FencegateConnection gate)
            throws Exception {
        gate.addObserver(new Throwing());
        try (FencegateMetrics metrics = new FencegateMetrics(gate)) {
            metrics.bindTo(registry);
            metrics.bindTo(registry);
            final HeldLock held = gate.mutex("counted").acquire();
            assertFalse(gate.lock("counted").tryLock());
            held.write(RECORD);
            held.writeAsync(RECORD).get();
            assertEquals(1, gauge("locks.held"));
            kit.expireLease("counted");
            kit.connect().mutex("counted").acquire().close();
            assertThrows(LockLostException.class, () -> held.write(RECORD));
            assertEquals(0, gauge("locks.held"));
            assertEquals(1, count("locks.lost"));
            assertEquals(1, timed("acquire", "acquired"));
            assertEquals(1, timed("acquire", "not_acquired"));
            assertEquals(2, timed("write", "accepted"));
            assertEquals(10, registry.getMeters().size());
        }
        assertEquals(List.of(), registry.getMeters());
    }

    @Test
    void countsAcquiresThatEndBeforeTheyAreQueued(final FencegateConnection gate) {
        new FencegateMetrics(gate).bindTo(registry);
        final FencedMutex mutex = gate.mutex("early");
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, mutex::acquire);
        gate.close();
        assertThrows(IllegalStateException.class, mutex::acquire);
        final long failedBlocking = timed("acquire", "failed");
        assertTrue(mutex.acquireAsync().isCompletedExceptionally());
        assertEquals(
                List.of(1L, 1L, 2L),
                List.of(timed("acquire", "not_acquired"), failedBlocking, timed("acquire", "failed")));
    }

    @Test
    void showsTheLagOfABlockedFollower(final FencegateConnection gate) throws Exception {
        new FencegateMetrics(gate).bindTo(registry);
        try (HeldLock held = gate.mutex("followed").acquire()) {
            held.writeAtomic(List.of(RECORD, RECORD, RECORD));
        }
        final CompletableFuture<Void> resume = new CompletableFuture<>();
        try (Follower follower = gate.follow("followed", 0, record -> resume.join())) {
            Await.until(() -> gauge("follower.lag") == 3);
            resume.complete(null);
            Await.until(() -> follower.nextOffset() == 3);
            assertEquals(0, gauge("follower.lag"));
        } finally {
            resume.complete(null);
        }
    }

    @Test
    void showsAnOutageAndItsEnd(final EmbeddedFencegate kit, final FencegateConnection gate) {
        new FencegateMetrics(gate).bindTo(registry);
        kit.stopSequencer();
        assertThrows(NotReachableException.class, () -> gate.mutex("outage").tryAcquire(Duration.ZERO));
        assertEquals(1, timed("acquire", "failed"));
        Await.until(() -> gauge("connected") == 0);
        kit.restartSequencer();
        Await.until(() -> gauge("connected") == 1 && count("reconnects") >= 1);
    }

    private double gauge(final String name) {
        return registry.get("fencegate.client." + name).gauge().value();
    }

    private double count(final String name) {
        return registry.get("fencegate.client." + name).counter().count();
    }

    private long timed(final String name, final String outcome) {
        return registry.get("fencegate.client." + name)
                .tag("outcome", outcome)
                .timer()
                .count();
    }

    /** Fails on every event. */
    private static final class Throwing implements ConnectionObserver {
        @Override
        public void onAcquire(final String name, final AcquireOutcome outcome, final long durationNs) {
            throw new IllegalStateException("acquire");
        }

        @Override
        public void onWrite(final String name, final boolean isAccepted, final long durationNs) {
            throw new AssertionError("write");
        }

        @Override
        public void onLockLost(final String name) {
            throw new IllegalStateException("lost");
        }
    }
}
