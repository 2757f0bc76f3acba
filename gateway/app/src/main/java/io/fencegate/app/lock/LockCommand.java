package io.fencegate.app.lock;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.exec.UserCommand;
import io.fencegate.app.output.HeldMessages;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.Durations;
import io.fencegate.assembly.config.EnvironmentSettings;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.Permit;
import io.fencegate.client.connection.engine.acquire.CommandTenure;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.PermitsMismatchException;
import io.fencegate.client.semaphore.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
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
            "SIGTERM, SIGINT and SIGHUP are forwarded to CMD, unless their sender has signalled CMD too, as Ctrl-C and"
                    + " systemd do.",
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
            description = "If another client holds the lease, exit with 0 without running CMD."
                    + " Prints no message unless this command or CMD fails."
                    + " Changes the default of --wait to 0s.")
    private boolean skipIfHeld;

    @Option(
            names = "--permits",
            paramLabel = "N",
            description =
                    "Treat NAME as a semaphore with N permits, and hold one of the locks NAME/0, NAME/1 and so on."
                            + " CMD gets its number in FENCEGATE_SLOT.")
    private Integer permits;

    /** Null until the command has a permit. */
    private Permit permit;

    private long calledNs;

    private Duration minimum;
    private StopTimes stopTimes;
    private UserCommand program;

    public LockCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        if (!skipIfHeld) {
            return super.call();
        }
        try (HeldMessages messages = HeldMessages.hold(terminal().err())) {
            boolean hasFailed = true;
            try {
                final int exitCode = super.call();
                hasFailed = exitCode != ExitCode.DONE.code();
                return exitCode;
            } finally {
                if (hasFailed) {
                    messages.print();
                }
            }
        }
    }

    @Override
    protected void prepare() {
        super.prepare();
        stopTimes = StopTimes.of(timeToLive(), Durations.read("--grace", grace, 0));
        minimum = Durations.read("--hold-at-least", holdAtLeast, 0);
        calledNs = System.nanoTime();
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
    Optional<HeldLock> tryAcquire(final FencegateConnection gate, final Deadline deadline) throws InterruptedException {
        if (permits == null) {
            return super.tryAcquire(gate, deadline);
        }
        SemaphoreArgument.check(name(), permits, hasGateway());
        progress().update("waiting for a permit of semaphore=" + name());
        try {
            permit = gate.semaphore(name(), permits, timeToLive())
                    .tryAcquire(deadline.remaining())
                    .orElse(null);
            return Optional.ofNullable(permit).map(Permit::lock);
        } catch (final PermitsMismatchException mismatch) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    "PERMITS_MISMATCH: the semaphore has another number of permits: " + mismatch.details()
                            + "; use that number, or change it with fencegate permits",
                    details("PERMITS_MISMATCH").put("permits", mismatch.permits()));
        } catch (final IllegalStateException notASemaphore) {
            throw new CommandException(ExitCode.REFUSED, notASemaphore.getMessage());
        }
    }

    @Override
    RuntimeException taken() {
        if (permits == null) {
            return super.taken();
        }
        return new CommandException(
                ExitCode.REFUSED,
                takenVerdict() + ": all permits are taken or awaited: semaphore=" + name() + " permits=" + permits
                        + "; fencegate leases shows their holders; try again later, or use a longer --wait",
                details(takenVerdict().name()));
    }

    @Override
    String name() {
        return permit == null ? super.name() : permit.lock().name();
    }

    @Override
    String nextStep() {
        return "CMD was started";
    }

    @Override
    int onGranted(final CommandTenure lease, final SignalForwarder signals) {
        final Deadline minimumEnd = Deadline.after(minimum);
        lease.supervise();
        try (ProcessTree tree = new ProcessTree()) {
            if (skipIfHeld && !mayWait() && !isTickFree(lease)) {
                return ExitCode.DONE.code();
            }
            progress().close();
            final SupervisedProcess process = start(lease, signals, tree);
            return process == null ? endedBySignal(signals) : supervise(lease, process, minimumEnd);
        }
    }

    /** Releases the lease unless CMD is to run. */
    private boolean isTickFree(final CommandTenure lease) {
        boolean isFree = false;
        try {
            isFree = lease.isTickFree(minimum, calledNs);
            return isFree;
        } finally {
            if (!isFree) {
                release(lease, Duration.ZERO);
            }
        }
    }

    /** Starts CMD, or else releases the lease, whose ticket nobody else knows. Returns null after a signal. */
    private SupervisedProcess start(final CommandTenure lease, final SignalForwarder signals, final ProcessTree tree) {
        final UserCommand slotted =
                permit == null ? program : program.with("FENCEGATE_SLOT", Integer.toString(permit.slot()));
        final UserCommand leased = slotted.with(
                        TICKET_VARIABLE, lease.confirmed().ticket())
                .with("FENCEGATE_TOKEN", Long.toString(lease.grant().token()));
        SupervisedProcess process = null;
        try {
            if (!lease.isHeld()) {
                throw failure(lease, "before CMD was started", "CMD was not started");
            }
            process = signals.start(() -> SupervisedProcess.start(tree, leased, stopTimes, lease.confirmedUntilNs()));
            return process;
        } finally {
            if (process == null) {
                release(lease, Duration.ZERO);
            }
        }
    }

    /** Waits for CMD, ends its process tree, and releases the lease if that is safe. Returns CMD's exit code. */
    private int supervise(final CommandTenure lease, final SupervisedProcess process, final Deadline minimumEnd) {
        boolean hasEnded = false;
        final ProcessTree.Outcome outcome;
        try {
            hasEnded = awaitExit(lease, process);
        } finally {
            outcome = process.stop();
            report(hasEnded ? "the rest of CMD's process tree" : "CMD", outcome);
        }
        if (!hasEnded) {
            throw failure(lease, "while CMD was running", "CMD was stopped");
        }
        LeaseLostException loss = lossOf(lease);
        final Duration rest = minimumEnd.remaining();
        if (loss == null && outcome != ProcessTree.Outcome.SURVIVED) {
            loss = release(lease, rest);
        } else if (loss == null && rest.isPositive()) {
            // With survivors, the lease must not end before it would expire.
            loss = release(lease, Collections.max(List.of(rest, timeToLive())));
        }
        if (loss != null) {
            throw lost(loss, "before CMD exited");
        }
        return process.exitCode();
    }

    /** Returns whether CMD ended while the lease was confirmed. */
    private static boolean awaitExit(final CommandTenure lease, final SupervisedProcess process) {
        while (lease.isHeld()) {
            process.allowUntil(lease.confirmedUntilNs());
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
                    .printError(
                            what + " survived SIGKILL, so the lease is not released; look for processes of another user"
                                    + " and for processes that hang in I/O");
        } else if (outcome != ProcessTree.Outcome.EMPTY) {
            terminal()
                    .printNotice(what + " was terminated with SIGTERM"
                            + (outcome == ProcessTree.Outcome.KILLED ? " and then SIGKILL" : ""));
        }
    }

    private CommandException lost(final LeaseLostException loss, final String when) {
        final String now = loss.currentToken() == 0
                ? "nobody holds it now"
                : "token " + Formats.token(loss.currentToken()) + " of clientId="
                        + Formats.clientId(loss.currentHolder()) + " holds it now";
        final ObjectNode details = details("LEASE_LOST");
        Formats.putToken(details, loss.ourToken()).put("end", loss.end().name());
        if (loss.currentToken() != 0) {
            details.setAll(Json.exact("currentToken", loss.currentToken()))
                    .put("currentClientId", Formats.clientId(loss.currentHolder()));
        }
        return new CommandException(
                ExitCode.REFUSED,
                "LEASE_LOST: the lease ended " + when + ": resource=" + name() + " token="
                        + Formats.token(loss.ourToken()) + " end=" + loss.end() + "; " + now,
                details);
    }

    /** Returns the error for a lease that has ended, or is no longer confirmed. */
    private CommandException failure(final CommandTenure lease, final String when, final String consequence) {
        final LeaseLostException loss = lossOf(lease);
        if (loss != null) {
            return lost(loss, when);
        }
        return new CommandException(
                ExitCode.NOT_REACHABLE,
                consequence + ", because the lease could not be renewed in time: resource=" + name() + " ttl=" + ttl()
                        + "; check that the sequencer is reachable, and still accepts the login",
                details("UNCONFIRMED"));
    }

    /** Returns the sequencer's report that the lease has ended, or null if there is none. */
    private static LeaseLostException lossOf(final CommandTenure lease) {
        final LockLostException loss = lease.loss();
        return loss != null && loss.getCause() instanceof LeaseLostException ended ? ended : null;
    }

    private ObjectNode details(final String verdict) {
        return Json.object().put("verdict", verdict).put("resource", name());
    }
}
