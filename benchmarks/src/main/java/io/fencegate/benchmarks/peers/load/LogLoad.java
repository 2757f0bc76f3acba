package io.fencegate.benchmarks.peers.load;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.BlockingCalls;
import io.fencegate.benchmarks.driver.WrongResponseException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;

/** Writes, reads and follows one log, which starts empty, with the same code for Fencegate and a peer. One thread. */
public final class LogLoad implements AutoCloseable {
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
            throw new WrongResponseException("not the whole log: records=" + records + " read=" + check.next());
        }
        return elapsedNs;
    }

    /**
     * Measures the time from the start of a blocking write to its delivery on a follower's thread. One record is under
     * way at a time.
     *
     * @param rate writes per second; 0 for back to back
     */
    public Block follow(final long durationNs, final int rate) throws Exception {
        final RecordCheck check = new RecordCheck(count, () -> {
            deliveredNs = System.nanoTime();
            delivered.release();
        });
        final CompletableFuture<Void> follower = CompletableFuture.runAsync(
                () -> log.follow(check), Thread.ofPlatform().name("follower").daemon()::start);
        follower.whenComplete((none, failure) -> {
            if (failure != null) {
                delivered.release();
            }
        });
        final Block block =
                BlockingCalls.timedDriver(() -> write(follower), rate).block(durationNs);
        check.endAt(count + 1);
        write(follower);
        follower.get(TIMEOUT_S, TimeUnit.SECONDS);
        return block;
    }

    /** Appends a record, and returns the nanoseconds until the follower had it. */
    private long write(final CompletableFuture<Void> follower) throws Exception {
        final byte[] payload = RecordCheck.payload(count++);
        final long sentNs = System.nanoTime();
        log.append(payload);
        if (!delivered.tryAcquire(TIMEOUT_S, TimeUnit.SECONDS)) {
            throw new TimeoutException("the follower got no record: offset=" + (count - 1));
        }
        if (follower.isCompletedExceptionally()) {
            follower.get();
        }
        return deliveredNs - sentNs;
    }

    @Override
    public void close() {
        log.close();
    }
}
