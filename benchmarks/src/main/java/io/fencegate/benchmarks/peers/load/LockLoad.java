package io.fencegate.benchmarks.peers.load;

import java.util.List;
import java.util.OptionalLong;

/**
 * A client that repeatedly acquires and releases a lock, and a second one that must not get it meanwhile. Each token
 * must be higher than all earlier ones of both. One thread at a time.
 */
final class LockLoad implements AutoCloseable {
    private final PeerLock first;
    private final PeerLock second;
    private final ClosedLoop loop;
    private long highest = Long.MIN_VALUE;

    /** Takes the same lock of two clients, and measures the first. The caller closes both. */
    public LockLoad(final PeerLock first, final PeerLock second) {
        this.first = first;
        this.second = second;
        loop = new ClosedLoop(List.of(this::turn));
    }

    /** Checks that each client is refused while the other holds the lock, or throws a {@link WrongReplyException}. */
    public void contend() throws Exception {
        rise(first.acquire());
        mustBeRefused(second);
        first.release();
        final OptionalLong free = second.tryAcquire();
        if (free.isEmpty()) {
            throw new WrongReplyException("a lock that nobody holds was refused");
        }
        rise(free.getAsLong());
        mustBeRefused(first);
        second.release();
        turn();
    }

    /** Measures one block, in which an exchange is an acquire and a release. */
    public Block run(final long durationNs) throws Exception {
        return loop.run(durationNs);
    }

    private void turn() throws Exception {
        final long grant = first.acquire();
        first.release();
        rise(grant);
    }

    private static void mustBeRefused(final PeerLock other) throws Exception {
        final OptionalLong grant = other.tryAcquire();
        if (grant.isPresent()) {
            throw new WrongReplyException(
                    "a lock that is held was granted to another client: grant=" + grant.getAsLong());
        }
    }

    private void rise(final long grant) {
        checkRises(grant, highest);
        highest = grant;
    }

    static void checkRises(final long grant, final long before) {
        if (grant <= before) {
            throw new WrongReplyException("a later grant is not higher: grant=" + grant + " before=" + before);
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
