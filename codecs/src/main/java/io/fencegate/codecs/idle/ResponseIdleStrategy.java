package io.fencegate.codecs.idle;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.SystemNanoClock;

/**
 * How a client waits for a response by default: it keeps its core for as long as a sleeping server needs to wake up and
 * respond, and then sleeps for a small part of the time that it has waited, up to a millisecond.
 *
 * <p>One thread; does not allocate.
 */
public final class ResponseIdleStrategy extends TimedIdleStrategy {
    private static final long SPIN_NS = TimeUnit.MICROSECONDS.toNanos(400);
    private static final long SLEEP_MAX_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int SLEEP_DIVISOR = 16;

    private final SpinPhase spin = new SpinPhase(SPIN_NS);

    /** Creates a strategy. */
    public ResponseIdleStrategy() {
        super(SystemNanoClock.INSTANCE);
    }

    @Override
    void idleAfter(final long waitedNs) {
        if (!spin.tryWait(waitedNs)) {
            LockSupport.parkNanos(Math.min(waitedNs / SLEEP_DIVISOR, SLEEP_MAX_NS));
        }
    }
}
