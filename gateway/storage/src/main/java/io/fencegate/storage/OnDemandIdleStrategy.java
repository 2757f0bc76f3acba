package io.fencegate.storage;

import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * The idle strategy of an agent that another thread wakes. It idles normally while work keeps arriving, and then parks.
 * The waker's check is level-triggered (is there work?), so no wake-up can be lost.
 *
 * <p>The agent's thread idles, and any other thread wakes it. Neither allocates.
 */
final class OnDemandIdleStrategy implements IdleStrategy {
    /** Idle duty cycles before the agent parks, so that work that follows at once needs no system call to wake it. */
    static final int IDLE_CYCLES_MAX = 32;

    private final AtomicReference<Thread> parkedThread = new AtomicReference<>();
    private final BooleanSupplier hasWork;
    private final IdleStrategy delegate;
    private final long sleepMaxNs;
    private volatile boolean isStopping;
    private int idleCycles;

    /**
     * Creates the strategy.
     *
     * @param hasWork whether the agent has work to do or to watch; called by both threads, and must not block
     * @param delegate the idle strategy until the agent parks
     * @param sleepMaxNs the longest that the agent parks if it is not woken
     */
    OnDemandIdleStrategy(final BooleanSupplier hasWork, final IdleStrategy delegate, final long sleepMaxNs) {
        this.hasWork = hasWork;
        this.delegate = delegate;
        this.sleepMaxNs = sleepMaxNs;
    }

    @Override
    public void idle(final int workCount) {
        if (workCount > 0) {
            reset();
        } else {
            idle();
        }
    }

    @Override
    public void idle() {
        if (idleCycles < IDLE_CYCLES_MAX) {
            idleCycles++;
            delegate.idle();
        } else if (isStopping || hasWork.getAsBoolean()) {
            delegate.idle();
        } else {
            sleep();
        }
    }

    @Override
    public void reset() {
        idleCycles = 0;
        delegate.reset();
    }

    /** Wakes the agent if it is parked and has work. Returns 1 if it did, else 0. */
    int wakeForWork() {
        if (parkedThread.get() == null || !hasWork.getAsBoolean()) {
            return 0;
        }
        wake();
        return 1;
    }

    /** Wakes the agent and keeps it from parking again, so that it can stop. */
    void stopSleeping() {
        isStopping = true;
        wake();
    }

    private void wake() {
        LockSupport.unpark(parkedThread.getAndSet(null));
    }

    private void sleep() {
        parkedThread.set(Thread.currentThread());
        // stopSleeping() runs only once: either it sees this thread, or this thread sees its flag.
        if (!isStopping) {
            LockSupport.parkNanos(this, sleepMaxNs);
        }
        final boolean isWoken = parkedThread.getAndSet(null) == null;
        if (isWoken) {
            reset();
        }
    }
}
