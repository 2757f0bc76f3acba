package io.fencegate.verification.network;

import io.fencegate.assembly.output.CommandException;
import io.fencegate.verification.harness.Shell;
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
final class Evidence {
    private static final long DUMP_MS = 1_000;

    private Evidence() {}

    /** Writes a thread dump of each running member beside its log. */
    static void dumpThreads(final Deployment deployment) {
        final List<Member> running = deployment.members().stream()
                .filter(member -> member.isAlive())
                .toList();
        running.forEach(member -> Shell.tryRun(
                "kill", "-QUIT", Long.toString(member.process().pid())));
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(DUMP_MS));
        for (final Member member : running) {
            final List<String> lines = new ArrayList<>();
            try {
                for (String line = member.process().poll();
                        line != null;
                        line = member.process().poll()) {
                    lines.add(line);
                }
            } catch (final CommandException exited) {
                lines.add(exited.getMessage());
            }
            try {
                Files.write(Deployment.ROOT.resolve("log").resolve(member + ".threads"), lines);
            } catch (final IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }

    /** Copies the members' logs, disks and counters. */
    static void saveFiles(final Path directory) {
        Shell.tryRun("cp", "-r", "--sparse=always", Deployment.ROOT + "/.", directory.toString());
    }

    static void saveHistory(final History history, final Path directory) {
        try {
            history.write(directory.resolve("history"));
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
