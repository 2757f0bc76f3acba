package io.fencegate.app.lock;

import io.fencegate.app.cli.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.lease.Lease;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Implements {@code --hold-at-least}. A last renewal hands the remaining time to the sequencer. A renewal never shortens
 * a lease, so if the lease would last too long, this waits for the minimum to pass and the caller releases it.
 *
 * <p>Runs on the main thread.
 */
final class MinimumHold {
    private static final long TTL_MIN_MS = 50;

    /** A lease is left to expire if it outlasts the minimum by at most this part of the minimum. */
    private static final long EXCESS_DIVISOR = 10;

    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Duration minimum;
    private final Terminal terminal;
    private long endNs;

    MinimumHold(final Duration minimum, final Terminal terminal) {
        this.minimum = minimum;
        this.terminal = terminal;
    }

    /** Starts the time, once the lease is granted. */
    void start() {
        endNs = System.nanoTime() + minimum.toNanos();
    }

    /** Holds the lease for the rest of the minimum. Returns true if it is left to expire, and must not be released. */
    boolean holdOn(final FencegateClient client, final KeptLease kept, final SignalForwarder signals) {
        if (remainingNs() <= 0 || kept.isLost()) {
            return false;
        }
        if (kept.deadlineNs() - endNs > minimum.toNanos() / EXCESS_DIVISOR) {
            while (remainingNs() > 0 && !signals.hasSignal()) {
                // Not polling the client keeps the lease from being renewed, and it already lasts long enough.
                LockSupport.parkNanos(Math.min(remainingNs(), 20 * IDLE_NS));
            }
            return remainingNs() > 0;
        }
        final Lease lease = kept.keeper().lease();
        kept.keeper().close();
        if (kept.deadlineNs() - endNs < 0) {
            renew(client, lease);
        }
        return true;
    }

    private void renew(final FencegateClient client, final Lease lease) {
        final long remainingMs = Math.min(minimum.toMillis(), TimeUnit.NANOSECONDS.toMillis(remainingNs()) + 1);
        try {
            client.renew(lease.grant(), Duration.ofMillis(Math.max(TTL_MIN_MS, remainingMs)));
        } catch (final FencegateException failure) {
            terminal.printNotice("could not extend the lease for the rest of --hold-at-least, so another host may run"
                    + " CMD too early: resource=" + lease.resource() + " remainingMs=" + remainingMs + "; "
                    + failure.getMessage());
        }
    }

    private long remainingNs() {
        return endNs - System.nanoTime();
    }
}
