package io.fencegate.cluster;

import io.aeron.cluster.service.ClusterClock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.agrona.concurrent.EpochClock;

/**
 * The clock that timestamps the log. It reads the wall clock once, when it is created, and then adds elapsed time. A
 * step of the wall clock therefore neither freezes the cluster's timers nor fires them all. It never goes backwards.
 *
 * <p>Thread-safe.
 */
final class MonotonicClock implements ClusterClock, EpochClock {
    private final LongSupplier elapsedNs;
    private final long epochOffsetNs;
    private final AtomicLong lastNs = new AtomicLong(Long.MIN_VALUE);

    MonotonicClock() {
        this(System.currentTimeMillis(), System::nanoTime);
    }

    /** Creates a clock that starts at the given epoch time and advances with the given nanosecond source. */
    MonotonicClock(final long startMs, final LongSupplier elapsedNs) {
        this.elapsedNs = elapsedNs;
        epochOffsetNs = TimeUnit.MILLISECONDS.toNanos(startMs) - elapsedNs.getAsLong();
    }

    @Override
    public TimeUnit timeUnit() {
        return TimeUnit.MILLISECONDS;
    }

    @Override
    public long time() {
        return TimeUnit.NANOSECONDS.toMillis(timeNanos());
    }

    @Override
    public long timeMillis() {
        return time();
    }

    @Override
    public long timeMicros() {
        return TimeUnit.NANOSECONDS.toMicros(timeNanos());
    }

    @Override
    public long timeNanos() {
        final long nowNs = epochOffsetNs + elapsedNs.getAsLong();
        long lastNow = lastNs.get();
        while (nowNs > lastNow) {
            if (lastNs.compareAndSet(lastNow, nowNs)) {
                return nowNs;
            }
            lastNow = lastNs.get();
        }
        return lastNow;
    }
}
