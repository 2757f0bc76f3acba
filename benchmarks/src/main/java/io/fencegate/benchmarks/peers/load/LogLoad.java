package io.fencegate.benchmarks.peers.load;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;

/** Writes, reads and follows one log, which starts empty, with the same code for Fencegate and a peer. One thread. */
public final class LogLoad implements AutoCloseable {
    private static final int UNCOUNTED_PART = 10;
    private static final long TIMEOUT_S = 60;

    private final PeerLog log;
    private final Semaphore delivered = new Semaphore(0);
    private long count;

    /** Published by {@link #delivered}. */
    private long deliveredNs;

    /** Takes ownership of the log. */
    public LogLoad(final PeerLog log) {
        this.log = log;
    }

    /** Appends one record. */
    public void append() {
        log.append(RecordCheck.payload(count++));
    }

    /** Appends records, pipelined. */
    public void fill(final long records) {
        log.appendAll(LongStream.range(count, count + records)
                .mapToObj(RecordCheck::payload)
                .iterator());
        count += records;
    }

    /** Reads the whole log, which must have this many records, and returns the time in nanoseconds. */
    public long read(final long records) {
        final RecordCheck check = new RecordCheck(0, () -> {});
        final long startNs = System.nanoTime();
        log.read(check);
        final long elapsedNs = System.nanoTime() - startNs;
        if (check.next() != records) {
            throw new WrongReplyException("not the whole log: records=" + records + " read=" + check.next());
        }
        return elapsedNs;
    }

    /**
     * Measures the time from the start of a blocking write to its delivery on a follower's thread. One record is under
     * way at a time. A tenth of the duration is spent first on writes that are not counted.
     *
     * @param rate writes per second; 0 for back to back
     */
    public Block follow(final long durationNs, final int rate)
            throws InterruptedException, ExecutionException, TimeoutException {
        final long intervalNs = rate == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / rate;
        final RecordCheck check = new RecordCheck(count, () -> {
            deliveredNs = System.nanoTime();
            delivered.release();
        });
        final CompletableFuture<Void> follower = CompletableFuture.runAsync(() -> log.follow(check), LogLoad::start);
        follower.whenComplete((none, failure) -> {
            if (failure != null) {
                delivered.release();
            }
        });
        write(follower, durationNs / UNCOUNTED_PART, intervalNs);
        final Block block = write(follower, durationNs, intervalNs);
        check.endAt(count + 1);
        write(follower, 0, 0);
        follower.get(TIMEOUT_S, TimeUnit.SECONDS);
        return block;
    }

    private static void start(final Runnable follow) {
        final Thread thread = new Thread(follow, "follower");
        thread.setDaemon(true);
        thread.start();
    }

    private Block write(final CompletableFuture<Void> follower, final long durationNs, final long intervalNs)
            throws InterruptedException, ExecutionException, TimeoutException {
        final Histogram histogram = Block.emptyHistogram();
        final long startNs = System.nanoTime();
        long sentNs = startNs;
        do {
            final byte[] payload = RecordCheck.payload(count++);
            LockSupport.parkNanos(sentNs + intervalNs - System.nanoTime());
            sentNs = System.nanoTime();
            log.append(payload);
            if (!delivered.tryAcquire(TIMEOUT_S, TimeUnit.SECONDS)) {
                throw new TimeoutException("the follower got no record: offset=" + (count - 1));
            }
            if (follower.isCompletedExceptionally()) {
                follower.get();
            }
            histogram.recordValue(deliveredNs - sentNs);
        } while (System.nanoTime() - startNs < durationNs);
        return new Block(System.nanoTime() - startNs, histogram);
    }

    @Override
    public void close() {
        log.close();
    }
}
