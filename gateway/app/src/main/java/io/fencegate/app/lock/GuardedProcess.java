package io.fencegate.app.lock;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Failures;
import io.fencegate.app.exec.UserCommand;
import io.fencegate.app.lock.SupervisorState.Slot;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * The program that runs while a lease is held, under a {@link Supervisor}. It has our standard streams and our process
 * group, so that Ctrl-C and job control reach it as if it had been started without us. If either this process or the
 * supervisor is killed, the other one ends the program's process tree.
 *
 * <p>One thread; {@link #pass} any.
 */
final class GuardedProcess {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final ProcessTree tree;
    private final SupervisorState state;
    private final Process supervisor;
    private final long graceNs;

    private GuardedProcess(
            final ProcessTree tree, final SupervisorState state, final Process supervisor, final long graceNs) {
        this.tree = tree;
        this.state = state;
        this.supervisor = supervisor;
        this.graceNs = graceNs;
    }

    /**
     * Starts it.
     *
     * @param tree empty; takes the processes
     * @param command to run
     * @param graceNs between SIGTERM and SIGKILL
     * @param deadlineNs as for {@link #allowUntil}
     * @return the process
     * @throws CommandException COMMAND_NOT_EXECUTABLE if the supervisor cannot be started
     */
    static GuardedProcess start(
            final ProcessTree tree, final UserCommand command, final long graceNs, final long deadlineNs) {
        SupervisorState state = null;
        try {
            state = SupervisorState.create(command.encode());
            state.set(Slot.DEADLINE_NS, deadlineNs);
            return new GuardedProcess(tree, state, tree.start(Supervisor.builder(state, graceNs)::start), graceNs);
        } catch (final IOException refused) {
            if (state != null) {
                state.unlink();
            }
            throw new CommandException(
                    ExitCode.COMMAND_NOT_EXECUTABLE,
                    "CMD cannot be run: " + Failures.describe(refused) + "; the lease was released");
        }
    }

    /** Lets it run until a time of {@link System#nanoTime}, at which it is ended even if this process is paused. */
    void allowUntil(final long deadlineNs) {
        state.set(Slot.DEADLINE_NS, deadlineNs);
    }

    /** Whether it was ended because its deadline passed. */
    boolean hasExpired() {
        return state.get(Slot.EXPIRED) != 0;
    }

    /** Waits a moment, and returns whether the supervisor has exited. */
    boolean await() {
        return await(POLL_NS);
    }

    /** How it ended. @return its exit code, or 128 and the signal that ended it */
    int exitCode() {
        return supervisor.exitValue();
    }

    /** Passes a signal, named without SIG, to the program alone, which may want to stop its workers in order. */
    void pass(final String signal) {
        state.addSignal(PassedSignals.NUMBERS.get(signal));
    }

    /** Ends whatever is left of its process tree, and returns what that took. */
    ProcessTree.Ending stop() {
        final long stoppedNs = System.nanoTime();
        state.set(Slot.STOP, 1);
        await(graceNs + 2 * ProcessTree.KILL_TIMEOUT_NS);
        state.unlink();
        final int reported = (int) state.get(Slot.ENDING);
        if (reported != 0) {
            return ProcessTree.Ending.values()[reported - 1];
        }
        // The lease is not renewed meanwhile, so the grace period must not outlast it.
        final long allowedNs = Math.min(graceNs, state.get(Slot.DEADLINE_NS) - stoppedNs);
        return tree.end(() -> System.nanoTime() - stoppedNs >= allowedNs);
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
