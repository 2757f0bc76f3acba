package io.fencegate.app.lock;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * When a program is stopped if its lease is not renewed, so that it has ended before another client can get the lease.
 *
 * <pre>
 *   renewal due                     SIGTERM     SIGKILL    the lease may end
 *   |------ the renewal is retried --|--- lead ---|-- margin --|
 * </pre>
 *
 * @param graceNs the time between SIGTERM and SIGKILL, as far as the lease allows it
 * @param leadNs the part of the grace period that is reserved in the lease
 * @param marginNs the time for SIGKILL to take effect, and for clocks that run at different rates
 */
record StopTimes(long graceNs, long leadNs, long marginNs) {
    /** With less, the margin would leave too little time to renew the lease. */
    static final long TTL_MIN_MS = 500;

    private static final long MARGIN_MIN_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MARGIN_DIVISOR = 12;

    /** Stopping takes at most this part of the TTL. The rest lets a renewal outlast a failover. */
    private static final long RESERVE_DIVISOR = 4;

    static StopTimes of(final Duration ttl, final Duration grace) {
        final long marginNs = Math.max(MARGIN_MIN_NS, ttl.toNanos() / MARGIN_DIVISOR);
        final long leadNs = Math.min(grace.toNanos(), ttl.toNanos() / RESERVE_DIVISOR - marginNs);
        return new StopTimes(grace.toNanos(), leadNs, marginNs);
    }
}
