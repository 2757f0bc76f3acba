package io.fencegate.client.relay;

import io.fencegate.client.session.Jitter;
import java.util.concurrent.TimeUnit;

/**
 * Chooses the proxy at which a client's search starts. The first in its order is its preferred one. Clients of a busy
 * proxy return there, or restarts would gather them all on one host. Not thread-safe.
 */
final class ProxyChoice {
    /** A client's load delay reaches this only if its TTLs leave the time to move on from a proxy that is cut off. */
    static final long RETURN_LOAD_DELAY_NS = TimeUnit.SECONDS.toNanos(3);

    /** A client tries to return after one to three times this long. */
    static final long RETURN_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    private final Jitter jitter;
    private int count;
    private int current = -1;
    private long returnNs;

    /** The preferred proxy may then be silent, and a search would spend much of a lease on it. */
    private boolean hasTriedToReturn;

    ProxyChoice(final int count, final Jitter jitter) {
        this.count = count;
        this.jitter = jitter;
    }

    void onConnected(final int index, final long nowNs) {
        current = index;
        hasTriedToReturn = false;
        postponeReturn(nowNs);
    }

    /** Notes a new list of proxies, and the index of the last one in it, or -1. */
    void onReordered(final int newCount, final int index) {
        count = newCount;
        current = index;
    }

    /** Returns the index to try first. A client that is still connected, but reaches no server, tries each in turn. */
    int first(final boolean isConnected, final long loadDelayNs) {
        final int next = (current + 1) % count;
        if (isConnected || loadDelayNs == 0 || current <= 0) {
            return next;
        }
        return hasTriedToReturn ? Math.max(1, next) : 0;
    }

    /** Returns true if an idle client should now try its preferred proxy, and then not again for a while. */
    boolean takeReturn(final long nowNs, final long loadDelayNs) {
        if (current <= 0 || nowNs - returnNs < 0) {
            return false;
        }
        postponeReturn(nowNs);
        hasTriedToReturn = loadDelayNs >= RETURN_LOAD_DELAY_NS;
        return hasTriedToReturn;
    }

    private void postponeReturn(final long nowNs) {
        returnNs = nowNs + RETURN_PAUSE_NS + jitter.draw(2 * RETURN_PAUSE_NS);
    }
}
