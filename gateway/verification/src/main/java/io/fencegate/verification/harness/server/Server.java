package io.fencegate.verification.harness.server;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.assembly.output.CommandException;
import java.util.function.Supplier;

/** A server process that can be killed, stopped, paused and started again. Not thread-safe. */
public final class Server {
    private static final String READY = "READY";

    private final Supplier<ChildProcess> launcher;
    private ChildProcess process;
    private String readyLine;
    private boolean isWanted;

    /** Creates a stopped server. The launcher is called for each start. */
    public Server(final Supplier<ChildProcess> launcher) {
        this.launcher = launcher;
    }

    /** Starts a new process without waiting for it. */
    public void start() {
        process = launcher.get();
        readyLine = null;
        isWanted = true;
    }

    /**
     * Returns whether the current process has printed its READY line.
     *
     * @throws CommandException NOT_REACHABLE if it exited before that
     */
    public boolean isReady() {
        while (readyLine == null) {
            final String line = process.poll();
            if (line == null) {
                return false;
            }
            readyLine = line.startsWith(READY) ? line : null;
        }
        return true;
    }

    /**
     * Waits for the READY line and returns it.
     *
     * @throws CommandException NOT_REACHABLE if the process exits, or prints nothing for a minute
     */
    public String awaitReady() {
        while (readyLine == null) {
            final String line = process.await(60_000);
            readyLine = line.startsWith(READY) ? line : null;
        }
        return readyLine;
    }

    /** Sends SIGKILL and waits for the exit. */
    public void kill() {
        isWanted = false;
        process.kill();
    }

    /** Sends SIGTERM and waits for the exit. */
    public void stop() {
        isWanted = false;
        process.close();
    }

    /** Returns whether the process exists, running or paused. */
    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Returns whether the process has exited without being killed or stopped. */
    public boolean hasExited() {
        return isWanted && !process.isAlive();
    }

    /** Returns the current or last process. */
    public ChildProcess process() {
        return process;
    }
}
