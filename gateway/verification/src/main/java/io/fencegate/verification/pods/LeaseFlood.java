package io.fencegate.verification.pods;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.lease.PendingLease;
import io.fencegate.verification.harness.client.Clients;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Holds leases throughout a run, and fails it if one gets another token. It renews them once a second, or twenty times
 * a second to make the sequencer's log grow. Thread-safe.
 */
final class LeaseFlood {
    private static final int LEASES = 200;
    private static final Duration TTL = Duration.ofHours(1);
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Limits the log's growth to about 1 MiB a second. Nodes take snapshots and purge once a second, so a faster flood
     * makes the log that they must keep exceed its budget.
     */
    private static final long ROUND_MIN_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** The longest names make the longest log entries. */
    private static final List<String> NAMES =
            IntStream.range(0, LEASES).mapToObj("%0128d"::formatted).toList();

    private final Map<String, Long> tokens = new HashMap<>();
    private volatile boolean isOn;
    private volatile long rounds;

    /** Starts its thread, which ends with the clients. */
    void start(final Clients clients, final ClientConfig config) {
        clients.start("flood", () -> {
            try (FencegateClient client = FencegateClient.connect(config)) {
                while (clients.isRunning()) {
                    final long startNs = System.nanoTime();
                    renewAll(client);
                    LockSupport.parkNanos(startNs + ROUND_MIN_NS - System.nanoTime());
                    final long deadlineNs = System.nanoTime() + PAUSE_NS;
                    while (!isOn && System.nanoTime() - deadlineNs < 0) {
                        client.poll();
                        LockSupport.parkNanos(50 * IDLE_NS);
                    }
                }
            }
        });
    }

    /** Sets whether it renews at the higher rate. */
    void flood(final boolean isFlooding) {
        isOn = isFlooding;
    }

    /** Returns how often all leases have been renewed. */
    long rounds() {
        return rounds;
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
            rounds++;
        } catch (final NotReachableException expected) {
            // The next round repeats it.
        }
    }
}
