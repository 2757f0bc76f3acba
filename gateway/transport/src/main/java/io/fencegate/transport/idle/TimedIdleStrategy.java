package io.fencegate.transport.idle;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/**
 * An idle strategy that depends on how long its thread has had no work.
 *
 * <p>Not thread-safe; does not allocate.
 */
abstract class TimedIdleStrategy implements IdleStrategy {
    private final NanoClock clock;
    private boolean isWaiting;
    private long startNs;

    TimedIdleStrategy(final NanoClock clock) {
        this.clock = clock;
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
        final long nowNs = clock.nanoTime();
        if (!isWaiting) {
            isWaiting = true;
            startNs = nowNs;
        }
        idleAfter(nowNs - startNs);
    }

    @Override
    public void reset() {
        isWaiting = false;
    }

    /** Waits once, given the time since the first idle call after work. */
    abstract void idleAfter(long waitedNs);
}
