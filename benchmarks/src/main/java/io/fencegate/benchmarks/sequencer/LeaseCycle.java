package io.fencegate.benchmarks.sequencer;

import io.fencegate.benchmarks.run.Run;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.lease.Lease;
import java.time.Duration;
import org.HdrHistogram.Histogram;

/**
 * Acquires, renews and releases a lease with the library's blocking calls. If a release had no effect, the next acquire
 * returns the same token, which fails the check. One thread.
 */
final class LeaseCycle {
    private static final Duration TTL = Duration.ofMinutes(1);

    private final FencegateClient client;
    private final String resource;
    private final GrantCheck check;

    LeaseCycle(final FencegateClient client, final String resource) {
        this.client = client;
        this.resource = resource;
        check = new GrantCheck(resource, TTL.toMillis());
    }

    /** Runs one cycle, and records the time of each call. */
    void run(final Times times) {
        final long begunNs = System.nanoTime();
        final Lease lease = client.acquire(resource, TTL, Duration.ZERO);
        final long acquiredNs = System.nanoTime();
        check.granted(lease, client.clientId());
        final long renewNs = System.nanoTime();
        final Lease renewed = client.renew(lease.grant(), TTL);
        final long renewedNs = System.nanoTime();
        check.renewed(renewed, lease);
        final long releaseNs = System.nanoTime();
        client.release(renewed.grant());
        final long releasedNs = System.nanoTime();
        times.acquire.recordValue(acquiredNs - begunNs);
        times.renew.recordValue(renewedNs - renewNs);
        times.release.recordValue(releasedNs - releaseNs);
    }

    /** The nanoseconds that each kind of call took. */
    record Times(Histogram acquire, Histogram renew, Histogram release) {
        /** Nothing yet. */
        static Times empty() {
            return new Times(Run.histogram(), Run.histogram(), Run.histogram());
        }

        /** Of the baseline, whose messages are all alike. */
        static Times same(final Histogram histogram) {
            return new Times(histogram, histogram, histogram);
        }
    }
}
