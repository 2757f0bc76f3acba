package io.fencegate.app.process;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.assembly.role.Creation;
import io.fencegate.codecs.internal.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * A temporary deployment on this host: a directory, and the child processes that run in it. No process outlives it.
 *
 * <p>Not thread-safe. A shutdown hook cleans up if it is not closed.
 */
public final class LocalDeployment implements AutoCloseable {
    private static final String MAIN_CLASS = "io.fencegate.app.Fencegate";
    private static final long READY_TIMEOUT_MS = 60_000;

    private final Path directory;
    private final boolean keep;
    private final List<ChildProcess> servers = new CopyOnWriteArrayList<>();
    private final List<ChildProcess> workers = new CopyOnWriteArrayList<>();
    private final List<Path> leftovers = new CopyOnWriteArrayList<>();
    private volatile boolean isClosed;
    private final Thread hook = new Thread(this::cleanUp, "end-of-stage");

    private LocalDeployment(final Path directory, final boolean keep) {
        this.directory = directory;
        this.keep = keep;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /**
     * Creates a deployment without processes.
     *
     * @param keep a new or empty directory that is kept afterwards, or null for a temporary one
     * @param prefix the prefix of the temporary directory's name
     */
    public static LocalDeployment open(final Path keep, final String prefix) {
        try {
            if (keep == null) {
                return new LocalDeployment(Files.createTempDirectory(prefix), false);
            }
            Files.createDirectories(keep);
            try (Stream<Path> entries = Files.list(keep)) {
                if (entries.findAny().isPresent()) {
                    throw new CommandException(
                            ExitCode.USAGE,
                            "the directory is not empty: --keep " + keep + "; choose a new or empty one");
                }
            }
            return new LocalDeployment(keep.toAbsolutePath().normalize(), true);
        } catch (final IOException unusable) {
            throw new CommandException(
                    ExitCode.USAGE, "cannot use the directory: dir=" + keep + " reason=" + unusable.getMessage());
        }
    }

    public Path directory() {
        return directory;
    }

    /** Creates the sequencer, starts it with the given options, and waits until it is ready. */
    public ServerProcess startNewSequencer(final String... options) {
        new Creation(directory).request();
        return startServer(
                "sequencer",
                Stream.concat(Stream.of("sequencer"), Stream.of(options)).toArray(String[]::new));
    }

    /** Starts a server with the given {@code fencegate} arguments, and waits until it is ready. */
    public ServerProcess startServer(final String name, final String... args) {
        return awaitServer(launchServer(name, args));
    }

    /** Starts a server with the given {@code fencegate} arguments, without waiting until it is ready. */
    public ChildProcess launchServer(final String name, final String... args) {
        final List<String> main = new ArrayList<>(List.of(MAIN_CLASS));
        main.addAll(List.of(args));
        main.addAll(List.of("--attached", "--dir", directory.toString()));
        return start(name, ChildProcess.flags(), main, servers);
    }

    /** Waits until a server from {@link #launchServer} is ready. */
    public ServerProcess awaitServer(final ChildProcess process) {
        return new ServerProcess(process, process.await(READY_TIMEOUT_MS));
    }

    /** Starts a worker with the given main class and arguments, and waits until it is ready. */
    public WorkerProcess startWorker(final String name, final Class<?> main, final String... args) {
        final List<String> command = new ArrayList<>(List.of(main.getName()));
        command.addAll(List.of(args));
        final ChildProcess process = start(name, ChildProcess.flags(), command, workers);
        return new WorkerProcess(process, LineMessage.parse(process.await(READY_TIMEOUT_MS)));
    }

    /**
     * Starts a worker with its own JVM flags, without waiting until it is ready.
     *
     * @param main the main class and its arguments
     */
    public ChildProcess launchWorker(final String name, final List<String> flags, final List<String> main) {
        return start(name, flags, main, workers);
    }

    /** Registers a directory to remove after all processes have exited, such as one that a killed process leaves. */
    public void removeAtEnd(final Path path) {
        leftovers.add(path);
    }

    /** Stops every process, and removes the directory unless it is to be kept. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException isEnding) {
            // The shutdown hook cleans up.
            return;
        }
        cleanUp();
    }

    private ChildProcess start(
            final String name, final List<String> flags, final List<String> main, final List<ChildProcess> group) {
        if (isClosed) {
            throw new CommandException(
                    ExitCode.NOT_REACHABLE, "cannot start a process during shutdown: dir=" + directory);
        }
        final ChildProcess process = ChildProcess.start(name, directory.resolve("log"), flags, main);
        group.add(process);
        return process;
    }

    /** Kills the workers, which may be paused and have nothing to save, then closes the servers in reverse order. */
    private void cleanUp() {
        isClosed = true;
        workers.forEach(ChildProcess::kill);
        for (int i = servers.size() - 1; i >= 0; i--) {
            servers.get(i).close();
        }
        leftovers.forEach(LocalDeployment::remove);
        if (!keep) {
            remove(directory);
        }
    }

    private static void remove(final Path directory) {
        try {
            FileTree.delete(directory);
        } catch (final IOException failure) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot remove the directory: dir=" + directory + " reason=" + failure.getMessage());
        }
    }
}
