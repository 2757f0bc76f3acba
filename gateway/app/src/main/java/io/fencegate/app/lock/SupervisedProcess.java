package io.fencegate.app.lock;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.exec.UserCommand;
import io.fencegate.app.lock.SupervisorState.Slot;
import io.fencegate.assembly.report.FailureText;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * The user's program, which runs under a {@link Supervisor} while a lease is held. It has this process's standard
 * streams and process group, so Ctrl-C and job control reach it directly. If either this process or the supervisor is
 * killed, the other one terminates the program's process tree.
 *
 * <p>Not thread-safe, except for {@link #forward}.
 */
final class SupervisedProcess {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final ProcessTree tree;
    private final SupervisorState state;
    private final Process supervisor;
    private final StopTimes times;

    private SupervisedProcess(
            final ProcessTree tree, final SupervisorState state, final Process supervisor, final StopTimes times) {
        this.tree = tree;
        this.state = state;
        this.supervisor = supervisor;
        this.times = times;
    }

    /**
     * Starts the supervisor, which starts the program.
     *
     * @param tree an empty tree, which the new processes join
     * @param deadlineNs as for {@link #allowUntil}
     * @throws CommandException COMMAND_NOT_EXECUTABLE if the supervisor cannot be started
     */
    static SupervisedProcess start(
            final ProcessTree tree, final UserCommand command, final StopTimes times, final long deadlineNs) {
        SupervisorState state = null;
        try {
            state = SupervisorState.create(command.encode());
            state.set(Slot.DEADLINE_NS, deadlineNs - times.marginNs());
            return new SupervisedProcess(tree, state, tree.start(Supervisor.builder(state, times)::start), times);
        } catch (final IOException refused) {
            if (state != null) {
                state.unlink();
            }
            throw new CommandException(
                    ExitCode.COMMAND_NOT_EXECUTABLE,
                    "CMD cannot be run: " + FailureText.describe(refused) + "; the lease was released");
        }
    }

    /** Sets the {@link System#nanoTime} by which the program must have ended, even if this process is paused. */
    void allowUntil(final long deadlineNs) {
        state.set(Slot.DEADLINE_NS, deadlineNs - times.marginNs());
    }

    /** Returns whether the program was terminated because its deadline was near. */
    boolean hasExpired() {
        return state.get(Slot.EXPIRED) != 0;
    }

    /** Returns whether the time for SIGKILL has come. */
    boolean isOverdue() {
        return System.nanoTime() - state.get(Slot.DEADLINE_NS) > 0;
    }

    /** Waits briefly, and returns whether the supervisor has exited. */
    boolean await() {
        return await(POLL_NS);
    }

    /** Returns the program's exit code, or 128 plus the signal that killed it. */
    int exitCode() {
        return supervisor.exitValue();
    }

    /** Has a signal, named without SIG, {@linkplain SignalDelivery delivered} only to the program, which may want to stop
     * its workers in order. */
    void forward(final String signal) {
        state.addSignal(SignalForwarder.NUMBERS.get(signal));
    }

    /** Terminates the rest of the process tree, and returns which signals that needed. */
    ProcessTree.Outcome stop() {
        final long stoppedNs = System.nanoTime();
        state.set(Slot.STOP, 1);
        // The lease is not renewed meanwhile, so neither a paused supervisor nor the grace period may outlast it.
        final long leftNs = state.get(Slot.DEADLINE_NS) - stoppedNs;
        await(Math.min(times.graceNs() + 2 * ProcessTree.KILL_TIMEOUT_NS, leftNs + times.marginNs() / 2));
        state.unlink();
        final int reported = (int) state.get(Slot.OUTCOME);
        if (reported != 0) {
            return ProcessTree.Outcome.values()[reported - 1];
        }
        final long allowedNs = Math.min(times.graceNs(), leftNs);
        return tree.terminate(() -> System.nanoTime() - stoppedNs >= allowedNs);
    }

    private boolean await(final long timeoutNs) {
        try {
            return supervisor.waitFor(timeoutNs, TimeUnit.NANOSECONDS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return !supervisor.isAlive();
        }
    }
}
