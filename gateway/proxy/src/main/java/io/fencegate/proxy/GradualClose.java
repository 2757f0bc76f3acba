package io.fencegate.proxy;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Closes the connections of a stopping proxy one by one. If thousands moved to the other proxies at once, the last
 * would finish their TLS handshakes after their leases have ended. Not thread-safe.
 */
final class GradualClose {
    /** So many connections are left to the proxy's close. More would slow the election that may follow it. */
    static final int AT_ONCE = 10;

    static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(25);

    /** With the 20 s in which a server closes, this is within the 180 s that the units and the chart allow. */
    static final long DURATION_MAX_NS = TimeUnit.SECONDS.toNanos(150);

    private final Queue<Runnable> closers;
    private final long intervalNs;
    private long dueNs;

    /** Each of {@code closers} closes one connection. */
    GradualClose(final Collection<Runnable> closers, final long nowNs) {
        this.closers = new ArrayDeque<>(closers);
        intervalNs = Math.min(INTERVAL_NS, DURATION_MAX_NS / Math.max(1, closers.size()));
        dueNs = nowNs;
    }

    /** Closes the connections that are due, and returns whether the rest may be closed at once. */
    boolean poll(final long nowNs) {
        while (closers.size() > AT_ONCE && nowNs - dueNs >= 0) {
            closers.remove().run();
            dueNs += intervalNs;
        }
        return closers.size() <= AT_ONCE;
    }
}
