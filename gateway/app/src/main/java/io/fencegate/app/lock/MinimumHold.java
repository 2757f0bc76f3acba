package io.fencegate.app.lock;

import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.session.engine.LeaseEngine;
import io.fencegate.client.session.engine.TickCheck;
import io.fencegate.client.session.lease.LeaseLoss;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Implements {@code --hold-at-least}. A release with a delay hands the remaining time to the sequencer. If the lease
 * must not be shortened, a last renewal does that. A renewal never shortens a lease, so if the lease would last too long, this waits for
 * the minimum to pass and the caller releases it.
 *
 * <p>Runs on the main thread.
 */
final class MinimumHold {
    private static final long TTL_MIN_MS = 50;

    /** A lease is left to expire if it outlasts the minimum by at most this part of the minimum. */
    private static final long EXCESS_DIVISOR = 10;

    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** What was done for the minimum after CMD exited. */
    enum Outcome {
        /** Nothing: the minimum had passed, or the lease had ended. */
        NONE,

        /** The minimum has passed in a wait, and the lease is to be released. */
        WAITED,

        /** The lease must not be released. */
        LEFT_TO_EXPIRE
    }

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

    /** Holds the lease for the rest of the minimum. Unless it {@code mayRelease}, it does not shorten the lease. */
    Outcome holdOn(
            final FencegateClient client,
            final KeptLease kept,
            final SignalForwarder signals,
            final boolean mayRelease) {
        if (remainingNs() <= 0 || kept.isLost()) {
            return Outcome.NONE;
        }
        // A running keeper would adopt the short TTL of the renewals below, and warn that the lease is about to expire.
        kept.keeper().close();
        if (mayRelease) {
            releaseLater(client, kept);
            return kept.isLost() ? Outcome.NONE : Outcome.LEFT_TO_EXPIRE;
        }
        if (kept.deadlineNs() - endNs > minimum.toNanos() / EXCESS_DIVISOR) {
            confirm(client, kept);
            if (kept.isLost()) {
                return Outcome.NONE;
            }
            while (remainingNs() > 0 && !signals.hasSignal()) {
                LockSupport.parkNanos(Math.min(remainingNs(), 20 * IDLE_NS));
            }
            return remainingNs() > 0 ? Outcome.LEFT_TO_EXPIRE : Outcome.WAITED;
        }
        if (kept.deadlineNs() - endNs < 0) {
            renew(client, kept);
        } else {
            confirm(client, kept);
        }
        return kept.isLost() ? Outcome.NONE : Outcome.LEFT_TO_EXPIRE;
    }

    /** Reports a loss that came too late to affect CMD. */
    void reportLoss(final LeaseLoss loss) {
        terminal.printNotice(
                "the lease ended after CMD exited, during the wait for --hold-at-least, so another host may"
                        + " run CMD too early: resource=" + loss.resource() + " end=" + loss.end());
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

    /** Finds out whether the lease ended while CMD ran, with the shortest renewal. No release follows at once. */
    private static void confirm(final FencegateClient client, final KeptLease kept) {
        try {
            client.renew(kept.keeper().lease().grant(), Duration.ofMillis(TTL_MIN_MS));
        } catch (final LeaseLostException lost) {
            kept.onLost(lost);
        } catch (final FencegateException ignored) {
            // The lease already covers the minimum.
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
        return Math.max(0, Math.min(minimum.toMillis(), TimeUnit.NANOSECONDS.toMillis(remainingNs()) + 1));
    }

    private long remainingNs() {
        return endNs - System.nanoTime();
    }
}
