package io.fencegate.storage;

import io.aeron.Aeron;
import io.fencegate.codecs.clock.DriverClock;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/** Connects the gateway to its media driver, with clocks that tolerate steps of the wall clock and pauses. */
final class GatewayAeron {
    private GatewayAeron() {}

    static Aeron connect(final Aeron.Context context) {
        final DriverClock clock = DriverClock.of(System.currentTimeMillis(), context::toDriverBuffer);
        final Aeron aeron = Aeron.connect(context.epochClock(clock).nanoClock(new RunningTime(System::nanoTime)));
        // The first reading is the baseline for steps.
        clock.time();
        return aeron;
    }

    /**
     * Counts a pause of the process as one second at most. Aeron unmaps a closed image after three seconds, which the event
     * loop must have had to finish its poll. The driver still times out a gateway that was paused for too long.
     */
    static final class RunningTime implements NanoClock {
        private static final long STEP_MAX_NS = TimeUnit.SECONDS.toNanos(1);

        private final NanoClock elapsed;
        private long readAtNs;
        private long timeNs;

        RunningTime(final NanoClock elapsed) {
            this.elapsed = elapsed;
            readAtNs = elapsed.nanoTime();
        }

        @Override
        public synchronized long nanoTime() {
            final long nowNs = elapsed.nanoTime();
            timeNs += Math.min(nowNs - readAtNs, STEP_MAX_NS);
            readAtNs = nowNs;
            return timeNs;
        }
    }
}
