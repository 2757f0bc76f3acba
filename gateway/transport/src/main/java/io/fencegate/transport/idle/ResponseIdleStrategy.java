package io.fencegate.transport.idle;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A client's default wait for a response. It keeps its core for as long as a sleeping server needs to wake up and
 * respond, and then sleeps for 1/16 of the time that it has waited, up to a millisecond.
 *
 * <p>Not thread-safe; does not allocate.
 */
public final class ResponseIdleStrategy extends TimedIdleStrategy {
    private static final long SPIN_NS = TimeUnit.MICROSECONDS.toNanos(400);
    private static final long SLEEP_MAX_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int SLEEP_DIVISOR = 16;

    private final SpinPhase spin = new SpinPhase(SPIN_NS);
    private final MigrationSchedule migration = new MigrationSchedule();

    public ResponseIdleStrategy() {
        super(SystemNanoClock.INSTANCE);
    }

    @Override
    void idleAfter(final long waitedNs) {
        if (waitedNs == 0 && migration.shouldSleep(spin.isCoreShared())) {
            LockSupport.parkNanos(1);
        } else if (!spin.tryWait(waitedNs)) {
            LockSupport.parkNanos(Math.min(waitedNs / SLEEP_DIVISOR, SLEEP_MAX_NS));
        }
    }
}
