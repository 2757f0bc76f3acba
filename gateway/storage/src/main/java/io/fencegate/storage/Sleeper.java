package io.fencegate.storage;

import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * How an agent waits whose work another thread looks for: as it would by itself while work comes, and then asleep. The other
 * thread asks again and again whether there is work, not whether some has just come, so no call can be missed.
 *
 * <p>The agent's thread idles; any other one wakes. Neither allocates.
 */
final class Sleeper implements IdleStrategy {
    /** Duty cycles without work before it sleeps: work that follows at once costs no system call to wake it. */
    static final int LOOKS_MAX = 32;

    private final AtomicReference<Thread> asleep = new AtomicReference<>();
    private final BooleanSupplier hasWork;
    private final IdleStrategy awake;
    private final long sleepMaxNs;
    private volatile boolean isDismissed;
    private int looks;

    /**
     * Awake.
     *
     * @param hasWork whether the agent has something to do or to watch; asked by both threads, never waits
     * @param awake how it waits until it sleeps
     * @param sleepMaxNs after which it has a duty cycle though nobody woke it, in nanoseconds
     */
    Sleeper(final BooleanSupplier hasWork, final IdleStrategy awake, final long sleepMaxNs) {
        this.hasWork = hasWork;
        this.awake = awake;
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
        if (looks < LOOKS_MAX) {
            looks++;
            awake.idle();
        } else if (isDismissed || hasWork.getAsBoolean()) {
            awake.idle();
        } else {
            sleep();
        }
    }

    @Override
    public void reset() {
        looks = 0;
        awake.reset();
    }

    /** Wakes the agent if it sleeps and has work. @return 1 if so, else 0 */
    int wakeForWork() {
        if (asleep.get() == null || !hasWork.getAsBoolean()) {
            return 0;
        }
        wake();
        return 1;
    }

    /** The agent is to end: it wakes, and sleeps no more. */
    void dismiss() {
        isDismissed = true;
        wake();
    }

    private void wake() {
        LockSupport.unpark(asleep.getAndSet(null));
    }

    private void sleep() {
        asleep.set(Thread.currentThread());
        // A dismissal is said once: either it sees this thread, or this thread sees it.
        if (!isDismissed) {
            LockSupport.parkNanos(this, sleepMaxNs);
        }
        final boolean isWoken = asleep.getAndSet(null) == null;
        if (isWoken) {
            reset();
        }
    }
}
