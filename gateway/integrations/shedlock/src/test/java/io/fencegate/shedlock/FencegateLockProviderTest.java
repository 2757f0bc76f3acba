package io.fencegate.shedlock;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testsupport.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The provider under ShedLock's executor, as two instances of an application. */
@Tag("system")
@Timeout(120)
class FencegateLockProviderTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration BRIEF = Duration.ofSeconds(2);
    private static final byte[] RECORD = {1};
    private static EmbeddedFencegate fencegate;
    private static LockProvider one;
    private static LockProvider other;

    @BeforeAll
    static void start() {
        fencegate = EmbeddedFencegate.start();
        one = new FencegateLockProvider(fencegate.connect());
        other = new FencegateLockProvider(fencegate.connect());
    }

    @AfterAll
    static void stop() {
        fencegate.close();
    }

    @Test
    void lockAtLeastForMakesEveryInstanceSkipTheTick() {
        assertTrue(run(
                one,
                config("tick", HOUR, HOUR),
                () -> FencegateLockProvider.held().write(RECORD)));

        assertFalse(run(other, config("tick", HOUR, HOUR), () -> {}));
        assertFalse(run(one, config("tick", HOUR, HOUR), () -> {}));
        assertArrayEquals(RECORD, fencegate.connect().read("tick").orElseThrow().payload());
    }

    @Test
    void anUnlockedLockIsFreeAfterLockAtLeastFor() {
        final long startNs = System.nanoTime();
        assertTrue(run(one, config("next", HOUR, BRIEF), () -> {}));

        awaitLock(other, "next").unlock();
        assertTrue(System.nanoTime() - startNs >= BRIEF.toNanos());
    }

    @Test
    void aJobThatOverrunsLockAtMostForIsFenced() {
        final SimpleLock slow = one.lock(config("slow", BRIEF, Duration.ZERO)).orElseThrow();
        final HeldLock stale = FencegateLockProvider.held();
        final long token = stale.token();

        final SimpleLock successor = awaitLock(other, "slow");
        assertTrue(FencegateLockProvider.token() > token);
        assertThrows(LockLostException.class, () -> stale.write(RECORD));
        assertEquals(Optional.empty(), slow.extend(HOUR, Duration.ZERO));
        slow.unlock();
        FencegateLockProvider.held().write(RECORD);
        successor.unlock();
    }

    @Test
    void anExtensionKeepsTheTokenAndRaisesBothTimes() {
        assertTrue(run(one, config("extended", BRIEF, Duration.ZERO), () -> {
            final long token = FencegateLockProvider.token();
            LockExtender.extendActiveLock(HOUR, HOUR);
            // A later lease of the same length has expired, so the unextended one would have too.
            final SimpleLock clock =
                    one.lock(config("clock", BRIEF, Duration.ZERO)).orElseThrow();
            awaitLock(other, "clock").unlock();
            clock.unlock();

            assertEquals(token, FencegateLockProvider.token());
            FencegateLockProvider.held().write(RECORD);
        }));
        assertFalse(run(one, config("extended", HOUR, Duration.ZERO), () -> {}));
    }

    @Test
    void theJobKeepsItsLockWhenKeepAliveExtendsItOnAnotherThread() {
        final AtomicReference<Runnable> extension = new AtomicReference<>();
        final ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(1) {
            @Override
            public ScheduledFuture<?> schedule(final Runnable task, final long delay, final TimeUnit unit) {
                extension.set(task);
                return super.schedule(task, delay, unit);
            }
        };
        try {
            final LockProvider kept =
                    new KeepAliveLockProvider(new FencegateLockProvider(fencegate.connect()), scheduler);
            assertTrue(run(kept, config("kept", HOUR, Duration.ZERO), () -> {
                final long token = FencegateLockProvider.token();
                CompletableFuture.runAsync(extension.get(), scheduler).join();
                assertEquals(token, FencegateLockProvider.token());
                FencegateLockProvider.held().write(RECORD);
            }));
            awaitLock(other, "kept").unlock();
        } finally {
            scheduler.shutdownNow();
        }
    }

    @Test
    void locksNestAndAnyThreadMayUnlock() {
        final LockProvider prefixed = new FencegateLockProvider(fencegate.connect(), "jobs/");
        assertTrue(run(prefixed, config("outer", HOUR, Duration.ZERO), () -> {
            assertEquals(Optional.empty(), prefixed.lock(config("outer", HOUR, Duration.ZERO)));
            final SimpleLock inner =
                    prefixed.lock(config("inner", HOUR, Duration.ZERO)).orElseThrow();
            assertEquals("jobs/inner", FencegateLockProvider.held().name());
            assertEquals("jobs/outer", FencegateLockProvider.held("outer").name());

            CompletableFuture.runAsync(inner::unlock).join();
            assertEquals("jobs/outer", FencegateLockProvider.held().name());
            assertThrows(IllegalStateException.class, inner::unlock);
            awaitLock(other, "jobs/inner").unlock();
        }));
        assertThrows(IllegalStateException.class, FencegateLockProvider::held);
    }

    @Test
    void aHandleEndsWithItsUnlockOrItsExtension() {
        final SimpleLock first =
                one.lock(config("handles", HOUR, Duration.ZERO)).orElseThrow();
        final SimpleLock second = first.extend(HOUR, Duration.ZERO).orElseThrow();
        assertThrows(IllegalStateException.class, () -> first.extend(HOUR, Duration.ZERO));
        assertThrows(IllegalStateException.class, first::unlock);
        second.unlock();
        assertThrows(IllegalStateException.class, () -> second.extend(HOUR, Duration.ZERO));
    }

    @Test
    void anUnlockedLockIsFreeAtOnceAndThreadsExcludeEachOther() {
        final LockConfiguration shared = config("shared", HOUR, Duration.ZERO);
        for (final LockProvider next : List.of(one, one, other, other, one)) {
            assertTrue(run(next, shared, () -> assertEquals(Optional.empty(), other.lock(shared))));
        }
        final AtomicInteger running = new AtomicInteger();
        final Runnable job = () -> {
            assertEquals(1, running.incrementAndGet());
            FencegateLockProvider.held().write(RECORD);
            running.decrementAndGet();
        };
        Stream.of(one, one, other, other)
                .map(provider -> CompletableFuture.runAsync(
                        () -> {
                            for (int i = 0; i < 10; i++) {
                                Await.until(() -> run(provider, shared, job));
                            }
                        },
                        task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    @Test
    void aJobKeepsItsLockThroughAShutdownAndThenOnlyForLockAtLeastFor() {
        final FencegateConnection gate = fencegate.connect();
        final long startNs = System.nanoTime();
        assertTrue(run(new FencegateLockProvider(gate), config("shutdown", HOUR, Duration.ZERO), () -> {
            gate.close();
            assertEquals(Optional.empty(), other.lock(config("shutdown", HOUR, Duration.ZERO)));
            LockExtender.extendActiveLock(HOUR, BRIEF);
        }));

        awaitLock(other, "shutdown").unlock();
        assertTrue(System.nanoTime() - startNs >= BRIEF.toNanos());
    }

    @Test
    void durationsAreRoundedUpOrRefused() {
        assertEquals(Duration.ofMillis(50), JobLock.ttl("short", Duration.ZERO));
        assertEquals(Duration.ofMillis(51), JobLock.ttl("odd", Duration.ofNanos(50_000_001)));
        final String message = assertThrows(
                        IllegalArgumentException.class, () -> one.lock(config("long", Duration.ofHours(25), HOUR)))
                .getMessage();
        assertTrue(message.contains("lockAtMostFor of the lock long is PT25H"), message);
    }

    @Test
    @Tag("full")
    void anOutageIsAnErrorAndNotASkippedTick() {
        try (EmbeddedFencegate stopped = EmbeddedFencegate.start();
                FencegateConnection gate = FencegateConnection.connect(stopped.url() + "&timeout=3s")) {
            final LockProvider provider = new FencegateLockProvider(gate);
            final SimpleLock lock =
                    provider.lock(config("held", HOUR, Duration.ZERO)).orElseThrow();
            stopped.stopSequencer();

            assertThrows(NotReachableException.class, () -> provider.lock(config("free", HOUR, Duration.ZERO)));
            try {
                assertThrows(NotReachableException.class, () -> lock.extend(HOUR, Duration.ZERO));
            } finally {
                lock.unlock();
            }
        }
    }

    private static boolean run(final LockProvider provider, final LockConfiguration configuration, final Runnable job) {
        final AtomicReference<Boolean> hasRun = new AtomicReference<>(false);
        final Runnable recorded = () -> {
            job.run();
            hasRun.set(true);
        };
        new DefaultLockingTaskExecutor(provider).executeWithLock(recorded, configuration);
        return hasRun.get();
    }

    private static SimpleLock awaitLock(final LockProvider provider, final String name) {
        while (true) {
            final Optional<SimpleLock> lock = provider.lock(config(name, HOUR, Duration.ZERO));
            if (lock.isPresent()) {
                return lock.get();
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    private static LockConfiguration config(final String name, final Duration atMost, final Duration atLeast) {
        return new LockConfiguration(Instant.now(), name, atMost, atLeast);
    }
}
