package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static io.fencegate.client.connection.Background.failureOf;
import static io.fencegate.client.connection.Background.spawn;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.Receipt;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.core.grant.Grant;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Locks and writes against real servers. */
@Tag("distant")
@ExtendWith(FencegateExtension.class)
class FencedLockTest {

    @Test
    void isReentrantAndExcludesThreadsAndConnections(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        final FencedLock lock = gate.lock("reentrant");
        lock.lock();
        final long first = lock.token();
        final HeldLock inner = gate.lock("reentrant").acquire();
        assertEquals(first, inner.token());
        inner.close();
        inner.close();
        assertEquals(1, lock.holdCount());
        assertFalse(spawn(() -> gate.lock("reentrant").tryLock()).get());
        assertFalse(other.lock("reentrant").tryLock());
        assertFalse(other.lock("reentrant").tryLock(20, TimeUnit.MILLISECONDS));
        assertInstanceOf(IllegalMonitorStateException.class, failureOf(spawn(Executors.callable(lock::unlock))));
        lock.unlock();
        assertThrows(IllegalStateException.class, () -> inner.write(bytes("late")));
        lock.lock();
        assertTrue(lock.token() > first);
    }

    @Test
    void acquiringFencesThePredecessor(final EmbeddedFencegate kit, final FencegateConnection gate) throws Exception {
        try (FencegateClient client = FencegateClient.connect(kit.clientConfig())) {
            final Grant old =
                    client.acquire("fence", Duration.ofHours(1), Duration.ZERO).grant();
            final FencedWriter writer = client.open(old);
            writer.write(bytes("old"));
            client.release(old);
            final HeldLock held = gate.lock("fence").acquire();
            assertThrows(StaleTokenException.class, () -> writer.write(bytes("zombie")));
            assertArrayEquals(bytes("old"), held.read().orElseThrow().payload());
            assertEquals(Optional.empty(), gate.read("never-written"));
        }
    }

    @Test
    void aLostLockIsNotReacquired(
            final EmbeddedFencegate kit, final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        final CompletableFuture<LockLostException> lost = new CompletableFuture<>();
        final FencedLock lock = gate.lock("lost").onLost(lost::complete);
        final HeldLock held = lock.acquire();
        kit.expireLease("lost");
        assertThrows(LockLostException.class, () -> held.write(bytes("stale")));
        assertEquals(held.token(), lost.get().token());
        assertThrows(LockLostException.class, lock::lock);
        assertFalse(lock.isHeldByCurrentThread());
        assertFalse(spawn(lock::tryLock).get());
        assertTrue(other.lock("lost").tryLock());
        assertEquals(Optional.empty(), other.read("lost"));
        lock.unlock();
        Await.until(() -> gate.activeNames() == 0);
    }

    @Test
    @Tag("loopback")
    void abandonedAcquiresLeaveNoLeaseAndNoState(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        for (int i = 0; i < 60; i++) {
            final FencedLock lock = gate.lock("abandoned-" + i, Duration.ofHours(1));
            final HeldLock blocker = i % 2 == 0 ? other.lock(lock.name()).acquire() : null;
            final CountDownLatch started = new CountDownLatch(1);
            final CountDownLatch ended = new CountDownLatch(1);
            final Future<?> waiter = spawn(() -> {
                started.countDown();
                try (HeldLock held = lock.acquire()) {
                    return held.token();
                } finally {
                    ended.countDown();
                }
            });
            started.await();
            LockSupport.parkNanos(i * 30_000L);
            waiter.cancel(true);
            CloseHelper.close(blocker);
            ended.await();
            Await.until(() -> gate.activeNames() == 0);
            assertEquals(Optional.empty(), other.election(lock.name()).leader());
        }
    }

    @Test
    void lockIgnoresAnInterruptAndKeepsTheFlag(final FencegateConnection gate) throws Exception {
        final FencedLock lock = gate.lock("flag");
        Thread.currentThread().interrupt();
        lock.lock();
        assertEquals(1, lock.held().write(bytes("a")).sequence());
        lock.unlock();
        assertThrows(InterruptedException.class, lock::lockInterruptibly);
        assertFalse(Thread.interrupted());
    }

    @Test
    @Tag("loopback")
    void manyWaitsDoNotBlockAFreeLock(final EmbeddedFencegate kit) throws Exception {
        final String url = kit.udpUrl().split("\\?")[0] + "?gateway=none";
        try (FencegateConnection gate = FencegateConnection.connect(url)) {
            final List<Future<HeldLock>> waiters = new ArrayList<>();
            try (FencegateConnection other = FencegateConnection.connect(url)) {
                for (int i = 0; i < 300; i++) {
                    other.lock("many-" + i).lock();
                    waiters.add(spawn(gate.lock("many-" + i)::acquire));
                }
                final HeldLock free = gate.lock("free").acquire();
                assertTrue(assertThrows(IllegalStateException.class, () -> free.write(bytes("a")))
                        .getMessage()
                        .contains("gateway=HOST"));
            }
            for (final Future<HeldLock> waiter : waiters) {
                assertTrue(waiter.get().isHeld());
            }
        }
    }

    @Test
    @Tag("loopback")
    void asyncWritesStayInOrderAndContinuationsMayBlock(final EmbeddedFencegate kit) throws Exception {
        try (FencegateConnection gate = FencegateConnection.connect(kit.udpUrl());
                HeldLock held = gate.lock("async").acquire()) {
            final List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
            for (int i = 0; i < 3_000; i++) {
                receipts.add(held.writeAsync(bytes(i)));
            }
            held.flush();
            for (int i = 0; i < receipts.size(); i++) {
                assertEquals(i + 1, receipts.get(i).get().sequence());
            }
            assertArrayEquals(bytes(2_999), held.read().orElseThrow().payload());
            assertThrows(RefusedException.class, () -> held.writeAsync(new byte[1 << 20]));
            for (int i = 0; i < 5; i++) {
                assertEquals(
                        1,
                        held.writeAsync(bytes("a"))
                                .thenApply(first ->
                                        held.writeAsync(bytes("b")).join().sequence() - first.sequence())
                                .get(30, TimeUnit.SECONDS));
            }
        }
    }

    @Test
    void closingFromACallbackWakesWaitersAndReleasesLeases(
            final EmbeddedFencegate kit, final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        other.lock("close-taken").lock();
        final FencedLock kept = gate.lock("close-kept", Duration.ofHours(1));
        kept.lock();
        final Future<HeldLock> remote = spawn(gate.lock("close-taken")::acquire);
        final Future<HeldLock> local = spawn(kept::acquire);
        final CountDownLatch closed = new CountDownLatch(1);
        final HeldLock trigger = gate.lock("close-trigger").acquire().onLost(loss -> {
            gate.close();
            closed.countDown();
        });
        kit.expireLease("close-trigger");
        assertThrows(LockLostException.class, () -> trigger.write(bytes("a")));
        closed.await();
        assertInstanceOf(IllegalStateException.class, failureOf(remote));
        assertInstanceOf(IllegalStateException.class, failureOf(local));
        assertTrue(other.lock("close-kept").tryLock());
        assertFalse(kept.isHeldByCurrentThread());
        kept.unlock();
    }
}
