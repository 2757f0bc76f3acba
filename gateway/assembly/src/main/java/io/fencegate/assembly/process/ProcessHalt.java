package io.fencegate.assembly.process;

import io.fencegate.assembly.output.CommandException;
import io.fencegate.assembly.output.ExitCode;
import io.fencegate.assembly.output.FailureText;
import io.fencegate.assembly.output.ServerLog;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Halts this process after a fatal error. No other thread or shutdown hook can then write to a journal whose state is
 * unknown, and the next start recovers. It frees the process's shared memory first.
 *
 * <p>Thread-safe.
 */
public final class ProcessHalt {
    private static final AtomicBoolean STOPPED = new AtomicBoolean();
    private static final List<Runnable> ON_DRIVER_LOST = new CopyOnWriteArrayList<>();

    private static final List<Path> DIRECTORIES = new CopyOnWriteArrayList<>();

    private static volatile DiskGuard disks = new DiskGuard(List.of());

    private ProcessHalt() {}

    /** Makes an uncaught exception in any thread halt the process. */
    public static void haltOnUncaughtException() {
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> halt(ExitCode.IMPOSSIBLE, "thread=" + thread.getName(), failure));
    }

    /** Has a halt that a full disk explains name that disk, and ask for a restart. Closing cancels that. */
    public static AutoCloseable explainWith(final DiskGuard guard) {
        disks = guard;
        return () -> disks = new DiskGuard(List.of());
    }

    /** Adds a bounded step to a halt for a lost media driver, which leaves the journal sound. Closing removes it. */
    public static AutoCloseable onDriverLost(final Runnable step) {
        ON_DRIVER_LOST.add(step);
        return () -> ON_DRIVER_LOST.remove(step);
    }

    /** Has a halt remove a directory in shared memory that is not a media driver's. Closing cancels that. */
    public static AutoCloseable removeAtHalt(final Path directory) {
        DIRECTORIES.add(directory);
        return () -> DIRECTORIES.remove(directory);
    }

    /**
     * Frees the shared memory of a process that is about to end without closing its components. Their failures no longer
     * cause a halt.
     */
    static void abandon() {
        STOPPED.set(true);
        OwnDrivers.find().forEach(OwnDrivers::remove);
        DIRECTORIES.forEach(OwnDrivers::remove);
    }

    /**
     * Logs the reason on one line, and halts the process. Only the first call does so; later ones return.
     *
     * @param where which component failed
     * @param failure the cause; may be null
     */
    public static void halt(final ExitCode exitCode, final String where, final Throwable failure) {
        if (STOPPED.compareAndSet(false, true)) {
            int status = exitCode.code();
            try {
                final String cause = FailureText.describe(failure);
                final Optional<CommandException> full = disks.explain(exitCode, where + " " + cause);
                if (full.isPresent()) {
                    status = full.get().exitCode().code();
                    logErrorsAndReason("stopped: " + full.get().getMessage() + " exit=" + status);
                } else {
                    logErrorsAndReason("stopped: " + where + " exit=" + status + " " + cause);
                }
                if (exitCode == ExitCode.LOST) {
                    ON_DRIVER_LOST.forEach(Runnable::run);
                }
            } finally {
                freeAndHalt(status);
            }
        }
    }

    private static void freeAndHalt(final int status) {
        try {
            abandon();
        } finally {
            Runtime.getRuntime().halt(status);
        }
    }

    /** The error logs go with the shared memory. The reason is the last line. */
    private static void logErrorsAndReason(final String reason) {
        try {
            OwnDrivers.find().forEach(OwnDrivers::logErrors);
        } finally {
            ServerLog.writeLast(reason);
        }
    }
}
