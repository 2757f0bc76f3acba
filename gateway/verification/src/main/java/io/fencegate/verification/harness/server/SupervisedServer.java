package io.fencegate.verification.harness.server;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.ServerProcess;
import io.fencegate.assembly.config.Setting;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A server process, and the faults that can hit it. While a {@link Supervisor} watches it, it is restarted as its
 * systemd unit would restart it. Not thread-safe.
 */
public class SupervisedServer {
    /** RestartSec of the shipped units. */
    private static final long RESTART_DELAY_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long STOP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long READY_TIMEOUT_MS = 60_000;
    private static final String READY = "READY";

    private final String name;
    private final Path logs;
    private final List<String> command;
    private List<String> options;

    private Set<ExitCode> toleratedExits = Set.of();
    private ChildProcess process;
    private String readyLine;
    private boolean isWanted;
    private long logOffset;
    private long exitedNs;
    private boolean isRestartDue;

    /**
     * Creates a stopped server that runs a command.
     *
     * @param logs the directory for its log
     * @param firstStartOptions added to the command at the first start only
     */
    public SupervisedServer(
            final String name, final Path logs, final List<String> command, final List<String> firstStartOptions) {
        this.name = name;
        this.logs = logs;
        this.command = command;
        options = firstStartOptions;
    }

    /** Starts a new process without waiting for it. */
    public void start() {
        isRestartDue = false;
        logOffset = log().toFile().length();
        process = ChildProcess.startCommand(
                name, logs, Stream.concat(command.stream(), options.stream()).toList());
        options = List.of();
        readyLine = null;
        isWanted = true;
    }

    /**
     * Restarts the server if it has exited with 6.
     *
     * @throws CommandException VIOLATION if it exited with any other code that is not tolerated
     */
    public void supervise() {
        if (isRestartDue && System.nanoTime() - exitedNs > RESTART_DELAY_NS) {
            start();
        } else if (isWanted && !process.isAlive()) {
            final int code = process.exitCode();
            kill();

            exitedNs = System.nanoTime();
            isRestartDue = code == ExitCode.LOST.code();
            if (!isRestartDue && toleratedExits.stream().noneMatch(exit -> exit.code() == code)) {
                throw Checks.violation(name + " exited with " + code + "; its log ends: " + logTail());
            }
        }
    }

    /**
     * Sends SIGTERM and waits for the exit.
     *
     * @throws CommandException VIOLATION unless the server exits with 0 within 30 s, which is ample without a crowd of clients
     */
    public void stop() {
        final long deadlineNs = System.nanoTime() + STOP_TIMEOUT_NS;
        ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroy);
        Await.until(name + " to exit", () -> !isAlive() || System.nanoTime() - deadlineNs > 0);
        kill();
        if (process.exitCode() != 0) {
            throw Checks.violation(
                    name + " exited with " + process.exitCode() + " after SIGTERM; its log ends: " + logTail());
        }
    }

    /** Like {@link #stop()} if that is asked for and the server is ready. Otherwise kills it, unless it is down. */
    public void stop(final boolean isClean) {
        if (isClean && isReady()) {
            stop();
        } else if (!isDown()) {
            kill();
        }
    }

    /** Sends SIGKILL, waits for the exit, and cancels a restart that is due. */
    public void kill() {
        isRestartDue = false;
        isWanted = false;
        process.kill();
    }

    /** Sends SIGKILL with one command, so that no server sees another one fail, and waits for the exits. */
    public static void killTogether(final List<? extends SupervisedServer> servers) {
        final Stream<String> pids =
                servers.stream().map(server -> Long.toString(server.process().pid()));
        Shell.run(Stream.concat(Stream.of("kill", "-KILL"), pids).toArray(String[]::new));
        servers.forEach(SupervisedServer::kill);
    }

    /** Sends SIGSTOP, and waits until every thread has stopped. */
    public void pause() {
        process.suspend();
    }

    /** Sends SIGCONT. */
    public void resume() {
        process.resume();
    }

    /** Runs an action while servers are paused. */
    public static void whilePaused(final List<? extends SupervisedServer> servers, final Runnable action) {
        servers.forEach(SupervisedServer::pause);
        try {
            action.run();
        } finally {
            servers.forEach(SupervisedServer::resume);
        }
    }

    /** Sets the exit codes after which the server stays down without failing the run. */
    public void tolerate(final ExitCode... codes) {
        toleratedExits = Set.of(codes);
    }

    /** Returns whether the server runs and has printed READY. */
    public boolean isReady() {
        try {
            return isAlive() && pollReady();
        } catch (final CommandException justExited) {
            return false;
        }
    }

    /**
     * Returns whether the current process has printed READY.
     *
     * @throws CommandException NOT_REACHABLE if it exited before that
     */
    public boolean pollReady() {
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
     * Waits for the READY line, and returns the value of a client setting in it.
     *
     * @throws CommandException NOT_REACHABLE if the process exits, or prints nothing for a minute
     */
    public String awaitEndpoint(final Setting<?> setting) {
        while (readyLine == null) {
            final String line = process.await(READY_TIMEOUT_MS);
            readyLine = line.startsWith(READY) ? line : null;
        }
        return new ServerProcess(process, readyLine).endpoint(setting);
    }

    /** Returns whether the process exists, running or paused. */
    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Returns whether the server is down and its supervisor will not restart it. */
    public boolean isDown() {
        return !isAlive() && !isWanted && !isRestartDue;
    }

    /** Returns the current or last process. */
    public ChildProcess process() {
        return process;
    }

    /** Returns what the current or last process has logged. */
    public String logOfRun() {
        try (InputStream log = Files.newInputStream(log())) {
            log.skipNBytes(logOffset);
            return new String(log.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns the last lines of {@link #logOfRun}. */
    public List<String> logTail() {
        final List<String> lines = logOfRun().lines().toList();
        return lines.subList(Math.max(0, lines.size() - 3), lines.size());
    }

    private Path log() {
        return logs.resolve(name + ".log");
    }

    @Override
    public String toString() {
        return name;
    }
}
