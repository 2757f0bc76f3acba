package io.fencegate.benchmarks.latency.loop;

import io.fencegate.benchmarks.local.SystemUnderTest;
import io.fencegate.benchmarks.run.WrongResponseException;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A closed loop: each writer sends a message when its last one has a response. Latency counts from the first attempt to
 * send. A system that stalls gets fewer messages, so only {@link OpenLoop} shows the full effect of a stall.
 *
 * <p>One thread drives all writers, so its work for one delays the others. {@link #run} does not allocate.
 */
public final class ClosedLoop {
    /** The first messages of a block, which wake the other threads. They are checked but not counted. */
    public static final int AWAKENING = 100;

    private final SystemUnderTest.Responses onResponse = this::onResponse;
    private final Recording recording;
    private long[] sentNs = {};
    private boolean[] isWaiting = {};
    private boolean[] isStamped = {};
    private long sent;
    private long acknowledged;
    private long startNs;
    private long endNs;

    /** Creates a loop on the system clock. It idles while no response arrives, and ends early when stopped. */
    public ClosedLoop(final IdleStrategy idle, final BooleanSupplier stopped) {
        this(SystemNanoClock.INSTANCE, idle, stopped);
    }

    /** Creates a loop on a monotonic clock. */
    public ClosedLoop(final NanoClock clock, final IdleStrategy idle, final BooleanSupplier stopped) {
        recording = new Recording(clock, idle, stopped);
    }

    /** Resumes a paused system, measures one block with the limits of {@link #run}, and pauses it again. */
    public LoopResult block(final SystemUnderTest subject, final long messagesMax, final long durationNs) {
        subject.resume();
        run(subject, Math.min(messagesMax, AWAKENING), durationNs);
        run(subject, messagesMax, durationNs);
        subject.pause();
        return result();
    }

    /**
     * Sends until all writers together have sent so many messages or the time is up, and awaits the responses.
     *
     * @throws WrongResponseException if a response is wrong, or none arrives for a minute
     */
    public void run(final SystemUnderTest subject, final long messagesMax, final long durationNs) {
        begin(subject.writers());
        boolean isOver = false;
        while (!isOver || acknowledged < sent) {
            int workCount = 0;
            for (int writer = 0; writer < isWaiting.length && !isOver; writer++) {
                workCount += isWaiting[writer] ? 0 : send(subject, writer);
                isOver = sent == messagesMax;
            }
            workCount += subject.poll(onResponse);
            recording.idle(workCount, sent, sent - acknowledged);
            isOver |= recording.isStopped() || endNs - startNs >= durationNs;
        }
    }

    private void begin(final int writers) {
        if (sentNs.length != writers) {
            sentNs = new long[writers];
            isWaiting = new boolean[writers];
            isStamped = new boolean[writers];
        }
        Arrays.fill(isWaiting, false);
        Arrays.fill(isStamped, false);
        sent = 0;
        acknowledged = 0;
        recording.begin();
        startNs = recording.now();
        endNs = startNs;
    }

    private int send(final SystemUnderTest subject, final int writer) {
        if (!isStamped[writer]) {
            isStamped[writer] = true;
            sentNs[writer] = recording.now();
            endNs = sentNs[writer];
        }
        if (!subject.offer(writer)) {
            return 0;
        }
        isWaiting[writer] = true;
        sent++;
        return 1;
    }

    private void onResponse(final int writer) {
        if (!isWaiting[writer]) {
            throw new WrongResponseException("response without a request: writer=" + writer);
        }
        recording.acknowledged(sentNs[writer]);
        isWaiting[writer] = false;
        isStamped[writer] = false;
        acknowledged++;
    }

    /** Returns a copy of the last run's result. */
    public LoopResult result() {
        return new LoopResult(recording.histogram(), sent, endNs - startNs, 0, !recording.isStopped());
    }
}
