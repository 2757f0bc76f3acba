package io.fencegate.app.lock;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.ClientCommand;
import io.fencegate.app.request.ClientErrors;
import io.fencegate.app.request.Durations;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.FencedMutex;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.engine.acquire.CommandTenure;
import io.fencegate.client.error.DeniedException;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.WaitTimedOutException;
import io.fencegate.client.semaphore.Deadline;
import io.fencegate.core.grant.LeaseVerdict;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The base of commands that first acquire a lease. A signal cancels the wait and releases a lease that was just
 * granted, so that an exited command neither stays in the queue nor holds the lease.
 *
 * <p>Runs on the main thread.
 */
abstract class LeasingCommand extends ClientCommand {

    private static final String TTL_DEFAULT = "30s";

    private static final String WAIT_DEFAULT = "10s";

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
            description = "How long to wait if another client holds the lease; 0s fails immediately." + " Default: "
                    + WAIT_DEFAULT + ".")
    private String wait;

    private Duration timeToLive;
    private Duration waitTime;
    private LockProgress shown;

    LeasingCommand(final Terminal terminal) {
        super(terminal, Target.BOTH);
    }

    @Override
    protected void prepare() {
        requireName(name);
        ttl = ttl != null ? ttl : ttlOfUrl().orElse(TTL_DEFAULT);
        timeToLive = Durations.read("--ttl", ttl, ttlMinMs());
        waitTime = Durations.readWait(wait != null ? wait : skipsIfHeld() ? "0s" : WAIT_DEFAULT);
    }

    @Override
    protected final int execute(final FencegateClient client) {
        final SignalForwarder signals = SignalForwarder.install();
        final Deadline deadline = Deadline.after(waitTime);
        shown = new LockProgress(terminal(), progress(), name);
        try {
            signals.interrupting(() -> awaitSequencer(client, deadline));
            try (FencegateConnection gate =
                    FencegateConnection.ofCommand(client, Duration.ofNanos(timeoutNs()), shown)) {
                final Optional<HeldLock> held = signals.interrupting(() -> acquire(gate, deadline));
                return held.isPresent() ? onAcquired(held.get().delegate(), signals) : onTaken();
            }
        } catch (final InterruptedException signalled) {
            return endedBySignal(signals);
        }
    }

    /** Waits for any response, which proves the address and the login. An outage may last for the whole wait. */
    static Void awaitSequencer(final FencegateClient client, final Deadline deadline) {
        while (true) {
            try {
                client.describe("fencegate");
                return null;
            } catch (final LeaseRefusedException responded) {
                return null;
            } catch (final NotReachableException silent) {
                if (deadline.hasPassed() || Thread.currentThread().isInterrupted()) {
                    throw silent;
                }
            }
        }
    }

    private Optional<HeldLock> acquire(final FencegateConnection gate, final Deadline deadline)
            throws InterruptedException {
        try {
            return tryAcquire(gate, deadline);
        } catch (final FencegateException failure) {
            if (failure.getCause() instanceof DeniedException withheld) {
                throw ClientErrors.withheld(refusalOf(withheld), withheld.remainingMs());
            }
            if (shown.isGranted()) {
                terminal()
                        .printNotice(
                                "giving up the lease, because earlier holders could not be fenced: resource=" + name);
            }
            throw failure;
        }
    }

    /** Returns the lock once earlier holders are fenced, or empty if it has stayed taken. */
    Optional<HeldLock> tryAcquire(final FencegateConnection gate, final Deadline deadline) throws InterruptedException {
        final FencedMutex mutex = gate.mutex(name, timeToLive);
        final Optional<HeldLock> held =
                deadline.hasPassed() ? Optional.empty() : mutex.tryAcquire(deadline.remaining());
        // Only an attempt that does not wait learns who holds the lock.
        return held.isPresent() ? held : mutex.tryAcquire(Duration.ZERO);
    }

    private int onTaken() {
        if (skipsIfHeld()) {
            return ExitCode.DONE.code();
        }
        throw taken();
    }

    /** Returns the error for a lock that has stayed taken. */
    RuntimeException taken() {
        return shown.denial() == null ? new LeaseRefusedException(takenVerdict(), name, 0) : refusalOf(shown.denial());
    }

    final LeaseVerdict takenVerdict() {
        return mayWait() ? LeaseVerdict.WAIT_TIMED_OUT : LeaseVerdict.DENIED;
    }

    private LeaseRefusedException refusalOf(final DeniedException denial) {
        return mayWait()
                ? new WaitTimedOutException(name, denial.currentToken(), denial.holder(), denial.identity())
                : denial;
    }

    private int onAcquired(final CommandTenure lease, final SignalForwarder signals) {
        final FencedException refusal = lease.healedRefusal();
        if (refusal != null) {
            final String cause = refusal.fenceClientId() == 0
                    ? "token floor, as happens after a restore, power loss or a reclaim of newer fences"
                    : "fence, as happens after a sequencer rebuild";
            terminal()
                    .printNotice("the lease's token was below the gateway's " + cause + "; the lease was released"
                            + " and acquired again: resource=" + name() + " token="
                            + Formats.token(lease.grant().token()));
        }
        if (signals.hasSignal()) {
            release(lease, Duration.ZERO);
            return endedBySignal(signals);
        }
        return onGranted(lease, signals);
    }

    /** Has the sequencer end the lease after a delay. Returns how the lease had already ended, or null. */
    final LeaseLostException release(final CommandTenure lease, final Duration delay) {
        try {
            lease.releaseAfter(delay);
        } catch (final LeaseLostException ended) {
            return ended;
        } catch (final FencegateException failure) {
            terminal()
                    .printError("could not release the lease, so it is left to expire"
                            + (delay.isZero() ? "" : ", which may be before --hold-at-least has passed") + ": ttl="
                            + ttl + " " + failure.getMessage());
        }
        return null;
    }

    /** Returns whether the command has waited behind another holder. */
    final boolean hasQueued() {
        return shown.hasQueued();
    }

    long ttlMinMs() {
        return 50;
    }

    /** Returns whether the command does nothing, and succeeds, if another client holds the lease. */
    boolean skipsIfHeld() {
        return false;
    }

    /** Runs the rest of the command with the granted lease, and returns the exit code. */
    abstract int onGranted(CommandTenure lease, SignalForwarder signals);

    /** Returns the end of the message "interrupted by a signal before …". */
    abstract String nextStep();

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

    final Duration timeToLive() {
        return timeToLive;
    }
}
