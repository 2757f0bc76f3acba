package io.fencegate.benchmarks.latency.loop;

import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.WrongResponseException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/** What both loops share: the clock, the histogram, the timeout and the stop check. Recording does not allocate. */
final class Recording {
    static final long SILENCE_MAX_NS = WriteStream.TIMEOUT_NS;

    private static final long LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Histogram histogram = Run.histogram();
    private final NanoClock clock;
    private final IdleStrategy idle;
    private final BooleanSupplier stopped;
    private long nowNs;
    private long lookedNs;
    private long heardNs;
    private boolean isStopped;

    Recording(final NanoClock clock, final IdleStrategy idle, final BooleanSupplier stopped) {
        this.clock = clock;
        this.idle = idle;
        this.stopped = stopped;
    }

    void begin() {
        histogram.reset();
        isStopped = false;
        now();
        lookedNs = nowNs;
        heardNs = nowNs;
    }

    long now() {
        nowNs = clock.nanoTime();
        return nowNs;
    }

    /** Records the response to a message that was sent, or due, at this time. */
    void acknowledged(final long sinceNs) {
        heardNs = now();
        histogram.recordValue(heardNs - sinceNs);
    }

    /** Call it at the end of each duty cycle. */
    void idle(final int workCount, final long sent, final long unanswered) {
        if (workCount > 0) {
            idle.reset();
        } else {
            if (unanswered == 0) {
                heardNs = now();
            } else if (now() - heardNs > SILENCE_MAX_NS) {
                throw new WrongResponseException("no response: sent=" + sent + " unanswered=" + unanswered
                        + " silentMs=" + TimeUnit.NANOSECONDS.toMillis(nowNs - heardNs));
            }
            idle.idle();
        }
        if (nowNs - lookedNs > LOOK_INTERVAL_NS) {
            lookedNs = nowNs;
            isStopped |= stopped.getAsBoolean();
        }
    }

    boolean isStopped() {
        return isStopped;
    }

    Histogram histogram() {
        return histogram.copy();
    }
}
