package io.fencegate.app.lock;

import io.fencegate.app.calls.CallCommand;
import io.fencegate.app.calls.Durations;
import io.fencegate.app.cli.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.WaitCancelledException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.PendingLease;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * A command that begins with a wait for a lease. A signal ends the wait in good order: nobody who is gone stands in the
 * queue, or holds a lease that nobody knows of.
 *
 * <p>The command's thread.
 */
abstract class LeasingCommand extends CallCommand {
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final String TTL_DEFAULT = "30s";

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the resource: UTF-8, 1 to 128 bytes.")
    private String name;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "Time to live, 50ms to 24h. Default: the connection string's ttl, else " + TTL_DEFAULT + ".")
    private String ttl;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "How long to wait if another client holds the lease, up to 24h; 0s fails immediately."
                    + " Default: ${DEFAULT-VALUE}.")
    private String wait;

    private Duration timeToLive;
    private Duration patience;

    LeasingCommand(final Terminal terminal, final Side side) {
        super(terminal, side);
    }

    @Override
    protected void prepare() {
        requireName(name);
        ttl = ttl != null ? ttl : ttlOfUrl().orElse(TTL_DEFAULT);
        timeToLive = Durations.read("--ttl", ttl, 50);
        patience = Durations.read("--wait", wait, 0);
    }

    @Override
    protected final int ask(final FencegateClient client) {
        final PassedSignals signals = PassedSignals.begin();
        final Lease lease;
        try {
            lease = acquire(client, signals);
        } catch (final WaitCancelledException cancelled) {
            return endedBySignal(signals);
        } catch (final NotReachableException unanswered) {
            if (signals.isAny()) {
                return endedBySignal(signals);
            }
            throw unanswered;
        }
        if (signals.isAny()) {
            release(client, lease);
            return endedBySignal(signals);
        }
        return onGranted(client, lease, signals);
    }

    final void release(final FencegateClient client, final Lease lease) {
        try {
            client.release(lease.grant());
        } catch (final LeaseLostException ended) {
            // Then there is nothing to release.
            return;
        } catch (final FencegateException unanswered) {
            sayUnreleased(unanswered);
        }
    }

    final void sayUnreleased(final RuntimeException reason) {
        terminal().say("could not release the lease, so it is left to expire: ttl=" + ttl + " " + reason.getMessage());
    }

    /**
     * Goes on with the lease.
     *
     * @param client that holds it
     * @param lease as granted
     * @param signals that came, and come
     * @return exit code of the process
     */
    abstract int onGranted(FencegateClient client, Lease lease, PassedSignals signals);

    /** What a signal kept from happening, for people. @return as in "ended by a signal before …" */
    abstract String purpose();

    /** Tells the place in the queue meanwhile. */
    private Lease acquire(final FencegateClient client, final PassedSignals signals) {
        final long askedNs = System.nanoTime();
        final PendingLease pending = client.offerAcquire(name, timeToLive, patience);
        int place = 0;
        boolean isCancelled = false;
        while (!pending.isDone()) {
            if (client.poll() == 0) {
                LockSupport.parkNanos(IDLE_NS);
            }
            if (pending.place() != place) {
                place = pending.place();
                progress().now("waiting for the lease on resource=" + name + ", position " + place + " in the queue");
            }
            if (signals.isAny() && !isCancelled) {
                pending.cancel();
                isCancelled = true;
            }
        }
        final Lease lease = pending.lease();
        if (place == 0) {
            warnOfShortTime(timeToLive, askedNs);
        }
        return lease;
    }

    final int endedBySignal(final PassedSignals signals) {
        terminal().say("interrupted by a signal before " + purpose());
        return signals.exitCode();
    }

    /** The resource. @return its name */
    final String name() {
        return name;
    }

    /** How long the lease runs. @return as given */
    final String ttl() {
        return ttl;
    }

    /** How long the lease runs. @return its time to live */
    final Duration timeToLive() {
        return timeToLive;
    }
}
