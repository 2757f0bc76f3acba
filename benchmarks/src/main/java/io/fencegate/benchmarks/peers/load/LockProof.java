package io.fencegate.benchmarks.peers.load;

import io.fencegate.benchmarks.driver.WrongResponseException;
import java.util.OptionalLong;

/** Shows that a peer's lock excludes a second client, and that its tokens rise from client to client. */
final class LockProof {
    private LockProof() {}

    /** Shows it with two new clients, on a name that nobody else uses. */
    static void show(final Peer peer, final String name) throws Exception {
        try (PeerClient one = peer.connect();
                PeerClient other = peer.connect();
                PeerLock first = one.lock(name);
                PeerLock second = other.lock(name)) {
            show(first, second);
        }
    }

    /** Throws a {@link WrongResponseException} unless each client is refused while the other holds the lock. */
    static void show(final PeerLock first, final PeerLock second) throws Exception {
        final long firstToken = first.acquire();
        mustBeRefused(second);
        first.release();

        final long secondToken = second.tryAcquire()
                .orElseThrow(() -> new WrongResponseException("a lock that nobody holds was refused"));
        checkRises(secondToken, firstToken);
        mustBeRefused(first);
        second.release();

        checkRises(first.acquire(), secondToken);
        first.release();
    }

    static void checkRises(final long grant, final long before) {
        if (grant <= before) {
            throw new WrongResponseException("a later grant is not higher: grant=" + grant + " before=" + before);
        }
    }

    private static void mustBeRefused(final PeerLock other) throws Exception {
        final OptionalLong grant = other.tryAcquire();
        if (grant.isPresent()) {
            throw new WrongResponseException(
                    "a lock that is held was granted to another client: grant=" + grant.getAsLong());
        }
    }
}
