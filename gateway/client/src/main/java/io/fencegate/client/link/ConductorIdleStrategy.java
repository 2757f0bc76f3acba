package io.fencegate.client.link;

import io.aeron.Aeron;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * How the conductor of the client's Aeron instance sleeps. Nothing wakes it for the driver's responses, so after the
 * client has added a stream it sleeps for an eighth of the time since then. A connection takes several such steps.
 *
 * <p>The conductor's thread idles; any thread may call {@link #onAdding}.
 */
public final class ConductorIdleStrategy implements IdleStrategy {
    private static final long SLEEP_MIN_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final int SLEEP_DIVISOR = 8;

    private final long sleepMaxNs;
    private final Runnable afterDutyCycle;
    private volatile long addedNs = System.nanoTime();
    private volatile Thread conductor;

    ConductorIdleStrategy(final long sleepMaxNs, final Runnable afterDutyCycle) {
        this.sleepMaxNs = sleepMaxNs;
        this.afterDutyCycle = afterDutyCycle;
    }

    /** Makes an instance's conductor expect responses, if it has this strategy. */
    public static void onAdding(final Aeron aeron) {
        if (aeron.context().idleStrategy() instanceof ConductorIdleStrategy strategy) {
            strategy.addedNs = System.nanoTime();
            LockSupport.unpark(strategy.conductor);
        }
    }

    @Override
    public void idle(final int workCount) {
        if (conductor == null) {
            conductor = Thread.currentThread();
        }
        afterDutyCycle.run();
        if (workCount == 0) {
            LockSupport.parkNanos(Math.min(SLEEP_MIN_NS + (System.nanoTime() - addedNs) / SLEEP_DIVISOR, sleepMaxNs));
        }
    }

    @Override
    public void idle() {
        idle(0);
    }

    @Override
    public void reset() {
        idle(1);
    }
}
