package io.fencegate.benchmarks.peers.load;

import io.fencegate.benchmarks.driver.Exchange;
import io.fencegate.benchmarks.driver.WrongResponseException;

/** Locks, writes and unlocks one resource, and checks each response. One thread. */
final class Cycle implements Exchange, AutoCloseable {
    private final PeerClient client;
    private final String resource;
    private final Payload payload;
    private final Steps steps;
    private final PeerLock lock;
    private long tokenHighest = Long.MIN_VALUE;

    /** What a cycle does. */
    enum Steps {
        /** Lock, write, unlock. */
        WRITE,
        /** Lock, read, write, unlock. */
        UPDATE,
        /** Lock, write, and an unlock that is not awaited. */
        NO_WAIT
    }

    Cycle(final PeerClient client, final String resource, final Payload payload, final Steps steps) throws Exception {
        this.client = client;
        this.resource = resource;
        this.payload = payload;
        this.steps = steps;
        lock = client.lock(resource);
    }

    void checkStored() throws Exception {
        payload.checkStored(client, resource);
    }

    @Override
    public void exchange() throws Exception {
        final long token = lock.acquire();
        if (steps == Steps.UPDATE) {
            payload.check(lock.read());
        }
        final boolean isAccepted = lock.write(payload.next());
        if (steps == Steps.NO_WAIT) {
            lock.startRelease();
        } else {
            lock.release();
        }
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

    @Override
    public void close() {
        lock.close();
        client.close();
    }
}
