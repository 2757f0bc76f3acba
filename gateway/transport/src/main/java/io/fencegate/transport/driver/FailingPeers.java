package io.fencegate.transport.driver;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the peers to which a socket cannot send. Each failed send costs an exception, so a peer that keeps failing is
 * tried only now and then.
 *
 * <p>Not thread-safe; allocates only at a failure.
 */
final class FailingPeers {
    /** Occasional failures do not cause a pause, which would multiply the loss. */
    static final int FAILURES_BEFORE_PAUSE = 8;

    static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A client that has left is never tried again. */
    static final long MEMORY_NS = TimeUnit.SECONDS.toNanos(10);

    private final Map<InetSocketAddress, Failures> peers = new HashMap<>();

    private record Failures(long count, long lastNs) {}

    boolean isEmpty() {
        return peers.isEmpty();
    }

    boolean isPaused(final InetSocketAddress peer, final long nowNs) {
        final Failures failures = peers.get(peer);
        return failures != null && failures.count >= FAILURES_BEFORE_PAUSE && nowNs - failures.lastNs < PAUSE_NS;
    }

    /** Returns whether this is the first failure since the last success. */
    boolean onFailure(final InetSocketAddress peer, final long nowNs) {
        final Failures earlier = peers.get(peer);
        if (earlier == null) {
            peers.values().removeIf(failures -> nowNs - failures.lastNs > MEMORY_NS);
        }
        peers.put(peer, new Failures(earlier == null ? 1 : earlier.count + 1, nowNs));
        return earlier == null;
    }

    void onSuccess(final InetSocketAddress peer) {
        peers.remove(peer);
    }
}
