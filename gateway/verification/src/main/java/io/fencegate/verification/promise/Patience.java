package io.fencegate.verification.promise;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Works until something is so, and calls it a violation if that does not come.
 *
 * <p>Any thread.
 */
public final class Patience {
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private Patience() {}

    /**
     * Waits for what has to come.
     *
     * @param work what is done meanwhile; returns the work done
     * @param due whether it came
     * @param what that is, in words
     * @return how long it took, in nanoseconds
     * @throws CommandException VIOLATION if it does not come within a minute
     */
    public static long await(final IntSupplier work, final BooleanSupplier due, final String what) {
        final long fromNs = System.nanoTime();
        while (!due.getAsBoolean()) {
            idle(work.getAsInt());
            if (System.nanoTime() - fromNs > LIMIT_NS) {
                throw new CommandException(
                        ExitCode.VIOLATION,
                        "timed out after " + TimeUnit.NANOSECONDS.toSeconds(LIMIT_NS) + " s waiting for: " + what);
            }
        }
        return System.nanoTime() - fromNs;
    }

    static void idle(final int work) {
        if (work == 0) {
            LockSupport.parkNanos(IDLE_NS);
        }
    }
}
