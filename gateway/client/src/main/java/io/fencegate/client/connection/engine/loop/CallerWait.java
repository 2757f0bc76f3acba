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
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.ManyToManyConcurrentArrayQueue;

/**
 * How the application's threads wait. A blocking call starts its request with the mutex, and then takes two steps.
 *
 * <ol>
 *   <li>It runs duty cycles itself for a few milliseconds, in the {@link Mode} that applies. That saves two hand-offs
 *       through the background thread.
 *   <li>It blocks, and leaves the duty cycles to the background thread: on the request's future, or in {@link #until} if
 *       there is none.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class CallerWait {
    private enum Mode {
        /** The JVM has too many connections for any caller to keep a core, so the first step is left out. */
        DELEGATE,

        /** At most one caller for every two cores polls, also for the others. Those yield, and may take its place. */
        SPIN,

        /** Responses are slow, so one caller sleeps on the sockets between its duty cycles. See {@link CallerSleep}. */
        SLEEP
    }

    /** The longest that a caller polls for its own result. */
    public static final long POLL_MAX_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The longest that a caller sleeps on the sockets. The background thread then takes over. */
    private static final long SLEEP_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long YIELD_MAX_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long YIELD_SUSPENSION_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long UNTIL_YIELD_NS = TimeUnit.MICROSECONDS.toNanos(400);
    private static final long PAUSE_MIN_NS = TimeUnit.MICROSECONDS.toNanos(20);
    private static final long PAUSE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int PAUSE_DIVISOR = 8;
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

    static {
        // A class whose initialization meets a full heap stays unusable.
        Mode.values();
    }

    CallerWait(final ClientLoop loop, final LoopIdle idle, final Polled wholeCycle, final CallerSleep sleep) {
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

    /**
     * Blocks until a condition holds or throws. It is tested without the mutex, at intervals that grow with the wait. An
     * interrupt is ignored and preserved.
     */
    public static void until(final BooleanSupplier isOver) {
        final long startNs = System.nanoTime();
        while (!isOver.getAsBoolean()) {
            final long waitedNs = System.nanoTime() - startNs;
            if (waitedNs < UNTIL_YIELD_NS) {
                Thread.yield();
                continue;
            }
            final boolean wasInterrupted = Thread.interrupted();
            LockSupport.parkNanos(Math.min(PAUSE_MIN_NS + waitedNs / PAUSE_DIVISOR, PAUSE_MAX_NS));
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private <T extends CompletableFuture<?>> void pollOrDelegate(
            final Polled source, final T result, final Predicate<T> shouldStop, final long maxNs) {
        // Only a call that has to wait shows how slow the responses are.
        final boolean isTimed = sleep.isPossible() && !shouldStop.test(result);
        final Mode mode = !idle.maySpin() ? Mode.DELEGATE : isTimed && sleep.isPreferred() ? Mode.SLEEP : Mode.SPIN;
        if (mode == Mode.DELEGATE) {
            idle.wake();
            return;
        }
        idle.onCallerPolled();
        final long startNs = isTimed ? System.nanoTime() : 0;
        final boolean hasPolled =
                mode == Mode.SLEEP ? trySleep(result, shouldStop, maxNs) : trySpin(source, result, shouldStop, maxNs);
        if (!hasPolled) {
            // Set first, so that either a poller sees it when it stops or this thread sees that none is left.
            hasSleepers.set(true);
            if (isAnyPolling()) {
                return;
            }
        } else if (isTimed) {
            sleep.onCallEnded(System.nanoTime() - startNs);
        }
        if (!result.isDone()) {
            idle.wake();
        }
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
