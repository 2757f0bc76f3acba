package io.fencegate.benchmarks.peers.load;

import java.util.ArrayList;
import java.util.List;

/** Threads that each lock, write and unlock a resource of their own, over and over. One thread calls it. */
final class LockCycles implements AutoCloseable {
    private final List<Cycle> cycles = new ArrayList<>();
    private final ClosedLoop loop;

    LockCycles(final Peer peer, final int threads, final int length, final String prefix) throws Exception {
        for (int i = 0; i < threads; i++) {
            cycles.add(new Cycle(peer.connectShared(), prefix + "-" + i, new Payload(i, length)));
        }
        loop = new ClosedLoop(cycles);
    }

    /** Measures one block, and then checks that every write is stored. */
    Block run(final long durationNs) throws Exception {
        final Block block = loop.run(durationNs);
        for (final Cycle cycle : cycles) {
            cycle.checkStored();
        }
        return block;
    }

    /** Runs cycles on one resource, without reads, and returns their number. The next block checks their records. */
    long count(final long durationNs) throws Exception {
        final long endNs = System.nanoTime() + durationNs;
        long count = 0;
        do {
            cycles.get(0).exchange();
            count++;
        } while (System.nanoTime() - endNs < 0);
        return count;
    }

    @Override
    public void close() {
        loop.close();
        for (final Cycle cycle : cycles) {
            cycle.lock.close();
            cycle.client.close();
        }
    }

    /** The cycles on one resource. */
    static final class Cycle implements ClosedLoop.Exchange {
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
            LockLoad.checkRises(token, tokenHighest);
            tokenHighest = token;
            checkAccepted(isAccepted);
        }

        void exchangeInOneCall() throws Exception {
            checkAccepted(lock.writeOnce(payload.next()));
        }

        private void checkAccepted(final boolean isAccepted) {
            if (!isAccepted) {
                throw new WrongReplyException("the write of the lock's holder was refused: resource=" + resource);
            }
        }
    }
}
