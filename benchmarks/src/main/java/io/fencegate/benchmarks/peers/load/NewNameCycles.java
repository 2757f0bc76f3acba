package io.fencegate.benchmarks.peers.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * Locks, writes and unlocks a new resource at a fixed rate. Every cycle counts, and nothing is read until the end, so
 * that the load itself warms up no code. One thread.
 */
final class NewNameCycles implements AutoCloseable {
    private final List<LockCycles.Cycle> done = new ArrayList<>();
    private final PeerClient client;
    private final int length;
    private final String prefix;

    NewNameCycles(final PeerClient client, final int length, final String prefix) {
        this.client = client;
        this.length = length;
        this.prefix = prefix;
    }

    /** Measures one block, with {@code rate} cycles per second. A cycle is timed from when it starts. */
    Block run(final long durationNs, final int rate) throws Exception {
        final long intervalNs = TimeUnit.SECONDS.toNanos(1) / rate;
        final Histogram histogram = Block.emptyHistogram();
        final long startNs = System.nanoTime();
        for (long i = 0; i < Math.max(1, durationNs / intervalNs); i++) {
            final LockCycles.Cycle cycle =
                    new LockCycles.Cycle(client, prefix + "-" + done.size(), new Payload(done.size(), length));
            final long sentNs = System.nanoTime();
            cycle.exchange();
            histogram.recordValue(System.nanoTime() - sentNs);
            done.add(cycle);
            while (System.nanoTime() - sentNs < intervalNs) {
                LockSupport.parkNanos(sentNs + intervalNs - System.nanoTime());
            }
        }
        return new Block(System.nanoTime() - startNs, histogram);
    }

    /** Checks that each resource has its one record. */
    void checkStored() throws Exception {
        for (final LockCycles.Cycle cycle : done) {
            cycle.checkStored();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
