package io.fencegate.transport.idle;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Spins briefly after work and then sleeps on a {@link WakeSignal}. Every sleep has a timeout, which grows from 1 ms
 * on, so timers still run and a missed wake-up causes only a delay.
 *
 * <p>Not thread-safe; does not allocate.
 */
public final class WakeIdleStrategy extends TimedIdleStrategy {
    /** Long enough for the next request of a client that sends back to back, in nanoseconds. */
    public static final long SPIN_NS = TimeUnit.MICROSECONDS.toNanos(60);

    /** The longest sleep of a thread that also has work for which it gets no wake-up, in milliseconds. */
    public static final long SLEEP_MAX_MS = 20;

    /** The longest sleep of a thread that rests, in milliseconds. */
    public static final long REST_MAX_MS = 100;

    /** A thread may rest once no wake-up has brought it work for this long. Clients bring some every second. */
    static final long REST_AFTER_NS = TimeUnit.SECONDS.toNanos(5);

    /** A sleep is this many times as long as the wait so far. Each heartbeat starts the series again, so it is short. */
    private static final int SLEEP_GROWTH = 4;

    private final WakeSignal signal;
    private final SpinPhase spin = new SpinPhase(Long.MAX_VALUE);
    private final NanoClock clock;
    private final long spinMinNs;

    private long spinMaxNs;
    private long spinNs;
    private long sleepMinMs = 1;
    private long sleepMaxMs = SLEEP_MAX_MS;
    private long lastWakeUpNs;
    private long activeNs;
    private boolean wasShort;
    private boolean isAfterWakeUp;
    private boolean mayRest;
    private boolean isResting;
    private boolean isArmed;
    private boolean hasTimedOut;

    /** Creates a strategy that keeps the core for {@code spinNs} after work or a wake-up. */
    public WakeIdleStrategy(final WakeSignal signal, final long spinNs) {
        this(signal, spinNs, SystemNanoClock.INSTANCE);
    }

    WakeIdleStrategy(final WakeSignal signal, final long spinNs, final NanoClock clock) {
        super(clock);
        this.signal = signal;
        this.clock = clock;
        this.spinNs = spinNs;
        spinMinNs = spinNs;
        spinMaxNs = spinNs;
    }

    /** Returns a strategy that never spins, for a housekeeping thread that is never woken. */
    public static WakeIdleStrategy timerOnly() {
        return new WakeIdleStrategy(new ParkSignal(), 0);
    }

    /** Makes the timeouts grow from {@code minMs} on, for a thread that is woken for all urgent work. */
    public WakeIdleStrategy sleepAtLeast(final long minMs) {
        sleepMinMs = minMs;
        return this;
    }

    /** Limits the timeout of the following sleeps to {@code maxMs}, which must be at least 1. */
    public WakeIdleStrategy sleepAtMost(final long maxMs) {
        sleepMaxMs = maxMs;
        return this;
    }

    /**
     * Makes the thread stay awake between requests for as long as they come less than {@code maxNs} apart. That takes two
     * such gaps in a row, because one alone is typical of an open and its only write.
     */
    public WakeIdleStrategy spinUpTo(final long maxNs) {
        spinMaxNs = maxNs;
        return this;
    }

    /** Lets sleeps grow to {@link #REST_MAX_MS} while the thread has no clients, unless they have another limit. */
    public WakeIdleStrategy allowRest() {
        mayRest = true;
        lastWakeUpNs = clock.nanoTime();
        activeNs = lastWakeUpNs;
        return this;
    }

    /** Returns whether the last sleep was one of a thread that rests, and timed out. */
    public boolean isResting() {
        return isResting;
    }

    /** Returns whether the thread sleeps after the current duty cycle, unless that finds work. */
    public boolean isArmed() {
        return isArmed;
    }

    /** Returns whether the current duty cycle follows a timeout, so that any work it finds came without a wake-up. */
    public boolean hasTimedOut() {
        return hasTimedOut;
    }

    @Override
    public void idle(final int workCount) {
        if (workCount > 0 && isAfterWakeUp) {
            activeNs = lastWakeUpNs;
        }
        super.idle(workCount);
    }

    @Override
    void idleAfter(final long waitedNs) {
        if (isArmed) {
            sleep(waitedNs);
        } else if (waitedNs >= spinNs || !spin.tryWait(waitedNs)) {
            isArmed = true;
            signal.arm();
        }
    }

    @Override
    public void reset() {
        super.reset();
        hasTimedOut = false;
        isResting = false;
        if (isArmed) {
            isArmed = false;
            signal.disarm();
        }
    }

    private void sleep(final long waitedNs) {
        final long startNs = clock.nanoTime();
        final boolean rests = mayRest && sleepMaxMs == SLEEP_MAX_MS && startNs - activeNs > REST_AFTER_NS;
        final long timeoutMs = Math.max(TimeUnit.NANOSECONDS.toMillis(waitedNs) * SLEEP_GROWTH, sleepMinMs);
        final boolean isWoken = signal.await(Math.min(timeoutMs, rests ? REST_MAX_MS : sleepMaxMs));
        final long endNs = clock.nanoTime();
        final boolean isShort = isWoken && waitedNs + endNs - startNs < spinMaxNs;
        spinNs = isShort && wasShort ? spinMaxNs : spinMinNs;
        wasShort = isShort;
        isResting = rests && !isWoken;
        isAfterWakeUp = isWoken;
        if (isWoken) {
            lastWakeUpNs = endNs;
            reset();
        } else {
            hasTimedOut = true;
        }
    }
}
