package io.fencegate.transport.clock;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.ringbuffer.RingBuffer;

/**
 * A media driver's time, as the epoch clock for its Aeron clients. Driver and client each compare the other's heartbeat
 * with their own clock, so a step of the wall clock looks like a timeout. This clock advances with elapsed time, and
 * steps only when the driver's heartbeat does.
 *
 * <p>Thread-safe; does not allocate.
 */
public final class DriverClock implements EpochClock {
    private final LongSupplier heartbeat;
    private final NanoClock elapsed;
    private long timeMs;
    private long readAtMs;
    private long lastHeartbeatMs;

    /**
     * Creates a clock.
     *
     * @param startMs an estimate of the driver's current time
     * @param heartbeat reads the driver's heartbeat; not positive while there is none
     * @param elapsed a monotonic clock
     */
    public DriverClock(final long startMs, final LongSupplier heartbeat, final NanoClock elapsed) {
        this.heartbeat = heartbeat;
        this.elapsed = elapsed;
        timeMs = startMs;
        readAtMs = TimeUnit.NANOSECONDS.toMillis(elapsed.nanoTime());
    }

    /**
     * Creates the clock of an Aeron client.
     *
     * @param startMs an estimate of the driver's current time
     * @param commands supplies the client's command buffer to the driver, or null until it has connected
     */
    public static DriverClock of(final long startMs, final Supplier<RingBuffer> commands) {
        return new DriverClock(
                startMs, () -> commands.get() == null ? 0 : commands.get().consumerHeartbeatTime(), System::nanoTime);
    }

    @Override
    public synchronized long time() {
        final long heartbeatMs = heartbeat.getAsLong();
        final long nowMs = TimeUnit.NANOSECONDS.toMillis(elapsed.nanoTime());
        final long sinceReadMs = nowMs - readAtMs;
        timeMs = Math.max(timeMs + sinceReadMs, heartbeatMs);
        if (heartbeatMs > 0 && heartbeatMs != lastHeartbeatMs && lastHeartbeatMs > 0) {
            // The heartbeat was written since the last reading, which bounds the driver's time.
            timeMs = Math.min(timeMs, heartbeatMs + sinceReadMs);
        }
        readAtMs = nowMs;
        lastHeartbeatMs = heartbeatMs;
        return timeMs;
    }
}
