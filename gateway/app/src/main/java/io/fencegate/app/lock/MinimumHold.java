package io.fencegate.app.lock;

import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.session.engine.LeaseEngine;
import io.fencegate.client.session.engine.TickCheck;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Implements {@code lock --hold-at-least}: keeps the lease for a minimum time from its grant, by releasing it with a
 * delay.
 *
 * <p>Runs on the main thread.
 */
final class MinimumHold {
    private static final long TTL_MIN_MS = 50;

    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Duration minimum;
    private final Terminal terminal;
    private final long calledNs = System.nanoTime();
    private long endNs;

    MinimumHold(final Duration minimum, final Terminal terminal) {
        this.minimum = minimum;
        this.terminal = terminal;
    }

    /** Starts the time, once the lease is granted. */
    void start() {
        endNs = System.nanoTime() + minimum.toNanos();
    }

    /**
     * Checks a grant that came without a wait in the queue, and releases it if another host has or may have run the tick.
     *
     * @return whether CMD is to run
     * @throws NotReachableException if that is not known
     */
    boolean isTickFree(final FencegateClient client, final Lease lease, final Runnable release) {
        final TickCheck check = new TickCheck(lease.grant(), minimum.toNanos(), calledNs, System.nanoTime());
        final LeaseEngine engine = client.leaseCalls().link().engine();
        TickCheck.Result result = check.poll(engine, null, System.nanoTime());
        while (result == TickCheck.Result.PENDING) {
            if (client.poll() == 0) {
                LockSupport.parkNanos(IDLE_NS);
            }
            result = check.poll(engine, null, System.nanoTime());
        }
        if (result != TickCheck.Result.RUN) {
            release.run();
        }
        if (result == TickCheck.Result.UNKNOWN) {
            throw new NotReachableException(check.unknownMessage(), null);
        }
        return result == TickCheck.Result.RUN;
    }

    /**
     * Holds the lease for the rest of the minimum. Unless it {@code mayRelease}, it does not shorten the lease.
     *
     * @return whether the lease must not be released
     */
    boolean holdOn(final FencegateClient client, final KeptLease kept, final boolean mayRelease) {
        if (remainingNs() <= 0 || kept.isLost()) {
            return false;
        }
        // A running keeper would adopt the short TTL of the renewal below, and warn that the lease is about to expire.
        kept.keeper().close();
        if (mayRelease) {
            releaseLater(client, kept);
        } else {
            renew(client, kept);
        }
        return !kept.isLost();
    }

    private void releaseLater(final FencegateClient client, final KeptLease kept) {
        final Lease lease = kept.keeper().lease();
        try {
            client.leaseCalls().releaseLater(lease.grant(), remainingMs());
        } catch (final LeaseLostException lost) {
            kept.onLost(lost);
        } catch (final FencegateException failure) {
            terminal.printNotice(
                    "could not pass the rest of --hold-at-least to the sequencer, so the lease may end after"
                            + " --ttl instead: resource=" + lease.resource() + "; " + failure.getMessage());
        }
    }

    private void renew(final FencegateClient client, final KeptLease kept) {
        final Lease lease = kept.keeper().lease();
        final long remainingMs = remainingMs();
        try {
            client.renew(lease.grant(), Duration.ofMillis(Math.max(TTL_MIN_MS, remainingMs)));
        } catch (final LeaseLostException lost) {
            kept.onLost(lost);
        } catch (final FencegateException failure) {
            terminal.printNotice("could not extend the lease for the rest of --hold-at-least, so another host may run"
                    + " CMD too early: resource=" + lease.resource() + " remainingMs=" + remainingMs + "; "
                    + failure.getMessage());
        }
    }

    private long remainingMs() {
        return Math.clamp(TimeUnit.NANOSECONDS.toMillis(remainingNs()) + 1, 0, minimum.toMillis());
    }

    private long remainingNs() {
        return endNs - System.nanoTime();
    }
}
