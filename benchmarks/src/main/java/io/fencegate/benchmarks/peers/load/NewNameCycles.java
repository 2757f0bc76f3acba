package io.fencegate.benchmarks.peers.load;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.BlockingCalls;
import io.fencegate.benchmarks.driver.LoadDriver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Locks, writes and unlocks a new resource at a fixed rate. Every cycle counts, and nothing is read until the end, so
 * that the load itself warms up no code. One thread.
 */
final class NewNameCycles implements AutoCloseable {
    private final List<Cycle> done = new ArrayList<>();
    private final PeerClient client;
    private final int length;
    private final Cycle.Steps steps;
    private final String prefix;

    NewNameCycles(final PeerClient client, final int length, final Cycle.Steps steps, final String prefix) {
        this.client = client;
        this.length = length;
        this.steps = steps;
        this.prefix = prefix;
    }

    /** Measures one block, with {@code rate} cycles per second. */
    Block run(final long durationNs, final int rate) throws Exception {
        final LoadDriver driver = BlockingCalls.timedDriver(this::cycle, rate);
        driver.run(Math.max(1, durationNs * rate / TimeUnit.SECONDS.toNanos(1)), Long.MAX_VALUE);
        return driver.result();
    }

    private long cycle() throws Exception {
        done.add(new Cycle(client, prefix + "-" + done.size(), new Payload(done.size(), length), steps));
        final long startNs = System.nanoTime();
        done.getLast().exchange();
        return System.nanoTime() - startNs;
    }

    /** Checks that each resource has its one record. */
    void checkStored() throws Exception {
        for (final Cycle cycle : done) {
            cycle.checkStored();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
