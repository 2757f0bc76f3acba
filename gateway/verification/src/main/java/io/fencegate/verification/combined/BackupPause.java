package io.fencegate.verification.combined;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.deployment.Invocation;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Stops a backup's process between two of its steps, which last only milliseconds. Not thread-safe. */
final class BackupPause {
    /** The files that a backup creates, in order. */
    static final List<String> STEPS = List.of("writer.role", "fence-", "checkpoint-", "gen-");

    private final String pid;

    /** Waits until the backup into a target has created a file with a prefix, or has ended, and stops it. */
    BackupPause(final Invocation backup, final Path target, final String prefix, final Path logs) {
        pid = Long.toString(backup.process().pid());
        final Path copy = target.resolve("incomplete/journal");
        // Starting kill(1) would take longer than the step, so a shell is kept waiting.
        try (ChildProcess shell = ChildProcess.startCommand(
                "pause", logs, List.of("sh", "-c", "read pid; kill -STOP $pid; echo stopped"))) {
            Await.working(() -> 0, () -> hasEntry(copy, prefix) || backup.hasEnded(), "the backup to begin");
            shell.send(pid);
            shell.await(60_000);
        }
    }

    private static boolean hasEntry(final Path directory, final String prefix) {
        final String[] names = directory.toFile().list();
        return names != null && Stream.of(names).anyMatch(name -> name.startsWith(prefix));
    }

    /** Lets the backup go on. */
    void resume() {
        Shell.tryRun("kill", "-CONT", pid);
    }
}
