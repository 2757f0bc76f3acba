package io.fencegate.client.connection.engine.loop;

import io.fencegate.client.link.ResponseWait;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Lets one caller at a time run the connection's duty cycles, and sleep on its sockets between them. A round trip then costs
 * one wake-up. It replaces spinning while responses are slow.
 *
 * <p>Any other thread that releases the mutex wakes the sleeper, because it may have taken the sleeper's response, or left it
 * work. As a {@link Task}, this class closes the sleeper's file descriptors when the calls stop. Its other methods are thread-safe.
 */
final class CallerSleep implements Task {
    /** A caller spins for this long, so spinning gains nothing in a slower call. */
    static final long SLOW_NS = TimeUnit.MICROSECONDS.toNanos(400);

    /** Callers sleep once the slow calls outnumber the fast ones by this much. The count stops at twice as much. */
    static final int SLOW_CALLS_MIN = 4;

    /** The descriptors are kept for this long after a call. A socket that is closed meanwhile stays open until then. */
    static final long KEEP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int CYCLES_MAX = 8;

    /** What this class needs from its {@link ClientLoop}. */
    interface Loop {
        /** Runs an action with the mutex, on a caller's thread. */
        long runLocked(LongSupplier action);

        /** Whether the client may be used. */
        boolean isServing();

        /** Runs one duty cycle, and returns whether another may find more to do. */
        boolean cycle();
    }

    private final AtomicReference<Thread> sleeper = new AtomicReference<>();
    private final Loop loop;

    /** Null unless the callers of the present client may sleep. */
    private volatile ResponseWait current;

    /** The wait that holds descriptors, or null. Changed with the mutex. */
    private volatile ResponseWait opened;

    /** An update that is lost to a race only delays the change of mode. */
    private volatile int slowCalls;

    private volatile long leftNs;
    private boolean hasMoreWork;

    CallerSleep(final Loop loop) {
        this.loop = loop;
    }

    /** Sets the wait of a new client, or null. */
    void use(final ResponseWait wait) {
        current = wait;
    }

    boolean isPossible() {
        return current != null;
    }

    /** Returns whether calls have lately been so slow that callers should sleep. */
    boolean isPreferred() {
        return slowCalls >= SLOW_CALLS_MIN;
    }

    void onCallEnded(final long durationNs) {
        slowCalls = durationNs >= SLOW_NS ? Math.min(slowCalls + 1, 2 * SLOW_CALLS_MIN) : Math.max(slowCalls - 1, 0);
    }

    boolean hasSleeper() {
        return sleeper.get() != null;
    }

    /**
     * Runs duty cycles and sleeps until {@code shouldStop} is true, or the thread is interrupted, for at most {@code maxNs}.
     *
     * @return false, at once, if another caller does that already
     */
    boolean tryServe(final BooleanSupplier shouldStop, final long maxNs) {
        if (!sleeper.compareAndSet(null, Thread.currentThread())) {
            return false;
        }
        try {
            serve(shouldStop, System.nanoTime() + maxNs);
        } finally {
            leftNs = System.nanoTime();
            sleeper.set(null);
            if (current == null) {
                loop.runLocked(() -> {
                    releaseUnlessInUse();
                    return 0;
                });
            }
        }
        return true;
    }

    private void serve(final BooleanSupplier shouldStop, final long endNs) {
        final Runnable cycles = () -> runCycles(shouldStop);
        final LongSupplier step = () -> step(cycles, shouldStop);
        while (!Thread.currentThread().isInterrupted()) {
            final long sleepMaxNs = loop.runLocked(step);
            final long remainingNs = endNs - System.nanoTime();
            if (sleepMaxNs == ResponseWait.UNAVAILABLE || remainingNs <= 0 || shouldStop.getAsBoolean()) {
                return;
            }
            if (sleepMaxNs > 0) {
                opened.sleep(Math.min(sleepMaxNs, remainingNs));
            }
        }
    }

    /** Returns what {@link ResponseWait#prepare()} does. */
    private long step(final Runnable cycles, final BooleanSupplier shouldStop) {
        final ResponseWait wait = current;
        if (wait == null || !loop.isServing()) {
            return ResponseWait.UNAVAILABLE;
        }
        if (opened != wait) {
            release();
            opened = wait;
        }
        wait.batch(cycles);
        return hasMoreWork || shouldStop.getAsBoolean() ? 0 : wait.prepare();
    }

    private void runCycles(final BooleanSupplier shouldStop) {
        int count = 0;
        do {
            hasMoreWork = loop.cycle();
        } while (hasMoreWork && ++count < CYCLES_MAX && !shouldStop.getAsBoolean());
    }

    /** Call it after each release of the mutex. */
    void onUnlocked() {
        final Thread thread = sleeper.get();
        final ResponseWait wait = thread == null || thread == Thread.currentThread() ? null : opened;
        if (wait != null) {
            wait.wake();
        }
    }

    @Override
    public boolean work(final long nowNs) {
        if (opened != null && nowNs - leftNs >= KEEP_NS) {
            releaseUnlessInUse();
        }
        return false;
    }

    private void releaseUnlessInUse() {
        if (!hasSleeper()) {
            release();
        }
    }

    private void release() {
        if (opened != null) {
            opened.release();
            opened = null;
        }
    }

    @Override
    public long quietNs(final long nowNs) {
        return opened == null ? Long.MAX_VALUE : KEEP_NS;
    }

    @Override
    public boolean isDone() {
        return false;
    }

    @Override
    public int unfinished() {
        return 0;
    }

    @Override
    public void onClosing() {}

    /** A sleeper releases the wait itself when it leaves. */
    @Override
    public void onClientGone(final LossReason reason) {
        current = null;
        releaseUnlessInUse();
        onUnlocked();
    }
}
