package io.fencegate.benchmarks.sequencer;

import io.fencegate.benchmarks.driver.Exchange;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.lease.Lease;
import java.time.Duration;

/**
 * Acquires, renews and releases a lease with the library's blocking calls. If a release had no effect, the next acquire
 * returns the same token, which fails the check. One thread.
 */
final class LeaseCycle implements Exchange.Timed {
    private static final Duration TTL = Duration.ofMinutes(1);

    private final FencegateClient client;
    private final String resource;
    private final GrantCheck check;

    LeaseCycle(final FencegateClient client, final String resource) {
        this.client = client;
        this.resource = resource;
        check = new GrantCheck(resource, TTL.toMillis());
    }

    /** Runs one cycle, and returns the nanoseconds of its acquire. */
    @Override
    public long exchange() {
        final long startNs = System.nanoTime();
        final Lease lease = client.acquire(resource, TTL, Duration.ZERO);
        final long elapsedNs = System.nanoTime() - startNs;
        check.granted(lease, client.clientId());
        client.release(check.renewed(client.renew(lease.grant(), TTL), lease).grant());
        return elapsedNs;
    }
}
