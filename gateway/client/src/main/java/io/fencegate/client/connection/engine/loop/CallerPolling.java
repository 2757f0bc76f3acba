package io.fencegate.client.connection.engine.loop;

import io.fencegate.client.connection.engine.future.Futures;
import io.fencegate.transport.idle.ResponseIdleStrategy;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.ManyToManyConcurrentArrayQueue;

/**
 * Lets the application's threads poll for their own results, which saves two hand-offs through the background thread.
 * At most one thread for every two cores does so. It then also polls for the others, which yield at first
 * and then sleep. While responses are slow nobody spins or yields, and one caller uses the {@link CallerSleep}. Thread-safe.
 */
public final class CallerPolling {
    /** The longest that a caller polls for its own result. */
    public static final long POLL_MAX_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The longest that a caller sleeps on the sockets. The background thread then takes over. */
    private static final long SLEEP_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long YIELD_MAX_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long YIELD_SUSPENSION_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int POLLERS_MAX = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    /** A polling caller borrows one. In a ThreadLocal, it would pin the class loader to the application's threads. */
    private final Queue<IdleStrategy> idleStrategies = new ManyToManyConcurrentArrayQueue<>(2 * POLLERS_MAX);

    private final Semaphore pollers = new Semaphore(POLLERS_MAX);

    /** Set by a caller that sleeps while another polls. That one wakes the background thread when it stops. */
    private final AtomicBoolean hasSleepers = new AtomicBoolean();

    private final AtomicInteger yielding = new AtomicInteger();
    private final ClientLoop loop;
    private final LoopIdle idle;
    private final Polled wholeCycle;
    private final CallerSleep sleep;

    /** Callers sleep at once until then, because a server is slow or a yield has cost a time slice. */
    private volatile long yieldAgainNs = System.nanoTime();

    CallerPolling(final ClientLoop loop, final LoopIdle idle, final Polled wholeCycle, final CallerSleep sleep) {
        this.loop = loop;
        this.idle = idle;
        this.wholeCycle = wholeCycle;
        this.sleep = sleep;
    }

    boolean isAnyPolling() {
        return pollers.availablePermits() < POLLERS_MAX || sleep.hasSleeper();
    }

    public boolean areCallsSlow() {
        return sleep.isPossible() && sleep.isPreferred();
    }

    /** A duty cycle has advanced another thread's request. If a caller ran it, the background thread must continue. */
    public void onWorkForOthers() {
        if (isAnyPolling() && !hasSleepers.get()) {
            hasSleepers.set(true);
        }
    }

    /** Polls for a write's result, and sleeps if that is slow. */
    public <T> T await(final CompletableFuture<T> result, final Polled writer) {
        pollOrDelegate(writer, result, CompletableFuture::isDone, Long.MAX_VALUE);
        return Futures.join(result);
    }

    /** Runs one duty cycle, unless enough other threads are polling or the mutex is taken. */
    public void cycleOnce() {
        tryPoll(wholeCycle, this, any -> true, POLL_MAX_NS);
    }

    /** Runs duty cycles until a result is there, for at most {@code maxNs}. The caller then waits for it. */
    public void cycleUntil(final CompletableFuture<?> result, final long maxNs) {
        cycleUntil(result, CompletableFuture::isDone, maxNs);
    }

    /** Like {@link #cycleUntil(CompletableFuture, long)}, but also ends once {@code shouldStop} is true. */
    public <T extends CompletableFuture<?>> void cycleUntil(
            final T result, final Predicate<T> shouldStop, final long maxNs) {
        pollOrDelegate(wholeCycle, result, shouldStop, maxNs);
    }

    /**
     * Polls on the caller's thread, unless enough threads do so already.
     *
     * @param isDone tested without the mutex
     * @return whether the subject is done
     */
    public <T> boolean pollBriefly(final Polled source, final T subject, final Predicate<T> isDone, final long maxNs) {
        tryPoll(source, subject, isDone, maxNs);
        return isDone.test(subject);
    }

