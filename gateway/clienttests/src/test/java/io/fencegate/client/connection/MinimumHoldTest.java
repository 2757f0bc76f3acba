package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LockLostException;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Minimum hold times, and leases without renewal. */
@Tag("system")
@Tag("distant")
@ExtendWith(FencegateExtension.class)
class MinimumHoldTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);

    @Test
    void nobodyGetsAClosedLockWithinItsMinimum(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        final HeldLock held = gate.mutex("tick").withMinimumHold(HOUR).acquire();
        held.write(bytes(1));
        held.close();
        assertFalse(held.isHeld());
        assertThrows(IllegalStateException.class, () -> held.write(bytes(2)));
        assertFalse(gate.lock("tick").tryLock());
        assertEquals(Optional.empty(), gate.mutex("tick").tryAcquire(Duration.ofMillis(20)));
        assertEquals(
                Optional.empty(),
                gate.mutex("tick").tryAcquireAsync(Duration.ZERO).get());
        assertFalse(other.lock("tick").tryLock());
        gate.close();
        assertFalse(other.lock("tick").tryLock());
    }

    @Test
    void aGrantWhoseHandleCouldNotBeMadeHasNoMinimum(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        gate.mutex("unused").withMinimumHold(HOUR).acquire().tenure().abandonLatestHold();
        assertTrue(other.mutex("unused").tryAcquire(MINUTE).isPresent());
    }

    @Test
    void aFailedReentryKeepsTheMinimum(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        final FencedLock lock = gate.lock("used").withMinimumHold(HOUR);
        lock.lock();
        lock.acquire().tenure().abandonLatestHold();
        assertEquals(1, lock.holdCount());
        lock.unlock();
        assertFalse(other.lock("used").tryLock());
    }

    @Test
    void waitersGetTheLockAfterTheMinimumAndBeforeTheTtl(
            final FencegateConnection gate, final FencegateConnection other) throws Exception {
        final Duration minimum = Duration.ofMillis(300);
        final long startNs = System.nanoTime();
        long token = 0;
        int turns = 0;
        for (final FencegateConnection next : new FencegateConnection[] {gate, gate, other, gate}) {
            try (HeldLock held =
                    next.lock("turns", HOUR).withMinimumHold(minimum).acquire()) {
                assertTrue(System.nanoTime() - startNs >= turns++ * minimum.toNanos());
                assertTrue(held.token() > token);
                token = held.token();
                held.delete();
            }
        }
        gate.close();
        other.mutex("turns").acquire().close();
        assertTrue(System.nanoTime() - startNs >= turns * minimum.toNanos());
    }

    @Test
    void theSequencerKeepsAMinimumAboveTheTtlWithoutItsHolder(
            final EmbeddedFencegate servers, final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        final HeldLock first = other.mutex("queued").acquire();
        final var queued = gate.mutex("queued", MINUTE).withMinimumHold(HOUR).acquireAsync();
        final HeldLock direct =
                gate.mutex("direct", MINUTE).withMinimumHold(HOUR).acquire();
        try (FencegateClient client = FencegateClient.connect(servers.clientConfig())) {
            Await.until(() -> client.describe("queued").waiters() == 1);
            first.close();
            assertTrue(queued.get().isHeld() && direct.isHeld());
            gate.close();
            assertTrue(client.describe("direct").remainingMs() > HOUR.toMillis() / 2);
            assertTrue(client.describe("queued").remainingMs() > HOUR.toMillis() / 2);
        }
    }

    @Test
    void anAcquireThatIsCancelledAfterItsGrantLeavesNoMinimum(
            final FencegateConnection gate, final FencegateConnection other) throws Exception {
        final CompletableFuture<Void> granted = new CompletableFuture<>();
        final CompletableFuture<Void> cancelled = new CompletableFuture<>();
        // An observer runs between the grant and the completion of the future.
        gate.addObserver(new ConnectionObserver() {
            @Override
            public void onAcquire(final String name, final AcquireOutcome outcome, final long durationNs) {
                granted.complete(null);
                cancelled.join();
            }
        });
        final var acquire = gate.mutex("cancelled").withMinimumHold(HOUR).acquireAsync();
        granted.get();
        final boolean isCancelled = acquire.cancel(false);
        cancelled.complete(null);
        assertTrue(isCancelled);
        Await.until(other.lock("cancelled")::tryLock);
    }

    @Test
    void aSkippedStageLeavesAMinimumOnlyIfAnotherStageHadTheLock(
            final FencegateConnection gate, final FencegateConnection other) throws Exception {
        final Executor rejecting = task -> {
            throw new RejectedExecutionException();
        };
        gate.mutex("unused").withMinimumHold(HOUR).acquireAsync().thenAcceptAsync(HeldLock::close, rejecting);
        Await.until(gate.lock("unused")::tryLock);

        final var chained =
                gate.mutex("chained").withMinimumHold(HOUR).acquireAsync().thenApply(held -> held);
        final HeldLock used = chained.get();
        chained.thenAcceptAsync(HeldLock::close, rejecting);
        Await.until(() -> !used.isHeld());
        assertFalse(other.lock("chained").tryLock());

        final var closed = gate.mutex("closed").withMinimumHold(HOUR).acquireAsync();
        closed.get().close();
        closed.thenAcceptAsync(HeldLock::close, rejecting);
        assertFalse(gate.lock("closed").tryLock());
    }

    @Test
    void aLeaseWithoutRenewalEndsAtItsTtlAndIsFenced(final FencegateConnection gate) throws Exception {
        final HeldLock stale = gate.mutex("plain", SECOND).withoutRenewal().acquire();
        Await.until(() -> !stale.isHeld());
        try (HeldLock next = gate.mutex("plain").tryAcquire(SECOND).orElseThrow()) {
            next.write(bytes(1));
            assertThrows(LockLostException.class, () -> stale.write(bytes(2)));
            assertThrows(LockLostException.class, () -> stale.extend(HOUR));
            stale.close();
            assertArrayEquals(bytes(1), next.read().orElseThrow().payload());
        }
    }

    @Test
    void anExtensionOutlastsTheTtlAndNeverShortens(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        final Duration ttl = Duration.ofSeconds(2);
        try (HeldLock held = gate.mutex("extended", ttl).withoutRenewal().acquire()) {
            held.extend(HOUR);
            held.extend(SECOND);
            assertEquals(Optional.empty(), other.mutex("extended").tryAcquire(ttl.plusMillis(300)));
            held.write(bytes(1));
        }
        try (HeldLock held = other.mutex("extended", MINUTE)
                .withoutRenewal()
                .tryAcquire(Duration.ZERO)
                .orElseThrow()) {
            held.holdAtLeast(HOUR);
        }
        assertFalse(other.lock("extended").tryLock());
        assertFalse(gate.lock("extended").tryLock());
    }

    @Test
    void extendingARevokedLeaseReportsTheLoss(final EmbeddedFencegate servers, final FencegateConnection gate)
            throws Exception {
        final HeldLock held = gate.mutex("revoked", HOUR)
                .withoutRenewal()
                .withMinimumHold(HOUR)
                .acquire();
        servers.expireLease("revoked");
        assertThrows(LockLostException.class, () -> held.extend(HOUR));
        gate.mutex("revoked").acquire().close();
    }

    @Test
    void checksItsArguments(final FencegateConnection gate) throws Exception {
        final FencedMutex mutex = gate.mutex("limits");
        assertThrows(IllegalArgumentException.class, () -> mutex.withMinimumHold(Duration.ofNanos(-1)));
        assertThrows(IllegalArgumentException.class, () -> mutex.withMinimumHold(Duration.ofHours(25)));
        mutex.withMinimumHold(Duration.ofNanos(1)).acquire().close();
        try (HeldLock held = mutex.withMinimumHold(Duration.ofHours(24)).acquire()) {
            assertThrows(IllegalStateException.class, () -> held.extend(HOUR));
            assertThrows(IllegalArgumentException.class, () -> held.extend(Duration.ZERO));
        }
    }
}
