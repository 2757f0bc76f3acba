package io.fencegate.verification.harness.workload;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.lease.PendingLease;
import io.fencegate.verification.harness.Coverage;
import io.fencegate.verification.harness.client.Clients;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Holds and renews leases throughout a run, and fails it if one gets another token. Thread-safe. */
public final class LeaseFlood {
    private static final int LEASES = 200;
    private static final Duration TTL = Duration.ofHours(1);
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** The longest names make the longest log entries. */
    private static final List<String> NAMES =
            IntStream.range(0, LEASES).mapToObj("%0128d"::formatted).toList();

    private final Map<String, Long> tokens = new HashMap<>();
    private final Coverage<Case> coverage;
    private volatile Pace pace = Pace.IDLE;

    LeaseFlood(final Coverage<Case> coverage) {
        this.coverage = coverage;
    }

    /** How often all leases are renewed, and so how fast the sequencer's log grows. */
    public enum Pace {
        /** Every three seconds. */
        IDLE(3000),
        /** About 1 MiB of log a second. */
        STEADY(50),
        /** As fast as the sequencer responds. */
        UNLIMITED(0);

        private final long intervalNs;

        Pace(final long intervalMs) {
            intervalNs = TimeUnit.MILLISECONDS.toNanos(intervalMs);
        }
    }

    /** Starts its thread, which ends with the clients. */
    void start(final Clients clients, final ClientConfig config) {
        clients.start("flood", () -> {
            try (FencegateClient client = FencegateClient.connect(config)) {
                while (clients.isRunning()) {
                    final long startNs = System.nanoTime();
                    renewAll(client);
                    while (System.nanoTime() - startNs < pace.intervalNs) {
                        client.poll();
                        LockSupport.parkNanos(5 * IDLE_NS);
                    }
                }
            }
        });
    }

    /** Takes effect after the current round. */
    public void renewAt(final Pace next) {
        pace = next;
    }

    /** An acquire by the holder renews its lease. */
    private void renewAll(final FencegateClient client) {
        final List<PendingLease> pending = NAMES.stream()
                .map(name -> client.offerAcquire(name, TTL, Duration.ZERO))
                .toList();
        while (!pending.stream().allMatch(PendingLease::isDone)) {
            if (client.poll() == 0) {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
        try {
            for (final PendingLease each : pending) {
                final long token = each.lease().token();
                final long first = tokens.computeIfAbsent(each.resource(), name -> token);
                if (token != first) {
                    throw new IllegalStateException("a lease was lost: token=" + first + " tokenNew=" + token);
                }
            }
            coverage.add(Case.LEASE_ROUND);
        } catch (final NotReachableException expected) {
            // The next round repeats it.
        }
    }
}
