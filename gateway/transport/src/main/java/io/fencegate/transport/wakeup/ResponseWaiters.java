package io.fencegate.transport.wakeup;

import io.fencegate.transport.idle.WakeSignal;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The client threads that wait for responses through one {@link LocalDriver}. While they are few, each polls the driver
 * itself. When they would compete for cores, they sleep, and the driver wakes the one whose datagram arrives.
 *
 * <p>Thread-safe; only adding and removing allocate.
 */
public final class ResponseWaiters {
    private static final int POLLING_MAX = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    private final AtomicInteger waiting = new AtomicInteger();
    private volatile Waiter[] waiters = {};
    private volatile boolean isEnabled;
    private volatile Runnable dataListener;

    private record Waiter(int sessionId, WakeSignal signal) {}

    /** Creates waiters that never sleep until {@link #enable()} is called. */
    ResponseWaiters() {}

    /** Lets waiters sleep. The driver must call {@link #onData} for each datagram from now on. */
    public void enable() {
        isEnabled = true;
    }

    /** Wakes the thread that waits on an Aeron session, after the driver has stored a datagram for it. */
    public void onData(final int sessionId) {
        for (final Waiter waiter : waiters) {
            if (waiter.sessionId == sessionId) {
                waiter.signal.wake();
            }
        }
        final Runnable listener = dataListener;
        if (listener != null) {
            listener.run();
        }
    }

    /** Sets what runs after the driver has stored a datagram of any session. It may be null. */
    public void setDataListener(final Runnable listener) {
        dataListener = listener;
    }

    /** Returns whether the driver reports its datagrams. */
    public boolean isEnabled() {
        return isEnabled;
    }

    boolean shouldSleep() {
        return waiting.get() > POLLING_MAX && isEnabled;
    }

    void countWaiting(final int delta) {
        waiting.getAndAdd(delta);
    }

    /** Wakes a signal for each datagram of an Aeron session. */
    public synchronized void add(final int sessionId, final WakeSignal signal) {
        final Waiter[] grown = Arrays.copyOf(waiters, waiters.length + 1);
        grown[waiters.length] = new Waiter(sessionId, signal);
        waiters = grown;
    }

    /** Stops waking a signal for one Aeron session. */
    public synchronized void remove(final int sessionId, final WakeSignal signal) {
        waiters = Arrays.stream(waiters)
                .filter(waiter -> waiter.signal != signal || waiter.sessionId != sessionId)
                .toArray(Waiter[]::new);
    }

    /** Stops waking a signal. */
    public synchronized void remove(final WakeSignal signal) {
        waiters =
                Arrays.stream(waiters).filter(waiter -> waiter.signal != signal).toArray(Waiter[]::new);
    }
}
