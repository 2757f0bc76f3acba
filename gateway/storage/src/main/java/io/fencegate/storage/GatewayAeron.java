package io.fencegate.storage;

import io.aeron.Aeron;
import io.fencegate.transport.clock.DriverClock;

/** Connects the gateway to its media driver, with a clock that tolerates steps of the wall clock. */
final class GatewayAeron {
    private GatewayAeron() {}

    static Aeron connect(final Aeron.Context context) {
        final DriverClock clock = DriverClock.of(System.currentTimeMillis(), context::toDriverBuffer);
        final Aeron aeron = Aeron.connect(context.epochClock(clock));
        // The first reading is the baseline for steps.
        clock.time();
        return aeron;
    }
}
