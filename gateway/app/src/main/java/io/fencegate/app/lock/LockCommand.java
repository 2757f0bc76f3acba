package io.fencegate.app.lock;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.exec.UserCommand;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.Durations;
import io.fencegate.assembly.config.EnvironmentSettings;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.client.FencePin;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.PendingRelease;
import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.client.session.lease.LeaseLoss;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate lock}: runs a program while holding a lease. */
@Command(
        name = "lock",
        customSynopsis = "fencegate lock NAME [OPTIONS] -- CMD [ARGS...]",
        description = {
            "Run a program while holding a lease.",
            "Acquires the lease, fences earlier holders, renews it while CMD runs, and releases it when CMD exits."
                    + " If earlier holders cannot be fenced, CMD does not run.",
            "",
            "CMD inherits the standard streams but no other open files. It gets the caller's environment, plus"
                    + " FENCEGATE_TOKEN and FENCEGATE_TICKET, which write uses by default. If options such as"
                    + " --url, --config or --dir select the servers, FENCEGATE_URL names the same ones.",
            "",
            "If the lease is lost, CMD and its descendants get SIGTERM, then SIGKILL after --grace. If it cannot be"
                    + " renewed, they get both signals before it can expire.",
            "",
            "SIGTERM, SIGINT and SIGHUP are forwarded to CMD."
                    + " At a terminal, Ctrl-C reaches CMD directly and SIGINT is not forwarded;"
                    + " send SIGTERM from other processes.",
            "",
            "When CMD exits, its remaining processes, daemons included, are terminated the same way"
                    + " before the lease is released. They are also terminated if this command is killed, or is"
                    + " paused for too long to renew the lease."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate lock orders --ttl 30s -- sh -c 'date | fencegate write orders'",
            "  ACCEPTED resource=orders token=3 (0/3) sequence=1 generation=1 position=7 offset=2",
            "",
            "Exit codes: CMD's own, or 128+N if signal N killed it; 126 CMD is not executable;"
                    + " 127 CMD not found; 1 lease refused or lost, or refused by the gateway; 2 invalid usage;"
                    + " 3 sequencer or gateway unreachable, or lease not confirmed."
                    + " When 1, 2 or 3 comes from lock rather than CMD, a message is printed on standard error."
        })
