package io.fencegate.benchmarks.peers.load;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.BlockingCalls;
import io.fencegate.benchmarks.driver.ClientThreads;
import io.fencegate.benchmarks.driver.LoadDriver;
import java.util.ArrayList;
import java.util.List;

/** Threads that each lock, write and unlock a resource of their own, over and over. One thread calls it. */
final class LockCycles implements AutoCloseable {
    private final List<Cycle> cycles = new ArrayList<>();
    private final ClientThreads clients;

    LockCycles(final Peer peer, final int threads, final int length, final Cycle.Steps steps, final String prefix)
            throws Exception {
        for (int i = 0; i < threads; i++) {
            cycles.add(new Cycle(peer.connectShared(), prefix + "-" + i, new Payload(i, length), steps));
        }
        clients = new ClientThreads(cycles);
    }

    /** Measures one block, with at most {@code rate} cycles a second of each thread unless that is 0, and then checks that every write is stored. */
    Block run(final long durationNs, final int rate) throws Exception {
        final Block block = clients.block(durationNs, rate);
        for (final Cycle cycle : cycles) {
            cycle.checkStored();
        }
        return block;
    }

    /** Runs cycles on one resource, without reads, and returns their number. The next block checks their records. */
    long count(final long durationNs) throws Exception {
        final LoadDriver driver = BlockingCalls.driver(cycles.getFirst(), 0);
        driver.run(Long.MAX_VALUE, durationNs);
        return driver.result().exchanges();
    }

    @Override
    public void close() {
        clients.close();
        cycles.forEach(Cycle::close);
    }
}
