package io.fencegate.app.process;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.assembly.config.EnvironmentSettings;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A child process, by default a JVM with this one's flags. It reads requests from standard input and writes responses
 * to standard output, one per line. Its standard error goes to a log file. It must exit when its standard input ends,
 * so that it never outlives this process.
 *
 * <p>Not thread-safe, but a shutdown hook may call {@link #kill} and {@link #close}.
 */
public final class ChildProcess implements AutoCloseable {
    private static final long END_TIMEOUT_SECONDS = 5;
    private static final long STOP_POLL_INTERVAL_NS = 1_000_000;

    private final String name;
    private final Path log;
    private final Process process;
    private final OutputStream input;
    private final LineReader output;

    private ChildProcess(final String name, final Path log, final Process process) {
        this.name = name;
        this.log = log;
        this.process = process;
        input = process.getOutputStream();
        output = new LineReader(process.getInputStream(), "output-of-" + name);
    }

    /**
     * Starts a JVM, without waiting until it is ready.
     *
     * @param name the name of the process and of its log
     * @param directory the directory for the log
     * @param main the main class and its arguments
     */
    public static ChildProcess start(
            final String name, final Path directory, final List<String> flags, final List<String> main) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags);
        command.add("-cp");
        command.add(System.getProperty("java.class.path"));
        command.addAll(main);
        return startCommand(name, directory, command);
    }

    /** Like {@link #start}, for any program and its arguments. */
    public static ChildProcess startCommand(final String name, final Path directory, final List<String> command) {
        try {
            final Path log = Files.createDirectories(directory).resolve(name + ".log");
            final ProcessBuilder builder =
                    new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
            // The caller's settings may name a real deployment's journal or ports.
            EnvironmentSettings.removeFrom(builder.environment());
            return new ChildProcess(name, log, builder.start());
        } catch (final IOException failed) {
            throw new CommandException(
                    ExitCode.IMPOSSIBLE, "cannot start a process: name=" + name + " reason=" + failed.getMessage());
        }
    }

    /** Returns this JVM's flags, except for agents, such as a debugger's, which belong to one process. */
    public static List<String> flags() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> !flag.startsWith("-agentlib")
                        && !flag.startsWith("-javaagent")
                        && !flag.startsWith("-agentpath"))
                .toList();
    }

    public String name() {
        return name;
    }

    public long pid() {
        return process.pid();
    }

    /** Writes a line to the process's standard input. The pipe buffers it while the process is paused. */
    public void send(final String line) {
        try {
            input.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            input.flush();
        } catch (final IOException gone) {
            throw lost("cannot write to its standard input: " + gone.getMessage());
        }
    }

    /**
     * Waits for the next line of output.
     *
     * @throws CommandException NOT_REACHABLE if the process has exited, or the timeout passes
     */
    public String await(final long timeoutMs) {
        return next(timeoutMs).orElseThrow(() -> lost("no output for " + timeoutMs + " ms"));
    }

    /**
     * Returns the next unread line of output, or null if there is none.
     *
     * @throws CommandException NOT_REACHABLE if the process has exited
     */
    public String poll() {
        return next(0).orElse(null);
    }

    /** Returns whether the process exists; it may be paused. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the exit code of a process that has exited. */
    public int exitCode() {
        return process.exitValue();
    }

    /** Pauses the process with SIGSTOP, as a long garbage collection would, and waits until all its threads stop. */
    public void suspend() {
        signal("STOP");
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(END_TIMEOUT_SECONDS);
        while (!isStopped()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw lost("it did not stop after kill -STOP");
            }
            LockSupport.parkNanos(STOP_POLL_INTERVAL_NS);
        }
    }

    /** When kill returns, the signal is only sent; a thread on a busy core may still be running. */
    private boolean isStopped() {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid()), "task"))) {
            return threads.allMatch(ChildProcess::isThreadStopped);
        } catch (final IOException gone) {
            throw lost("its threads cannot be listed: " + gone.getMessage());
        }
    }

    private static boolean isThreadStopped(final Path thread) {
        try {
            final String stat = Files.readString(thread.resolve("stat"));
            // The state follows the name, which is in parentheses and may contain any character.
            return stat.charAt(stat.lastIndexOf(')') + 2) == 'T';
        } catch (final IOException ended) {
            return true;
        }
    }

    /** Resumes the process with SIGCONT. */
    public void resume() {
        signal("CONT");
    }

    /** Kills the process with SIGKILL, and waits for it to exit. */
    public void kill() {
        process.destroyForcibly();
        awaitEnd();
    }

    /** Sends SIGTERM, resumes the process in case it is paused, and kills it if it does not exit in time. */
    @Override
    public void close() {
        process.destroy();
        if (process.isAlive()) {
            trySignal("CONT");
        }
        if (!awaitEnd()) {
            kill();
        }
    }

    private void signal(final String signal) {
        if (!trySignal(signal)) {
            throw lost("kill -" + signal + " failed");
        }
    }

    private boolean trySignal(final String signal) {
        try {
            final Process kill = new ProcessBuilder("kill", "-" + signal, Long.toString(pid()))
                    .redirectErrorStream(true)
                    .redirectOutput(new File("/dev/null"))
                    .start();
            return kill.waitFor() == 0;
        } catch (final IOException failed) {
            return false;
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean awaitEnd() {
        try {
            return process.waitFor(END_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Optional<String> next(final long timeoutMs) {
        try {
            final Optional<String> line = output.take(timeoutMs);
            if (output.hasEnded()) {
                throw lost("it ended with exit code " + process.waitFor());
            }
            return line;
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw lost("interrupted while waiting for it");
        }
    }

    private CommandException lost(final String reason) {
        return new CommandException(
                ExitCode.NOT_REACHABLE,
                "a process failed: name=" + name + " pid=" + pid() + " reason=" + reason + lastLogLine());
    }

    private String lastLogLine() {
        try {
            final List<String> logged = Files.readAllLines(log);
            return logged.isEmpty() ? "" : "; last log line: " + logged.get(logged.size() - 1);
        } catch (final IOException unreadable) {
            return "";
        }
    }
}
