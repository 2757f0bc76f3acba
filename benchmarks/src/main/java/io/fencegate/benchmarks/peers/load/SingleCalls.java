package io.fencegate.benchmarks.peers.load;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.BlockingCalls;
import java.util.ArrayList;
import java.util.List;

/** Locks, writes and unlocks many resources in turn, back to back, with one call each. One thread calls it. */
final class SingleCalls implements AutoCloseable {
    private final List<Cycle> resources = new ArrayList<>();

    private final PeerClient client;
    private long calls;

    SingleCalls(final PeerClient client, final int names, final int length, final String prefix) throws Exception {
        this.client = client;
        for (int i = 0; i < names; i++) {
            resources.add(new Cycle(client, prefix + "-" + i, new Payload(i, length), Cycle.Steps.WRITE));
        }
    }

    /** Measures one block. */
    Block run(final long durationNs) throws Exception {
        return BlockingCalls.driver(this::callNext, 0).block(durationNs);
    }

    /** Checks that each resource has one record for each of its calls. */
    void checkStored() throws Exception {
        for (int i = 0; i < Math.min(calls, resources.size()); i++) {
            resources.get(i).checkStored();
        }
    }

    private void callNext() throws Exception {
        resources.get((int) (calls++ % resources.size())).exchangeInOneCall();
    }

    @Override
    public void close() {

        client.close();
    }
}
