package io.fencegate.benchmarks.driver;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * Loads a system at a {@link Pace}, and records the latencies. One thread drives all of the system's writers, so its work
 * for one delays the others. {@link #run} does not allocate.
 */
public final class LoadDriver {
    /** Shared disks stall for seconds. Such a stall is to count as latency, and not to end the run. */
    private static final long SILENCE_MAX_NS = TimeUnit.MINUTES.toNanos(1);

    private static final long STOP_CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int UNCOUNTED_PART = 10;

    /** The most messages that are sent between two polls. */
    private static final int OPEN_BURST_MAX = 16;

    private static final int SATURATING_BURST_MAX = 64;

    private final Histogram histogram = Block.emptyHistogram();
    private final SystemUnderTest.Responses onResponse = this::onResponse;
    private final SystemUnderTest system;
    private final Pace pace;
    private final LongSupplier clock;
    private final IntConsumer idle;
    private final BooleanSupplier stopped;
    private final Lane[] lanes;
    private long limit;
    private long sent;
    private long acknowledged;
    private long nowNs;
    private long startNs;
    private long lastSentNs;
    private long lastResponseNs;
    private long stopCheckNs;
    private long behindMaxNs;

    /** The messages of one writer. Only a closed loop keeps their send times. */
    private static final class Lane {
        private final long[] sentNs;
        private long stamped;
        private long sent;
        private long acknowledged;

        Lane(final int window) {
            sentNs = new long[window];
        }
    }

    /** Creates a driver for a system whose calls block, so that it never has to idle. */
    public LoadDriver(final SystemUnderTest system, final Pace pace) {
        this(system, pace, _ -> {}, () -> false);
    }

    /**
     * Creates a driver for a system that is polled.
     *
     * @param idle takes the work count of each duty cycle
     * @param stopped ends a run early; it is asked every 100 ms
     */
    public LoadDriver(
            final SystemUnderTest system, final Pace pace, final IntConsumer idle, final BooleanSupplier stopped) {
        this(system, pace, idle, stopped, System::nanoTime);
    }

    LoadDriver(
            final SystemUnderTest system,
            final Pace pace,
            final IntConsumer idle,
            final BooleanSupplier stopped,
            final LongSupplier clock) {
        this.system = system;
        this.pace = pace;
        this.idle = idle;
        this.stopped = stopped;
        this.clock = clock;
        final int window = pace instanceof Pace.Closed closed ? closed.window() : 0;
        lanes = Stream.generate(() -> new Lane(window)).limit(system.writers()).toArray(Lane[]::new);
    }

    /** Measures one block of a duration. */
    public Block block(final long durationNs) throws Exception {
        return block(Long.MAX_VALUE, durationNs);
    }

    /** Resumes the system, {@linkplain #runIn runs in}, measures one block, and pauses the system again. */
    public Block block(final long messagesMax, final long durationNs) throws Exception {
        system.resume();
        try {
            runIn(messagesMax, durationNs);
            run(messagesMax, durationNs);
        } finally {
            system.pause();
        }
        return result();
    }

    /** Runs for a tenth of a block, to wake the system's threads. The responses are checked, but not counted. */
    public void runIn(final long messagesMax, final long durationNs) throws Exception {
        run(Math.max(1, messagesMax / UNCOUNTED_PART), durationNs / UNCOUNTED_PART);
    }

    /**
     * Sends at least one message, until all writers together have sent so many, the time is up or the run is stopped.
     * It then awaits the responses.
     *
     * @throws WrongResponseException if a response is wrong, or none arrives for a minute
     */
    public void run(final long messagesMax, final long durationNs) throws Exception {
        // An open loop sends every message that was due, however late.
        final boolean isOpen = pace instanceof Pace.Open;
        begin(Math.min(messagesMax, messagesDue(durationNs)));
        while (acknowledged < limit) {
            final int workCount = send() + system.poll(onResponse);
            if (workCount == 0) {
                checkSilence();
            }
            if (sent > 0 && ((!isOpen && nowNs - startNs >= durationNs) || isStopped())) {
                limit = sent;
            }
            idle.accept(workCount);
        }
        now();
    }

    /** Returns a copy of the last run's result. */
    public Block result() {
        final long elapsedNs =
                pace instanceof Pace.Open open ? lastSentNs - startNs + open.dueAfterNs(1) : nowNs - startNs;
        return new Block(elapsedNs, sent, histogram.copy(), behindMaxNs);
    }

    /** Returns when the last run began. */
    long startNs() {
        return startNs;
    }

    private long messagesDue(final long durationNs) {
        return pace instanceof Pace.Open open ? Math.max(1, (long) (durationNs * open.rate() / 1e9)) : Long.MAX_VALUE;
    }

    private void begin(final long messages) {
        for (final Lane lane : lanes) {
            lane.stamped = 0;
            lane.sent = 0;
            lane.acknowledged = 0;
        }
        histogram.reset();
        limit = messages;
        sent = 0;
        acknowledged = 0;
        behindMaxNs = 0;
        startNs = now();
        lastSentNs = startNs;
        lastResponseNs = startNs;
        stopCheckNs = startNs;
    }

    /** A pattern switch would call a method handle here, which is slow until it is compiled. */
    private int send() throws Exception {
        final long before = sent;
        if (pace instanceof Pace.Closed closed) {
            fillWindows(closed);
        } else if (pace instanceof Pace.Open open) {
            sendDue(open);
        } else {
            saturate();
        }
        return (int) (sent - before);
    }

    private void fillWindows(final Pace.Closed closed) throws Exception {
        for (int writer = 0; writer < lanes.length; writer++) {
            final Lane lane = lanes[writer];
            while (sent < limit && lane.sent - lane.acknowledged < closed.window()) {
                if (lane.stamped == lane.sent) {
                    sleepUntil(lastSentNs + closed.intervalNs());
                    lastSentNs = nowNs;
                    lane.sentNs[(int) (lane.stamped++ % closed.window())] = nowNs;
                }
                if (!offer(writer)) {
                    break;
                }
            }
        }
    }

    private void sendDue(final Pace.Open open) throws Exception {
        for (int i = 0; i < OPEN_BURST_MAX && sent < limit; i++) {
            final long behindNs = now() - startNs - open.dueAfterNs(sent);
            if (behindNs < 0 || !offer((int) (sent % lanes.length))) {
                return;
            }
            behindMaxNs = Math.max(behindMaxNs, behindNs);
            lastSentNs = nowNs;
        }
    }

    private void saturate() throws Exception {
        now();
        for (int i = 0; i < SATURATING_BURST_MAX && sent < limit; i++) {
            if (!offer(0)) {
                return;
            }
        }
    }

    private boolean offer(final int writer) throws Exception {
        if (!system.offer(writer)) {
            return false;
        }
        lanes[writer].sent++;
        sent++;
        return true;
    }

    private void onResponse(final int writer) {
        final Lane lane = lanes[writer];
        if (lane.acknowledged == lane.sent) {
            throw new WrongResponseException("response without a request: writer=" + writer + " sent=" + lane.sent);
        }
        if (pace instanceof Pace.Closed closed) {
            record(lane.sentNs[(int) (lane.acknowledged % closed.window())]);
        } else if (pace instanceof Pace.Open open) {
            record(startNs + open.dueAfterNs(lane.acknowledged * lanes.length + writer));
        }
        lastResponseNs = nowNs;
        lane.acknowledged++;
        acknowledged++;
    }

    private void record(final long sinceNs) {
        histogram.recordValue(system.latencyNs(now() - sinceNs));
    }

    private void checkSilence() {
        final long silentNs = now() - lastResponseNs;
        if (silentNs > SILENCE_MAX_NS) {
            throw new WrongResponseException("no response: sent=" + sent + " acknowledged=" + acknowledged
                    + " silentMs=" + TimeUnit.NANOSECONDS.toMillis(silentNs));
        }
    }

    private boolean isStopped() {
        if (nowNs - stopCheckNs < 0) {
            return false;
        }
        stopCheckNs = nowNs + STOP_CHECK_INTERVAL_NS;
        return stopped.getAsBoolean();
    }

    private void sleepUntil(final long dueNs) {
        while (now() - dueNs < 0) {
            LockSupport.parkNanos(dueNs - nowNs);
        }
    }

    private long now() {
        nowNs = clock.getAsLong();
        return nowNs;
    }
}
