package io.fencegate.app.lock;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.exec.UserCommand;
import io.fencegate.app.lifecycle.Signals;
import io.fencegate.app.lock.SupervisorState.Slot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The process between {@code lock} and CMD. It terminates CMD's process tree when CMD exits, when {@code lock} requests
 * it or dies, and before a lease that is not renewed can expire. It exits with CMD's exit code.
 *
 * <p>Runs on the main thread of its own JVM.
 */
final class Supervisor {
    /** Removed, because an agent or a second collector meant for {@code lock} or CMD would break this JVM's start. */
    private static final List<String> JVM_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private static final long POLL_MS = 20;

    private final ProcessTree tree = new ProcessTree();
    private final SupervisorState state;
    private final long parentPid;
    private final long graceNs;
    private final long leadNs;
    private volatile boolean isStarted;

    private Supervisor(final SupervisorState state, final long parentPid, final long graceNs, final long leadNs) {
        this.state = state;
        this.parentPid = parentPid;
        this.graceNs = graceNs;
        this.leadNs = leadNs;
    }

    /** Returns a builder for a supervisor process, as the caller's child, that runs the command stored in the state. */
    static ProcessBuilder builder(final SupervisorState state, final StopTimes times) {
        final List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        line.addAll(List.of(
                "-Xms4m",
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:CompileThresholdScaling=3",
                "-XX:-UsePerfData",
                "-Xlog:disable",
                "--enable-native-access=ALL-UNNAMED",
                UserCommand.JVM_FLAG));
        line.addAll(List.of("-cp", System.getProperty("java.class.path"), Supervisor.class.getName()));
        line.addAll(List.of(
                state.file().toString(),
                Long.toString(ProcessHandle.current().pid()),
                Long.toString(times.graceNs()),
                Long.toString(times.leadNs())));
        final ProcessBuilder builder = new ProcessBuilder(line).inheritIO();
        JVM_VARIABLES.forEach(builder.environment()::remove);
        return builder;
    }

    /**
     * Runs CMD.
     *
     * @param args state file, id of the parent, grace period and {@link StopTimes#leadNs} in nanoseconds
     * @throws InterruptedException never: nothing interrupts the main thread
     */
    public static void main(final String[] args) throws InterruptedException {
        try {
            final SupervisorState state = new SupervisorState(Path.of(args[0]));
            state.unlink();
            final Supervisor supervisor =
                    new Supervisor(state, Long.parseLong(args[1]), Long.parseLong(args[2]), Long.parseLong(args[3]));
            System.exit(supervisor.run(UserCommand.decode(state.command())));
        } catch (final IOException refused) {
            System.err.println("fencegate: CMD cannot be run: " + refused.getMessage());
            System.exit(ExitCode.COMMAND_NOT_EXECUTABLE.code());
        }
    }

    private int run(final UserCommand command) throws IOException, InterruptedException {
        final SignalDelivery delivery = new SignalDelivery();
        SignalForwarder.NUMBERS.forEach((name, number) -> Signals.handle(name, () -> {
            if (isStarted) {
                delivery.onOwnSignal(number);
            } else {
                state.addSignal(number);
            }
        }));
        final long signals = state.get(Slot.SIGNALS);
        if (signals != 0 || mustStop()) {
            delivery.abandon();
            return signals != 0
                    ? SignalForwarder.SIGNAL_BASE + Long.numberOfTrailingZeros(signals)
                    : ExitCode.REFUSED.code();
        }
        final Process process = start(command, delivery);
        while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS) && !mustStop()) {
            delivery.deliver(state.set(Slot.SIGNALS, 0), process);
            tree.reapOrphans();
        }
        final long stoppedNs = System.nanoTime();
        final BooleanSupplier isGraceOver = () -> System.nanoTime() - stoppedNs >= graceNs || leftNs() <= 0;
        final ProcessTree.Outcome outcome;
        if (process.isAlive()) {
            delivery.abandon();
            outcome = tree.terminate(isGraceOver);
        } else {
            outcome = tree.terminate(isGraceOver, delivery.finish(leftNs() - leadNs));
        }
        state.set(Slot.OUTCOME, outcome.ordinal() + 1);
        return outcome == ProcessTree.Outcome.SURVIVED && process.isAlive()
                ? ExitCode.REFUSED.code()
                : process.waitFor();
    }

    private Process start(final UserCommand command, final SignalDelivery delivery)
            throws IOException, InterruptedException {
        final Process process;
        try {
            process = tree.start(command::start);
        } catch (final IOException refused) {
            delivery.abandon();
            throw refused;
        }
        isStarted = true;
        // CMD keeps the terminal and the process group; a SIGKILL or SIGSTOP to that group must not reach this process.
        ProcessCalls.leaveSession();
        delivery.onStarted();
        return process;
    }

    private boolean mustStop() {
        if (leftNs() <= leadNs) {
            state.set(Slot.EXPIRED, 1);
            return true;
        }
        return state.get(Slot.STOP) != 0 || isOrphaned();
    }

    private long leftNs() {
        return state.get(Slot.DEADLINE_NS) - System.nanoTime();
    }

    private boolean isOrphaned() {
        return ProcessHandle.current()
                .parent()
                .filter(parent -> parent.pid() == parentPid)
                .isEmpty();
    }
}
