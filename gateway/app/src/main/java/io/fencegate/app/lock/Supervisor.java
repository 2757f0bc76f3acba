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
        SignalForwarder.NUMBERS.forEach((name, number) -> Signals.handle(name, () -> {
            if (!isStarted) {
                state.addSignal(number);
            }
        }));
        final long signals = state.get(Slot.SIGNALS);
        if (signals != 0) {
            return SignalForwarder.SIGNAL_BASE + Long.numberOfTrailingZeros(signals);
        }
        if (mustStop()) {
            return ExitCode.REFUSED.code();
        }
        final Process process = tree.start(command::start);
        isStarted = true;
        // CMD keeps the terminal and the process group; a SIGKILL or SIGSTOP to that group must not reach this process.
        ProcessCalls.leaveSession();
        while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS) && !mustStop()) {
            forwardSignals(process);
            tree.reapOrphans();
        }
        final long stoppedNs = System.nanoTime();
        final ProcessTree.Outcome outcome =
                tree.terminate(() -> System.nanoTime() - stoppedNs >= graceNs || leftNs() <= 0);
        state.set(Slot.OUTCOME, outcome.ordinal() + 1);
        return outcome == ProcessTree.Outcome.SURVIVED && process.isAlive()
                ? ExitCode.REFUSED.code()
                : process.waitFor();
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

    private void forwardSignals(final Process process) throws InterruptedException {
        for (long signals = state.set(Slot.SIGNALS, 0); signals != 0; signals &= signals - 1) {
            try {
                new ProcessBuilder(
                                "/bin/sh", "-c", "kill -" + Long.numberOfTrailingZeros(signals) + " " + process.pid())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor();
            } catch (final IOException noShell) {
                process.destroy();
            }
        }
    }
}
