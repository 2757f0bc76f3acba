package io.fencegate.verification.site;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import java.io.File;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The system's own programs that make and mount file systems.
 *
 * <p>Any thread.
 */
public final class Mounts {
    private static final int TRIES = 3_000;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private Mounts() {}

    /** Runs a program that has to succeed. @param command with its arguments */
    public static void run(final String... command) {
        if (!tryRun(command)) {
            throw new CommandException(ExitCode.USAGE, "command failed: " + String.join(" ", command));
        }
    }

    /** Runs a program that may fail. @param command with its arguments @return whether it succeeded */
    public static boolean tryRun(final String... command) {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(new File("/dev/null"))
                            .start()
                            .waitFor()
                    == 0;
        } catch (final IOException missing) {
            return false;
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Waits for what comes when the kernel has tidied up behind a process. @param due whether it has @param what is awaited */
    public static void await(final BooleanSupplier due, final String what) {
        for (int tries = 0; !due.getAsBoolean(); tries++) {
            if (tries == TRIES) {
                throw new CommandException(ExitCode.USAGE, "timed out waiting for " + what);
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }
}
