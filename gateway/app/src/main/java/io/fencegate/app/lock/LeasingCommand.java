package io.fencegate.app.lock;

import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.ClientCommand;
import io.fencegate.app.request.ClientErrors;
import io.fencegate.app.request.Durations;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.DeniedException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.WaitCancelledException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.PendingLease;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The base of commands that first acquire a lease. A signal cancels the wait and releases a lease that was just
 * granted, so that an exited command neither stays in the queue nor holds the lease.
 *
 * <p>Runs on the main thread.
 */
abstract class LeasingCommand extends ClientCommand {
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final String TTL_DEFAULT = "30s";

    private static final String WAIT_DEFAULT = "10s";

    /** The verdicts that say that another client holds the lease. */
    static final Set<LeaseVerdict> HELD = Set.of(LeaseVerdict.DENIED, LeaseVerdict.WAIT_TIMED_OUT);

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the resource: UTF-8, 1 to 128 bytes.")
    private String name;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "Time to live, up to 24h: at least 50ms for acquire, and 500ms for lock."
                    + " Default: the connection string's ttl, else " + TTL_DEFAULT + ".")
    private String ttl;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "How long to wait if another client holds the lease, up to 24h; 0s fails immediately."
                    + " Default: " + WAIT_DEFAULT + ".")
    private String wait;

    private Duration timeToLive;
    private Duration waitTime;

    LeasingCommand(final Terminal terminal) {
        super(terminal, Target.BOTH);
    }

    @Override
    protected void prepare() {
        requireName(name);
        ttl = ttl != null ? ttl : ttlOfUrl().orElse(TTL_DEFAULT);
        timeToLive = Durations.read("--ttl", ttl, ttlMinMs());
        waitTime = Durations.read("--wait", wait != null ? wait : skipsIfHeld() ? "0s" : WAIT_DEFAULT, 0);
    }

    @Override
    protected final int execute(final FencegateClient client) {
        final SignalForwarder signals = SignalForwarder.install();
        final Lease lease;
        try {
            lease = acquire(client, signals);
        } catch (final WaitCancelledException cancelled) {
            return endedBySignal(signals);
        } catch (final LeaseRefusedException refused) {
            final long withheldMs = withheldMs(client, refused);
            if (withheldMs > 0) {
                throw ClientErrors.withheld(refused, withheldMs);
            }
            if (skipsIfHeld() && HELD.contains(refused.verdict())) {
                return 0;
            }
            throw explain(refused);
        } catch (final NotReachableException failure) {
            if (signals.hasSignal()) {
                return endedBySignal(signals);
            }
            throw failure;
        }
        if (signals.hasSignal()) {
            release(client, lease.grant());
            return endedBySignal(signals);
        }
        return onGranted(client, lease, signals);
    }

    /**
     * Fences earlier holders, unless the deployment has no gateway. If that fails, it releases the lease and throws.
     *
     * @return the lease to use, which may have replaced the given one
     */
    final Lease fence(final FencegateClient client, final Lease granted) {
        if (!hasGateway()) {
            return granted;
        }
        progress().update("waiting for the gateway to fence earlier holders: resource=" + name());
        Grant grant = granted.grant();
        try {
            final FencedWriter writer = client.openOrHeal(grant);
            grant = writer.grant();
            // An open writer would take the resource back from the ticket's user after a reconnect.
            // A closed one's fence could be reclaimed before it is pinned.
            writer.abandon();
            if (grant.token() != granted.token()) {
                terminal()
                        .printNotice("the gateway did not accept the lease's token, as happens after a restore, power"
                                + " loss, a sequencer rebuild or a reclaim of newer fences; the lease was released"
                                + " and acquired again: resource=" + name() + " token=" + Formats.token(grant.token()));
            }
            return grant.equals(granted.grant()) ? granted : client.renew(grant, timeToLive);
        } catch (final FencegateException unfenced) {
            terminal()
                    .printNotice(
                            "giving up the lease, because earlier holders could not be fenced: resource=" + name());
            release(client, grant);
            throw unfenced;
        }
    }

    final void release(final FencegateClient client, final Grant grant) {
        try {
            client.release(grant);
        } catch (final LeaseLostException ended) {
            // The lease has already ended.
            return;
        } catch (final FencegateException failure) {
            reportUnreleased(failure);
        }
    }

    final void reportUnreleased(final RuntimeException reason) {
        terminal()
                .printNotice(
                        "could not release the lease, so it is left to expire: ttl=" + ttl + " " + reason.getMessage());
    }

    long ttlMinMs() {
        return 50;
    }

    /** Returns whether the command does nothing, and succeeds, if another client holds the lease. */
    boolean skipsIfHeld() {
        return false;
    }

    /** Returns the error for a refused acquire. */
    RuntimeException explain(final LeaseRefusedException refused) {
        return refused;
    }

    /** Runs the rest of the command with the granted lease, and returns the exit code. */
    abstract int onGranted(FencegateClient client, Lease lease, SignalForwarder signals);

    /** Returns a name that the command may describe, to learn whether grants are withheld. */
    String describedName() {
        return name;
    }

    /** Returns the end of the message "interrupted by a signal before …". */
    abstract String nextStep();

    /** Returns for how long grants are withheld, if that is why an acquire has failed without a holder; else 0. */
    private long withheldMs(final FencegateClient client, final LeaseRefusedException refused) {
        if (!HELD.contains(refused.verdict()) || refused.currentToken() != 0) {
            return 0;
        }
        if (refused instanceof DeniedException denied) {
            return denied.remainingMs();
        }
        try {
            final LeaseState state = client.describe(describedName());
            return state.isHeld() ? 0 : state.remainingMs();
        } catch (final FencegateException unknown) {
            // The query needs the right to watch, and only improves the message.
            return 0;
        }
    }

    /** Acquires the lease, and shows the queue position while waiting. It throws if there is none. */
    Lease acquire(final FencegateClient client, final SignalForwarder signals) {
        final long startNs = System.nanoTime();
        final PendingLease pending = client.offerAcquire(name, timeToLive, waitTime);
        int position = 0;
        boolean isCancelled = false;
        while (!pending.isDone()) {
            if (client.poll() == 0) {
                LockSupport.parkNanos(IDLE_NS);
            }
            // The position is 0 again while the acquire is repeated.
            if (pending.place() != position && pending.place() != 0) {
                final String message =
                        "waiting for the lease on resource=" + name + ", position " + pending.place() + " in the queue";
                if (position == 0) {
                    progress().beginPhase(message);
                } else {
                    progress().update(message);
                }
                position = pending.place();
            }
            if (signals.hasSignal() && !isCancelled) {
                pending.cancel();
                isCancelled = true;
            }
        }
        final Lease lease = pending.lease();
        if (position == 0) {
            warnOfShortTtl(timeToLive, startNs);
        }
        return lease;
    }

    final int endedBySignal(final SignalForwarder signals) {
        terminal().printNotice("interrupted by a signal before " + nextStep());
        return signals.exitCode();
    }

    /** Returns the resource's name. */
    String name() {
        return name;
    }

    /** Returns the TTL as the user wrote it. */
    final String ttl() {
        return ttl;
    }

    /** Returns whether the acquire waits in the queue if another client holds the lease. */
    final boolean mayWait() {
        return !waitTime.isZero();
    }

    final Duration waitTime() {
        return waitTime;
    }

    final Duration timeToLive() {
        return timeToLive;
    }
}
