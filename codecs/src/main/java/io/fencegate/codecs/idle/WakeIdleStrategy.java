package io.fencegate.codecs.idle;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Spins briefly after work and then sleeps on a {@link WakeSignal}. Every sleep has a timeout, which doubles from 1 ms
 * on, so timers still run and a missed wake-up causes only a delay.
 *
 * <p>Not thread-safe; does not allocate.
 */
public final class WakeIdleStrategy extends TimedIdleStrategy {
    /** Long enough for the next request of a client that sends back to back, in nanoseconds. */
    public static final long SPIN_NS = TimeUnit.MICROSECONDS.toNanos(60);

    /** The longest sleep of a thread that also has work for which it gets no wake-up, in milliseconds. */
    public static final long SLEEP_MAX_MS = 20;

    private final WakeSignal signal;
    private final SpinPhase spin;

    private long sleepMaxMs = SLEEP_MAX_MS;
    private boolean isArmed;
    private boolean hasTimedOut;

    /** Creates a strategy that keeps the core for {@code spinNs} after work or a wake-up. */
    public WakeIdleStrategy(final WakeSignal signal, final long spinNs) {
        this(signal, spinNs, SystemNanoClock.INSTANCE);
    }

    WakeIdleStrategy(final WakeSignal signal, final long spinNs, final NanoClock clock) {
        super(clock);
        this.signal = signal;
        spin = new SpinPhase(spinNs);
    }

    /** Returns a strategy that never spins, for a housekeeping thread that is never woken. */
    public static WakeIdleStrategy timerOnly() {
        return new WakeIdleStrategy(new ParkSignal(), 0);
    }

    /** Limits the timeout of the following sleeps to {@code maxMs}, which must be at least 1. */
    public WakeIdleStrategy sleepAtMost(final long maxMs) {
        sleepMaxMs = maxMs;
        return this;
    }

    /** Returns whether the current duty cycle follows a timeout, so that any work it finds came without a wake-up. */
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
