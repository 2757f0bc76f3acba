package io.fencegate.transport.driver;

import io.aeron.AeronCounters;
import io.aeron.driver.MediaDriver;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.CachedEpochClock;
import org.agrona.concurrent.status.CountersManager;
import org.agrona.concurrent.status.CountersReader;

/**
 * Keeps a media driver from timing out its clients when the wall clock steps. The driver stays on the wall clock, which
 * any Aeron client expects. After a step it refreshes the clients' heartbeats itself, until they have seen the new
 * time.
 *
 * <p>It relies on {@code DriverConductor} comparing the heartbeat counters with this clock. See
 * <a href="https://github.com/aeron-io/aeron/issues/1758">Aeron issue 1758</a>.
 *
 * <p>Used by the driver's conductor, which updates this clock before it checks for timeouts.
 */
public final class ClockStepGuard extends CachedEpochClock {
    private static final long STEP_MIN_MS = 500;
    private static final long CLIENT_CATCH_UP_NS = TimeUnit.SECONDS.toNanos(2);

    private final MediaDriver.Context context;
    private long updatedNs = System.nanoTime();
    private long refreshUntilNs = updatedNs;

    private ClockStepGuard(final MediaDriver.Context context) {
        this.context = context;
    }

    /** Installs a guard in the context of a driver that is not launched yet, and returns the context. */
    public static MediaDriver.Context install(final MediaDriver.Context context) {
        return context.cachedEpochClock(new ClockStepGuard(context));
    }

    @Override
    public void update(final long timeMs) {
        final long nowNs = System.nanoTime();
        final long stepMs = timeMs - time() - TimeUnit.NANOSECONDS.toMillis(nowNs - updatedNs);
        if (time() != 0 && Math.abs(stepMs) >= STEP_MIN_MS) {
            refreshUntilNs = nowNs + context.timerIntervalNs() + CLIENT_CATCH_UP_NS;
        }
        if (refreshUntilNs - updatedNs > 0) {
            refreshHeartbeats(timeMs);
        }
        updatedNs = nowNs;
        super.update(timeMs);
    }

    private void refreshHeartbeats(final long timeMs) {
        final CountersManager counters = context.countersManager();
        for (int id = 0;
                id <= counters.maxCounterId() && counters.getCounterState(id) != CountersReader.RECORD_UNUSED;
                id++) {
            // A heartbeat of 0 marks a client that has closed.
            if (counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED
                    && counters.getCounterTypeId(id) == AeronCounters.DRIVER_HEARTBEAT_TYPE_ID
                    && counters.getCounterValue(id) != 0) {
                counters.setCounterValue(id, timeMs);
            }
        }
    }
}
