package io.fencegate.verification.harness.deployment;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.server.SupervisedServer;
import io.fencegate.verification.history.History;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Saves what is needed to diagnose a run before its namespaces disappear. */
public final class Evidence {
    private static final long DUMP_MS = 1_000;

    private Evidence() {}

    /** Writes a thread dump of each running server to a directory. */
    public static void dumpThreads(final List<? extends SupervisedServer> servers, final Path logs) {
        final List<? extends SupervisedServer> running =
                servers.stream().filter(SupervisedServer::isAlive).toList();
        running.forEach(server ->
                Shell.tryRun("kill", "-QUIT", Long.toString(server.process().pid())));
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(DUMP_MS));
        for (final SupervisedServer server : running) {
            final ChildProcess process = server.process();
            final List<String> lines = new ArrayList<>();
            try {
                for (String line = process.poll(); line != null; line = process.poll()) {
                    lines.add(line);
                }
            } catch (final CommandException exited) {
                lines.add(exited.getMessage());
            }
            saveLines(lines, logs.resolve(server + ".threads"));
        }
    }

    /** Copies the logs, disks and counters in a directory to the one of {@code --keep}, unless that is null. */
    public static void saveFiles(final Path from, final Path keep) {
        if (keep != null) {
            Shell.tryRun("cp", "-a", "--sparse=always", from + "/.", keep.toString());
        }
    }

    /** Writes a history to a file. */
    public static void saveHistory(final History history, final Path file) {
        try {
            history.write(file);
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Writes lines to a file. */
    private static void saveLines(final List<String> lines, final Path file) {
        try {
            Files.write(file, lines);
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
