package io.fencegate.codecs.idle;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Spins briefly after work and then sleeps on a {@link WakeSignal}. Every sleep has a timeout, which doubles from 1 ms on,
 * so timers run and a missing wake-up only delays.
 *
 * <p>One thread; does not allocate.
 */
public final class WakeIdleStrategy extends TimedIdleStrategy {
    /** Long enough for the next request of a client that sends back to back, in nanoseconds. */
    public static final long SPIN_NS = TimeUnit.MICROSECONDS.toNanos(60);

    /** The longest sleep of a thread that also has work that nobody announces, in milliseconds. */
    public static final long SLEEP_MAX_MS = 20;

    private final WakeSignal signal;
    private final SpinPhase spin;

    private long sleepMaxMs = SLEEP_MAX_MS;
    private boolean isArmed;
    private boolean hasTimedOut;

    /**
     * Creates a strategy.
     *
     * @param signal to sleep on
     * @param spinNs how long to keep the core after work or a wake-up, in nanoseconds
     */
    public WakeIdleStrategy(final WakeSignal signal, final long spinNs) {
        this(signal, spinNs, SystemNanoClock.INSTANCE);
    }

    WakeIdleStrategy(final WakeSignal signal, final long spinNs, final NanoClock clock) {
        super(clock);
        this.signal = signal;
        spin = new SpinPhase(spinNs);
    }

    /** For a housekeeping thread, which nobody wakes. @return a strategy that never spins */
    public static WakeIdleStrategy timerOnly() {
        return new WakeIdleStrategy(new ParkSignal(), 0);
    }

    /**
     * Bounds the timeout of the following sleeps.
     *
     * @param maxMs in milliseconds, at least 1
     * @return this
     */
    public WakeIdleStrategy sleepAtMost(final long maxMs) {
        sleepMaxMs = maxMs;
        return this;
    }

    /** Whether the current duty cycle follows a timeout. @return true if nobody announced the work that it finds */
    public boolean hasTimedOut() {
        return hasTimedOut;
    }

    @Override
    void idleAfter(final long waitedNs) {
        if (isArmed) {
            sleep(TimeUnit.NANOSECONDS.toMillis(waitedNs));
        } else if (!spin.tryWait(waitedNs)) {
            isArmed = true;
            signal.arm();
        }
    }

    @Override
    public void reset() {
        super.reset();
        hasTimedOut = false;
        if (isArmed) {
            isArmed = false;
            signal.disarm();
        }
    }

    private void sleep(final long timeoutMs) {
        if (signal.await(Math.min(Math.max(timeoutMs, 1), sleepMaxMs))) {
            reset();
        } else {
            hasTimedOut = true;
        }
    }
}
