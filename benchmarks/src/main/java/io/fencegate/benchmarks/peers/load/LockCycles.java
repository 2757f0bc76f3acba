package io.fencegate.benchmarks.peers.load;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.BlockingCalls;
import io.fencegate.benchmarks.driver.ClientThreads;
import io.fencegate.benchmarks.driver.Exchange;
import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.driver.WrongResponseException;
import java.util.ArrayList;
import java.util.List;

/** Threads that each lock, write and unlock a resource of their own, over and over. One thread calls it. */
final class LockCycles implements AutoCloseable {
    private final List<Cycle> cycles = new ArrayList<>();
    private final ClientThreads clients;

    LockCycles(final Peer peer, final int threads, final int length, final String prefix) throws Exception {
        for (int i = 0; i < threads; i++) {
            cycles.add(new Cycle(peer.connectShared(), prefix + "-" + i, new Payload(i, length)));
        }
        clients = new ClientThreads(cycles);
    }

    /** Measures one block, and then checks that every write is stored. */
    Block run(final long durationNs) throws Exception {
        final Block block = clients.block(durationNs, 0);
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
        for (final Cycle cycle : cycles) {
            cycle.lock.close();
            cycle.client.close();
        }
    }

    /** The cycles on one resource. */
    static final class Cycle implements Exchange {
        private final PeerClient client;
        private final String resource;
        private final Payload payload;
        private final PeerLock lock;
        private long tokenHighest = Long.MIN_VALUE;

        Cycle(final PeerClient client, final String resource, final Payload payload) throws Exception {
            this.client = client;
            this.resource = resource;
            this.payload = payload;
            lock = client.lock(resource);
        }

        void checkStored() throws Exception {
            payload.checkStored(client, resource);
        }

        @Override
        public void exchange() throws Exception {
            final long token = lock.acquire();
            final boolean isAccepted = lock.write(payload.next());
            lock.release();
            LockProof.checkRises(token, tokenHighest);
            tokenHighest = token;
            checkAccepted(isAccepted);
        }

        void exchangeInOneCall() throws Exception {
            checkAccepted(lock.writeOnce(payload.next()));
        }

        private void checkAccepted(final boolean isAccepted) {
            if (!isAccepted) {
                throw new WrongResponseException("the write of the lock's holder was refused: resource=" + resource);
            }
        }
    }
}
