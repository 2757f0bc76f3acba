package io.fencegate.client.link;

import io.aeron.Aeron;
import io.fencegate.transport.idle.ParkSignal;
import io.fencegate.transport.wakeup.LocalDriver;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * How the conductor of the client's Aeron instance sleeps. After the client has added a stream it sleeps for an eighth of
 * the time since then, up to Aeron's usual pause. A connection takes several such steps. Only a media driver in this process
 * can wake the conductor, which then sleeps longer while that driver has no events.
 *
 * <p>The conductor's thread idles; any thread may call {@link #onAdding}.
 */
public final class ConductorIdleStrategy implements IdleStrategy {
    private static final long SLEEP_MIN_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final int SLEEP_DIVISOR = 8;

    private static final long REST_AFTER_NS = TimeUnit.SECONDS.toNanos(1);

    private final ParkSignal events = new ParkSignal();
    private final Aeron.Context context;
    private final long sleepMaxNs;
    private final long restMs;
    private final Runnable afterDutyCycle;
    private volatile long addedNs = System.nanoTime();
    private volatile Thread conductor;
    private volatile LocalDriver driver;
    private boolean isReleased;
    private boolean isArmed;

    ConductorIdleStrategy(final Aeron.Context context, final long restMs, final Runnable afterDutyCycle) {
        this.restMs = restMs;
        this.context = context;
        sleepMaxNs = context.idleSleepDurationNs();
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
            listen();
        }
        afterDutyCycle.run();
        if (workCount == 0) {
            sleep(System.nanoTime() - addedNs);
        }
    }

    /** Ends the long sleeps, because the client is about to close and will wait for the conductor. */
    synchronized void release() {
        isReleased = true;
        if (driver != null) {
            driver.commands().remove(events);
            driver = null;
        }
        events.wake();
    }

    private synchronized void listen() {
        if (!isReleased) {
            driver = LocalDriver.find(context.aeronDirectoryName()).orElse(null);
        }
        if (driver != null) {
            driver.commands().add(events);
        }
    }

    /** A usual pause follows each wake-up, so that a busy driver does not wake all its clients for each event. */
    private void sleep(final long sinceAddedNs) {
        final boolean mayRest = driver != null && sinceAddedNs >= REST_AFTER_NS;
        if (mayRest && isArmed) {
            isArmed = !events.await(restMs);
            return;
        }
        events.disarm();
        LockSupport.parkNanos(Math.min(SLEEP_MIN_NS + sinceAddedNs / SLEEP_DIVISOR, sleepMaxNs));
        isArmed = mayRest;
        if (isArmed) {
            events.arm();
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
