package io.fencegate.verification.harness;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.process.ChildProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Runs a command again in a private mount namespace, which disappears with its last process.
 */
public final class MountNamespace {
    /** Holds every file of an isolated command, on a tmpfs that only the command can see. */
    public static final Path ROOT = Path.of("/run/fencegate");

    private static final List<String> UNSHARE = List.of("unshare", "--mount", "--propagation", "private");
    private static final List<Path> DEVICES = List.of(Path.of("/dev/fuse"), Path.of("/dev/loop-control"));

    /**
     * The kernel kills all servers when the first process of the PID namespace ends. That is a shell which waits for the
     * command, because it could not be paused itself. A JVM has IPv6 only if an interface is up when it starts.
     */
    private static final List<String> ISOLATED = List.of(
            "--net",
            "--pid",
            "--fork",
            "--kill-child",
            "--mount-proc",
            "sh",
            "-c",
            "(ip link set lo up && exec \"$@\"); exit $?",
            "sh");

    /** The heap holds the whole history. A performance data file would be named after PID 2 and collide. */
    private static final List<String> ISOLATED_JVM_FLAGS =
            List.of("-Xmx4g", "-XX:-UsePerfData", "-XX:TieredStopAtLevel=1");

    private MountNamespace() {}

    /** Returns why nothing can be mounted here, or null if it can. */
    public static String obstacle() {
        for (final Path device : DEVICES) {
            if (!Files.isWritable(device)) {
                return device + " is missing or not writable";
            }
        }
        final List<String> probe = new ArrayList<>(UNSHARE);
        probe.addAll(List.of("mount", "-t", "tmpfs", "probe", "/mnt"));
        return Shell.failure(probe.toArray(String[]::new));
    }

    /**
     * Runs a parsed command again, with {@code --inside}, and returns its exit code.
     *
     * @throws CommandException NOT_REACHABLE if nothing can be mounted
     */
    static int run(final Terminal terminal, final CommandSpec spec) {
        final String obstacle = obstacle();
        if (obstacle != null) {
            throw new CommandException(
                    ExitCode.NOT_REACHABLE, "SKIPPED: cannot mount file systems on this machine: " + obstacle);
        }
        return run(terminal, spec, List.of(), List.of());
    }

    /** Like {@link #run(Terminal, CommandSpec)}, in private network and PID namespaces too. */
    static int runIsolated(final Terminal terminal, final CommandSpec spec) {
        return run(terminal, spec, ISOLATED, ISOLATED_JVM_FLAGS);
    }

    /**
     * Called first by a command that {@link #runIsolated} has started. Makes it end with its parent, and creates
     * {@link #ROOT} and private shared memory.
     *
     * @throws CommandException USAGE if it was started in another way
     */
    static void enterIsolated() {
        if (ProcessHandle.current().pid() != 2) {
            throw new CommandException(ExitCode.USAGE, "--inside is for internal use; leave it out");
        }
        endWithParent();
        Shell.run("mount", "-t", "tmpfs", "run", "/run");
        Shell.run("mount", "-t", "tmpfs", "shm", "/dev/shm");
        Shell.run("mkdir", ROOT.toString());
    }

    private static int run(
            final Terminal terminal,
            final CommandSpec spec,
            final List<String> unshareOptions,
            final List<String> jvmFlags) {
        final List<String> command = new ArrayList<>(UNSHARE);
        command.addAll(unshareOptions);
        command.add(Shell.JAVA);
        command.addAll(ChildProcess.flags());
        command.addAll(jvmFlags);
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add(spec.root().userObject().getClass().getName());
        command.addAll(spec.root().commandLine().getParseResult().originalArgs());
        command.add("--inside");
        try {
            final Process process = new ProcessBuilder(command).start();
            final Thread errors =
                    new Thread(() -> pass(process.getErrorStream(), terminal.errWriter()::println), "what-it-says");
            errors.start();
            pass(process.getInputStream(), terminal::print);
            errors.join();
            return process.waitFor();
        } catch (final IOException failed) {
            throw new CommandException(ExitCode.IMPOSSIBLE, "cannot start a process: " + failed.getMessage());
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CommandException(ExitCode.NOT_REACHABLE, "interrupted");
        }
    }

    private static void pass(final InputStream from, final Consumer<String> to) {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(from, StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                to.accept(line);
            }
        } catch (final IOException ended) {
            to.accept("cannot read the child process's output: " + ended.getMessage());
        }
    }

    /** Ends this process when its parent is gone. */
    static void endWithParent() {
        final Thread watcher = new Thread(
                () -> {
                    pass(System.in, line -> {});
                    Runtime.getRuntime().halt(ExitCode.NOT_REACHABLE.code());
                },
                "end-of-parent");
        watcher.setDaemon(true);
        watcher.start();
    }

    /** Copies a directory to a place that outlives the namespace, and returns the copy. */
    public static Path rescue(final Path directory) {
        try {
            final Path copy = Files.createTempDirectory("fencegate-broken-");
            final boolean isCopied = Shell.tryRun("cp", "-r", "--sparse=always", directory.toString(), copy.toString());
            return isCopied ? copy.resolve(directory.getFileName()) : directory;
        } catch (final IOException failed) {
            throw new CommandException(
                    ExitCode.IMPOSSIBLE, "cannot copy: dir=" + directory + " " + failed.getMessage());
        }
    }
}