    private <T extends CompletableFuture<?>> void pollOrDelegate(
            final Polled source, final T result, final Predicate<T> shouldStop, final long maxNs) {
        if (!idle.maySpin()) {
            idle.wake();
            return;
        }
        idle.onCallerPolled();
        if (!tryServe(source, result, shouldStop, maxNs)) {
            // Set first, so that either a poller sees it when it stops or this thread sees that none is left.
            hasSleepers.set(true);
            if (isAnyPolling()) {
                return;
            }
        }
        if (!result.isDone()) {
            idle.wake();
        }
    }

    /** Spins or sleeps on the sockets, depending on how long calls take. Returns false if other callers do that. */
    private <T> boolean tryServe(
            final Polled source, final T subject, final Predicate<T> shouldStop, final long maxNs) {
        if (!sleep.isPossible() || shouldStop.test(subject)) {
            return trySpin(source, subject, shouldStop, maxNs);
        }
        final long startNs = System.nanoTime();
        final boolean hasServed = sleep.isPreferred()
                ? trySleep(subject, shouldStop, maxNs)
                : trySpin(source, subject, shouldStop, maxNs);
        if (hasServed) {
            sleep.onCallEnded(System.nanoTime() - startNs);
        }
        return hasServed;
    }

    private <T> boolean trySpin(final Polled source, final T subject, final Predicate<T> shouldStop, final long maxNs) {
        final long spinMaxNs = Math.min(maxNs, POLL_MAX_NS);
        return tryPoll(source, subject, shouldStop, spinMaxNs) || awaitTurn(subject, shouldStop, spinMaxNs);
    }

    private <T> boolean trySleep(final T subject, final Predicate<T> shouldStop, final long maxNs) {
        if (!sleep.tryServe(() -> shouldStop.test(subject), Math.min(maxNs, SLEEP_MAX_NS))) {
            return false;
        }
        if (hasSleepers.getAndSet(false)) {
            idle.wake();
        } else {
            idle.onSleeperLeft();
        }
        return true;
    }

    /**
     * Yields while another caller polls, and takes over if that one leaves first. A yield costs a third of a sleep and
     * its wake-up. Returns false if the caller has to sleep after all.
     */
    private <T> boolean awaitTurn(final T subject, final Predicate<T> shouldStop, final long maxNs) {
        final long startNs = System.nanoTime();
        if (startNs - yieldAgainNs < 0 || Thread.currentThread().isInterrupted()) {
            return false;
        }
        yielding.incrementAndGet();
        try {
            for (long waitedNs = 0; waitedNs < Math.min(maxNs, YIELD_MAX_NS); waitedNs = System.nanoTime() - startNs) {
                Thread.yield();
                if (System.nanoTime() - startNs >= YIELD_MAX_NS) {
                    yieldAgainNs = System.nanoTime() + YIELD_SUSPENSION_NS;
                }
                if (shouldStop.test(subject) || tryPoll(wholeCycle, subject, shouldStop, maxNs - waitedNs)) {
                    return true;
                }
            }
            return false;
        } finally {
            yielding.decrementAndGet();
        }
    }

    private <T> boolean tryPoll(final Polled source, final T subject, final Predicate<T> shouldStop, final long maxNs) {
        if (Thread.currentThread().isInterrupted() || !idle.maySpin() || sleep.hasSleeper() || !pollers.tryAcquire()) {
            return false;
        }
        try {
            final IdleStrategy waiting =
                    Objects.requireNonNullElseGet(idleStrategies.poll(), ResponseIdleStrategy::new);
            waiting.reset();
            final long startNs = System.nanoTime();
            for (long nowNs = startNs; nowNs - startNs < maxNs; nowNs = System.nanoTime()) {
                loop.tryPoll(hasSleepers.get() || yielding.get() > 0 ? wholeCycle : source, nowNs);
                if (shouldStop.test(subject) || Thread.currentThread().isInterrupted()) {
                    break;
                }
                waiting.idle(0);
            }
            idleStrategies.offer(waiting);
        } finally {
            pollers.release();
            if (hasSleepers.get() && hasSleepers.getAndSet(false)) {
                idle.wake();
            } else {
                idle.onCallerLeft();
            }
        }
        return true;
    }
}
