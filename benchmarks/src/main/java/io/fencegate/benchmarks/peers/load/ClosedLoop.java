package io.fencegate.benchmarks.peers.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * A closed loop of blocking writers, each with its own thread for all blocks. They start together, and each ends with
 * the exchange in which the time runs out, which counts. A tenth of the time is first spent on exchanges that are
 * checked but not counted, to wake the threads. An exception from an exchange invalidates the block.
 */
public final class ClosedLoop implements AutoCloseable {
    private static final int UNCOUNTED_PART = 10;
    private static final long LATE_MAX_NS = TimeUnit.SECONDS.toNanos(60);

    private final List<? extends Exchange> writers;
    private final ExecutorService threads;

    /** One request and its checked response. One thread. */
    @FunctionalInterface
    public interface Exchange {
        /** Sends a request and waits for the response. Throws if that is wrong. */
        void exchange() throws Exception;
    }

    /** Creates a loop of at least one writer. */
    public ClosedLoop(final List<? extends Exchange> writers) {
        this.writers = List.copyOf(writers);
        threads = Executors.newFixedThreadPool(writers.size(), work -> {
            final Thread thread = new Thread(work, "writer");
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Measures one block of back-to-back exchanges, at least one for each writer. */
    public Block run(final long durationNs) throws Exception {
        return run(durationNs, 0);
    }

    /**
     * Measures one block in which each writer sleeps between its exchanges. An exchange is timed from when it is sent.
     *
     * @param rate exchanges per second of each writer; 0 for back to back
     */
    public Block run(final long durationNs, final int rate) throws Exception {
        final long intervalNs = rate == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / rate;
        final CyclicBarrier start = new CyclicBarrier(writers.size());
        final List<Future<Stretch>> running = new ArrayList<>();
        for (final Exchange writer : writers) {
            final Callable<Stretch> work = () -> loop(writer, start, durationNs, intervalNs);
            running.add(threads.submit(work));
        }
        final Histogram all = Block.emptyHistogram();
        final long deadlineNs = System.nanoTime() + durationNs + LATE_MAX_NS;
        long startNs = Long.MAX_VALUE;
        long endNs = Long.MIN_VALUE;
        for (final Future<Stretch> future : running) {
            final Stretch stretch = await(future, deadlineNs);
            all.add(stretch.histogram);
            startNs = Math.min(startNs, stretch.startNs);
            endNs = Math.max(endNs, stretch.endNs);
        }
        return new Block(endNs - startNs, all);
    }

    private static Stretch await(final Future<Stretch> future, final long deadlineNs) throws Exception {
        try {
            return future.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (final TimeoutException late) {
            throw new IllegalStateException(
                    "a writer got no answer: seconds=" + TimeUnit.NANOSECONDS.toSeconds(LATE_MAX_NS));
        } catch (final ExecutionException ex) {
            throw ex.getCause() instanceof Exception cause ? cause : ex;
        }
    }

    private static Stretch loop(
            final Exchange writer, final CyclicBarrier start, final long durationNs, final long intervalNs)
            throws Exception {
        start.await(LATE_MAX_NS, TimeUnit.NANOSECONDS);
        final long awakeNs = System.nanoTime() + durationNs / UNCOUNTED_PART;
        do {
            writer.exchange();
            LockSupport.parkNanos(intervalNs);
        } while (System.nanoTime() - awakeNs < 0);
        final Histogram histogram = Block.emptyHistogram();
        start.await(LATE_MAX_NS, TimeUnit.NANOSECONDS);
        final long startNs = System.nanoTime();
        final long untilNs = startNs + durationNs;
        long nowNs = startNs;
        long sentNs = startNs;
        do {
            LockSupport.parkNanos(sentNs + intervalNs - nowNs);
            sentNs = System.nanoTime();
            writer.exchange();
            nowNs = System.nanoTime();
            histogram.recordValue(nowNs - sentNs);
        } while (nowNs - untilNs < 0);
        return new Stretch(startNs, nowNs, histogram);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private record Stretch(long startNs, long endNs, Histogram histogram) {}
}