public final class LockCommand extends LeasingCommand {
    /** In the environment, these would outrank the connection string that CMD is given. */
    private static final List<Setting<?>> SELECTING_SETTINGS = List.of(
            Settings.CLIENT_SEQUENCER_ENDPOINTS,
            Settings.CLIENT_GATEWAY_CHANNEL,
            Settings.CLIENT_AERON_DIRECTORY,
            Settings.CLIENT_CREDENTIALS_FILE,
            Settings.CLUSTER_MEMBERS,
            Settings.CLUSTER_SECRET_FILE);

    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "CMD", description = "Program and its arguments.")
    private List<String> command;

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            defaultValue = "5s",
            description =
                    "Time between SIGTERM and SIGKILL for CMD and its descendants. If the lease cannot be renewed,"
                            + " it is cut to fit into the last quarter of --ttl. Default: ${DEFAULT-VALUE}.")
    private String grace;

    @Option(
            names = "--hold-at-least",
            paramLabel = "TIME",
            defaultValue = "0s",
            description = "Keep the lease for this long from its grant, up to 24h, even if CMD exits or fails earlier."
                    + " This command does not wait for that time."
                    + " Default: ${DEFAULT-VALUE}.")
    private String holdAtLeast;

    @Option(
            names = "--skip-if-held",
            description = "If another client holds the lease, print nothing and exit with 0 without running CMD."
                    + " Changes the default of --wait to 0s.")
    private boolean skipIfHeld;

    @Option(
            names = "--permits",
            paramLabel = "N",
            description =
                    "Treat NAME as a semaphore with N permits, and hold one of the locks NAME/0, NAME/1 and so on."
                            + " CMD gets its number in FENCEGATE_SLOT.")
    private Integer permits;

    /** Null without {@code --permits}. */
    private PermitWait permit;

    private MinimumHold minimum;
    private StopTimes stopTimes;
    private UserCommand program;

    /** Null without a gateway. */
    private FencePin pin;

    public LockCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    protected void prepare() {
        super.prepare();
        stopTimes = StopTimes.of(timeToLive(), Durations.read("--grace", grace, 0));
        minimum = new MinimumHold(Durations.read("--hold-at-least", holdAtLeast, 0), terminal());
        program = UserCommand.of(command);
        program.check("no lease was acquired");
        if (hasSequencer()) {
            urlForProgram().ifPresent(this::passOn);
        }
        if (!ProcessCalls.load()) {
            terminal()
                    .printNotice("orphaned processes will not be terminated when the lease ends:"
                            + " that needs 64-bit Linux");
        }
    }

    private void passOn(final String url) {
        for (final Setting<?> setting : SELECTING_SETTINGS) {
            program = program.without(EnvironmentSettings.variable(setting.name()));
        }
        program = program.with(ConnectionString.VARIABLE, url);
    }

    @Override
    long ttlMinMs() {
        return StopTimes.TTL_MIN_MS;
    }

    @Override
    boolean skipsIfHeld() {
        return skipIfHeld;
    }

    @Override
    Lease acquire(final FencegateClient client, final SignalForwarder signals) {
        if (permits == null) {
            return super.acquire(client, signals);
        }
        permit = new PermitWait(SemaphoreArgument.check(name(), permits, hasGateway()));
        progress().update("waiting for a permit of semaphore=" + name());
        return permit.acquire(
                new ClientLocks(client, signals, Duration.ofNanos(timeoutNs()), terminal()), timeToLive(), waitTime());
    }

    @Override
    RuntimeException explain(final LeaseRefusedException refused) {
        return permit != null && HELD.contains(refused.verdict()) ? permit.allTaken(refused.verdict()) : refused;
    }

    @Override
    String describedName() {
        return permit == null ? name() : SemaphoreNames.settingsOf(name());
    }

    @Override
    String name() {
        return permit == null ? super.name() : permit.name();
    }

    @Override
    String nextStep() {
        return "CMD was started";
    }

    @Override
    int onGranted(final FencegateClient client, final Lease lease, final SignalForwarder signals) {
        minimum.start();
        if (skipIfHeld && !mayWait() && !minimum.isTickFree(client, lease, () -> release(client, lease.grant()))) {
            return 0;
        }
        try (ProcessTree tree = new ProcessTree()) {
            final KeptLease kept = keepFenced(client, lease);
            progress().close();
            if (hasGateway()) {
                pin = new FencePin(client, kept.keeper().lease().grant());
                pin.poll();
            }
            awaitConfirmation(client, kept, signals);
            return run(client, kept, signals, tree);
        }
    }

    /** Renews the lease while earlier holders are fenced, because the gateway may take longer than the TTL. */
    private KeptLease keepFenced(final FencegateClient client, final Lease granted) {
        final KeptLease kept = new KeptLease(client, granted, terminal());
        final Lease fenced = fence(client, granted);
        if (fenced.equals(granted)) {
            return kept;
        }
        kept.keeper().close();
        return new KeptLease(client, fenced, terminal());
    }

    /**
     * Waits for the keeper's first renewal, so that CMD starts under a lease that was confirmed within its TTL. A lease
     * that was granted too slowly to count as confirmed can still be confirmed by that renewal.
     */
    private void awaitConfirmation(final FencegateClient client, final KeptLease kept, final SignalForwarder signals) {
        final long startNs = System.nanoTime();
        final long waitNs = Math.min(timeoutNs(), timeToLive().toNanos());
        while (!kept.isFresh() && !kept.isLost() && !signals.hasSignal() && System.nanoTime() - startNs < waitNs) {
            if (client.poll() == 0) {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
        final long roundTripNs = System.nanoTime() - startNs;
        if (signals.hasSignal() || kept.isFresh()) {
            return;
        }
        if (kept.isLost()) {
            throw lost(kept.loss(), "before CMD was started");
        }
        // Nobody else knows the ticket: a lease that was not released would block the resource for its whole TTL.
        release(client, kept);
        throw new CommandException(
                ExitCode.NOT_REACHABLE,
                "CMD was not started, because the sequencer took too long to confirm the lease: resource=" + name()
                        + " ttlMs=" + timeToLive().toMillis() + " roundTripMs="
                        + TimeUnit.NANOSECONDS.toMillis(roundTripNs) + "; use a --ttl that is longer than a round trip",
                Json.object().put("verdict", "UNCONFIRMED").put("resource", name()));
    }

    private int run(
            final FencegateClient client, final KeptLease kept, final SignalForwarder signals, final ProcessTree tree) {
        final Lease lease = kept.keeper().lease();
        final UserCommand slotted =
                permit == null ? program : program.with("FENCEGATE_SLOT", Integer.toString(permit.slot()));
        final UserCommand leased =
                slotted.with(TICKET_VARIABLE, lease.ticket()).with("FENCEGATE_TOKEN", Long.toString(lease.token()));
        final SupervisedProcess process;
        try {
            process = signals.start(() -> SupervisedProcess.start(tree, leased, stopTimes, kept.deadlineNs()));
        } catch (final CommandException unstarted) {
            release(client, kept);
            throw unstarted;
        }
        if (process == null) {
            release(client, kept);
            return endedBySignal(signals);
        }
        boolean hasEnded = false;
        final ProcessTree.Outcome outcome;
        try (EndWatch watch = new EndWatch(client, lease)) {
            hasEnded = renewUntilExit(client, kept, watch, process);
        } finally {
            outcome = process.stop();
            report(hasEnded ? "the rest of CMD's process tree" : "CMD", outcome);
        }
        final boolean mayRelease = hasEnded && outcome != ProcessTree.Outcome.SURVIVED;
        final boolean isLeftToExpire = hasEnded && minimum.holdOn(client, kept, mayRelease);
        if (mayRelease && !isLeftToExpire) {
            release(client, kept);
        } else {
            kept.keeper().close();
        }
        if (kept.isLost()) {
            throw lost(kept.loss(), hasEnded ? "before CMD exited" : "while CMD was running");
        }
        if (!hasEnded) {
            throw unconfirmed();
        }
        return process.exitCode();
    }

    /** Returns whether CMD ended while the lease was confirmed. */
    private boolean renewUntilExit(
            final FencegateClient client, final KeptLease kept, final EndWatch watch, final SupervisedProcess process) {
        while (!kept.isLost()) {
            while (client.poll() > 0) {
                Thread.onSpinWait();
            }
            if (watch.poll()) {
                kept.renewNow();
            }
            if (pin != null) {
                pin.poll();
            }
            process.allowUntil(kept.deadlineNs());
            if (process.await()) {
                return !process.hasExpired();
            }
            if (process.isOverdue()) {
                return false;
            }
        }
        return false;
    }

    private void report(final String what, final ProcessTree.Outcome outcome) {
        if (outcome == ProcessTree.Outcome.SURVIVED) {
            terminal()
                    .printNotice(
                            what + " survived SIGKILL, so the lease is not released; look for processes of another user"
                                    + " and for processes that hang in I/O");
        } else if (outcome != ProcessTree.Outcome.EMPTY) {
            terminal()
                    .printNotice(what + " was terminated with SIGTERM"
                            + (outcome == ProcessTree.Outcome.KILLED ? " and then SIGKILL" : ""));
        }
    }

    /** A release without a response is harmless, because the lease expires. */
    private void release(final FencegateClient client, final KeptLease kept) {
        if (kept.isLost()) {
            return;
        }
        final PendingRelease release = kept.keeper().release();
        while (!release.isDone()) {
            if (client.poll() == 0) {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
        try {
            release.check();
        } catch (final LeaseLostException late) {
            kept.onLost(late);
        } catch (final FencegateException failure) {
            reportUnreleased(failure);
        }
    }

    private CommandException lost(final LeaseLoss loss, final String when) {
        final String now = loss.currentToken() == 0
                ? "nobody holds it now"
                : "token " + Formats.token(loss.currentToken()) + " of clientId="
                        + Formats.clientId(loss.currentHolder()) + " holds it now";
        final ObjectNode details = Json.object().put("verdict", "LEASE_LOST").put("resource", name());
        Formats.putToken(details, loss.token()).put("end", loss.end().name());
        if (loss.currentToken() != 0) {
            details.setAll(Json.exact("currentToken", loss.currentToken()))
                    .put("currentClientId", Formats.clientId(loss.currentHolder()));
        }
        return new CommandException(
                ExitCode.REFUSED,
                "LEASE_LOST: the lease ended " + when + ": resource=" + name() + " token=" + Formats.token(loss.token())
                        + " end=" + loss.end() + "; " + now,
                details);
    }

    private CommandException unconfirmed() {
        return new CommandException(
                ExitCode.NOT_REACHABLE,
                "CMD was stopped, because the lease could not be renewed in time: resource=" + name() + " ttl=" + ttl()
                        + "; check that the sequencer is reachable, and still accepts the login",
                Json.object().put("verdict", "UNCONFIRMED").put("resource", name()));
    }
}
