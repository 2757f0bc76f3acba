package io.fencegate.verification.harness.server;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.assembly.output.CommandException;
import io.fencegate.assembly.output.ExitCode;
import io.fencegate.verification.harness.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A server with a supervisor that acts as its systemd unit does. Not thread-safe. */
public class SupervisedServer {
    /** RestartSec of the shipped units. */
    private static final long RESTART_DELAY_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long STOP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final String name;
    private final Path logs;
    private final Supplier<ChildProcess> launcher;
    private final Server server = new Server(this::launch);
    private final List<Integer> exits = new ArrayList<>();

    private Set<ExitCode> toleratedExits = Set.of();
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
        this(name, logs, launcherOf(name, logs, command, firstStartOptions));
    }

    /** Creates a stopped server. The launcher is called for each start, and must log to {@code NAME.log} in {@code logs}. */
    @SuppressWarnings("this-escape")
    public SupervisedServer(final String name, final Path logs, final Supplier<ChildProcess> launcher) {
        this.name = name;
        this.logs = logs;
        this.launcher = launcher;
    }

    private static Supplier<ChildProcess> launcherOf(
            final String name, final Path logs, final List<String> command, final List<String> firstStartOptions) {
        final List<String> options = new ArrayList<>(firstStartOptions);
        return () -> {
            final List<String> all =
                    Stream.concat(command.stream(), options.stream()).toList();
            options.clear();
            return ChildProcess.startCommand(name, logs, all);
        };
    }

    private ChildProcess launch() {
        isRestartDue = false;
        logOffset = log().toFile().length();
        return launcher.get();
    }

    /**
     * Restarts the server if it has exited with 6.
     *
     * @throws CommandException VIOLATION if it exited with any other code that is not tolerated
     */
    public void supervise() {
        if (isRestartDue && System.nanoTime() - exitedNs > RESTART_DELAY_NS) {
            server.start();
        } else if (server.hasExited()) {
            final int code = server.process().exitCode();
            server.kill();
            exits.add(code);
            exitedNs = System.nanoTime();
            isRestartDue = code == ExitCode.LOST.code();
            if (!isRestartDue && toleratedExits.stream().noneMatch(exit -> exit.code() == code)) {
                throw new CommandException(
                        ExitCode.VIOLATION, name + " exited with " + code + "; its log ends: " + logTail());
            }
        }
    }

    /**
     * Sends SIGTERM and waits for the exit.
     *
     * @throws CommandException VIOLATION unless the server exits with 0 within the units' TimeoutStopSec
     */
    public void stop() {
        final long deadlineNs = System.nanoTime() + STOP_TIMEOUT_NS;
        ProcessHandle.of(server.process().pid()).ifPresent(ProcessHandle::destroy);
        Await.until(name + " to exit", () -> !server.isAlive() || System.nanoTime() - deadlineNs > 0);
        server.kill();
        if (server.process().exitCode() != 0) {
            throw new CommandException(
                    ExitCode.VIOLATION,
                    name + " exited with " + server.process().exitCode() + " after SIGTERM; its log ends: "
                            + logTail());
        }
    }

    /** Sends SIGKILL, and cancels a restart that is due. */
    public void kill() {
        isRestartDue = false;
        server.kill();
    }

    /** Sets the exit codes after which the server stays down without failing the run. */
    public void tolerate(final ExitCode... codes) {
        toleratedExits = Set.of(codes);
    }

    /** Returns whether the server runs and has printed READY. */
    public boolean isReady() {
        try {
            return server.isAlive() && server.isReady();
        } catch (final CommandException justExited) {
            return false;
        }
    }

    /** Returns whether the server is down and its supervisor will not restart it. */
    public boolean isDown() {
        final boolean isAlive = server.isAlive();
        return !isAlive && !server.hasExited() && !isRestartDue;
    }

    /** Returns and forgets the codes with which the server has exited by itself. */
    public List<Integer> takeExits() {
        final List<Integer> taken = List.copyOf(exits);
        exits.clear();
        return taken;
    }

    /** Returns the process. */
    public Server server() {
        return server;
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

    private List<String> logTail() {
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
