package io.fencegate.benchmarks.latency.loop;

import io.fencegate.benchmarks.local.SystemUnderTest;
import io.fencegate.benchmarks.run.WrongResponseException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * An open loop: message {@code i} is due {@code i / rate} seconds after the start, and its latency counts from then. A
 * stall is so charged to every message that was due meanwhile, including those that a full window or this thread
 * delayed.
 *
 * <p>The writers take turns message by message, without waiting for responses. If one cannot take its message, the
 * others wait, and that counts too. One thread drives them all. It sends due messages first, but at most {@link
 * #BURST_MAX} between two polls. {@link #run} does not allocate.
 */
public final class OpenLoop {
    /** The most messages that are sent between two polls. */
    public static final int BURST_MAX = 16;

    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    private final SystemUnderTest.Responses onResponse = this::onResponse;
    private final Recording recording;
    private final double rate;
    private long[] acknowledgedOf = {};
    private long sent;
    private long acknowledged;
    private long startNs;
    private long lastSentNs;
    private long behindMaxNs;

    /** Creates a loop on the system clock. The rate is the messages per second of all writers together. */
    public OpenLoop(final double rate, final IdleStrategy idle, final BooleanSupplier stopped) {
        this(rate, SystemNanoClock.INSTANCE, idle, stopped);
    }

    /** Creates a loop on a monotonic clock. */
    public OpenLoop(final double rate, final NanoClock clock, final IdleStrategy idle, final BooleanSupplier stopped) {
        if (!(rate > 0)) {
            throw new IllegalArgumentException("invalid rate: rate=" + rate);
        }
        this.rate = rate;
        recording = new Recording(clock, idle, stopped);
    }

    /**
     * Sends the messages that are due in this time, at least one, and awaits the responses.
     *
     * @throws WrongResponseException if a response is wrong, or none arrives for a minute
     */
    public void run(final SystemUnderTest subject, final long durationNs) {
        final long messages = Math.max(1, (long) (durationNs * rate / NANOS_PER_SECOND));
        begin(subject.writers());
        boolean isOver = false;
        while (!isOver || acknowledged < sent) {
            int workCount = 0;
            if (!isOver) {
                workCount = sendDue(subject, messages);
            }
            workCount += subject.poll(onResponse);
            recording.idle(workCount, sent, sent - acknowledged);
            isOver = sent == messages || recording.isStopped();
        }
    }

    private void begin(final int writers) {
        if (acknowledgedOf.length != writers) {
            acknowledgedOf = new long[writers];
        }
        Arrays.fill(acknowledgedOf, 0);
        sent = 0;
        acknowledged = 0;
        behindMaxNs = 0;
        recording.begin();
        startNs = recording.now();
        lastSentNs = startNs;
    }

    private int sendDue(final SystemUnderTest subject, final long messages) {
        int count = 0;
        while (count < BURST_MAX && sent < messages) {
            final long dueNs = dueNs(sent);
            final long nowNs = recording.now();
            if (nowNs - dueNs < 0 || !subject.offer((int) (sent % acknowledgedOf.length))) {
                break;
            }
            behindMaxNs = Math.max(behindMaxNs, nowNs - dueNs);
            lastSentNs = nowNs;
            sent++;
            count++;
        }
        return count;
    }

    private long dueNs(final long message) {
        return startNs + (long) (message * (NANOS_PER_SECOND / rate));
    }

    private void onResponse(final int writer) {
        // A writer's own responses come in order: this one is the response to its oldest message without one.
        final long message = acknowledgedOf[writer] * acknowledgedOf.length + writer;
        if (message >= sent) {
            throw new WrongResponseException(
                    "response without a request: writer=" + writer + " message=" + message + " sent=" + sent);
        }
        acknowledgedOf[writer]++;
        acknowledged++;
        recording.acknowledged(dueNs(message));
    }

    /** Returns a copy of the last run's result. */
    public LoopResult result() {
        final long sendingNs = sent == 0 ? 0 : lastSentNs - startNs + (long) (NANOS_PER_SECOND / rate);
        return new LoopResult(recording.histogram(), sent, sendingNs, behindMaxNs, !recording.isStopped());
    }
}
