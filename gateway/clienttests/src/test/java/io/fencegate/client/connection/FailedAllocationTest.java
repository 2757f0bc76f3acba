package io.fencegate.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.engine.lock.LockTable;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.read.HolderWatch;
import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * One thread runs out of memory at a chosen point. A heap that is really full, as in {@link FullHeapTest}, also reaches the
 * connection's loop, which then loses all locks. That would hide whether the failed thread cleans up.
 */
@Tag("system")
@ExtendWith(FencegateExtension.class)
class FailedAllocationTest {
    private static final Duration TTL = Duration.ofSeconds(2);
    private static final Duration WAIT = Duration.ofSeconds(30);

    private final AtomicBoolean hasFailed = new AtomicBoolean();

    @Test
    void aSemaphoreKeepsNoSlotThatItCouldNotRelease(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        other.semaphore("slot", 1).acquire().close();
        assertThrows(BootstrapMethodError.class, failingAfterItsFirstGrant(gate, "slot")::acquire);
        assertTrue(other.semaphore("slot", 1).tryAcquire(WAIT).isPresent());
    }

    @Test
    void aChangeOfPermitsKeepsNoLockThatItCouldNotRelease(
            final FencegateConnection gate, final FencegateConnection other) throws Exception {
        final FencedSemaphore semaphore = failingAfterItsFirstGrant(gate, "change");
        assertThrows(BootstrapMethodError.class, () -> semaphore.changePermits(WAIT));
        assertTrue(other.semaphore("change", 2).changePermits(WAIT));
    }

    /** When a worker blocks, its pool starts a spare thread. If that fails, the worker gets the error. */
    @Test
    void aFailedWaitLeavesTheQueue(final FencegateConnection gate, final FencegateConnection other) throws Exception {
        final HeldLock first = other.mutex("wait").acquire();
        final AtomicBoolean hasThread = new AtomicBoolean();
        final ForkJoinPool pool = new ForkJoinPool(
                1,
                owner -> {
                    if (hasThread.getAndSet(true)) {
                        throw new OutOfMemoryError("thrown by the test");
                    }
                    return ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(owner);
                },
                null,
                false);
        final CompletableFuture<Throwable> failure = new CompletableFuture<>();
        pool.execute(() -> {
            try {
                gate.mutex("wait").tryAcquire(WAIT);
                failure.complete(null);
            } catch (final InterruptedException | OutOfMemoryError thrown) {
                failure.complete(thrown);
            }
        });
        assertInstanceOf(OutOfMemoryError.class, failure.get());
        pool.shutdown();

        first.close();
        assertTrue(gate.mutex("wait").tryAcquire(WAIT).isPresent());
    }

    @Test
    void aCandidateOutlivesAWrappedError(final FencegateConnection gate) throws Exception {
        final LeaderElection election = gate.election("candidate");
        field(election, "lock").set(election, new FencedLock(gate.lock("candidate")) {
            @Override
            public int holdCount() {
                failOnce();
                return super.holdCount();
            }
        });
        final Semaphore elected = new Semaphore(0);
        final Candidate candidate = election.join(held -> elected.release());
        elected.acquire();
        assertFalse(hasFailed.get());

        candidate.resign();
        assertTrue(elected.tryAcquire(WAIT.toSeconds(), TimeUnit.SECONDS));
        assertTrue(hasFailed.get());
    }

    @Test
    void aWatchOfTheHolderOutlivesAWrappedError(final FencegateConnection gate) throws Exception {
        final LeaderElection election = gate.election("watched");
        final ClientLoop loop = (ClientLoop) field(election, "loop").get(election);
        final Queries queries = (Queries) field(election, "queries").get(election);
        final HolderWatch watch = new HolderWatch(loop, queries, "watched");
        field(watch, "changes").set(watch, new Semaphore(0) {
            @Override
            public int drainPermits() {
                failOnce();
                return super.drainPermits();
            }
        });
        final AtomicLong reported = new AtomicLong();
        watch.start(state -> reported.set(state.token()));
        Await.until(hasFailed::get);

        final long token = gate.mutex("watched").acquire().token();
        Await.until(() -> reported.get() != 0);
        assertEquals(token, reported.get());
        watch.close();
    }

    /** Returns a semaphore with one permit, which can do nothing more once it holds a lock. */
    private FencedSemaphore failingAfterItsFirstGrant(final FencegateConnection gate, final String name)
            throws ReflectiveOperationException {
        final FencedSemaphore semaphore = gate.semaphore(name, 1, TTL);
        final SlotSemaphore.Locks failing = (request, wait) -> {
            gate.mutex(request.name(), request.ttl()).acquire();
            throw wrappedOutOfMemory();
        };
        final LockTable table = (LockTable) field(gate, "locks").get(gate);
        final Queries queries = (Queries) field(gate, "queries").get(gate);
        field(semaphore, "slots")
                .set(semaphore, new SlotSemaphore(table, queries, failing, new SemaphoreNames(name, 1), TTL));
        return semaphore;
    }

    private void failOnce() {
        if (!hasFailed.getAndSet(true)) {
            throw wrappedOutOfMemory();
        }
    }

    /** The JDK throws this if the heap is full while it links a lambda or a string concatenation. */
    private static Error wrappedOutOfMemory() {
        return new BootstrapMethodError(new OutOfMemoryError("thrown by the test"));
    }

    private static Field field(final Object owner, final String name) throws NoSuchFieldException {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
