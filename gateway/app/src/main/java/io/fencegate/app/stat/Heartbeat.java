package io.fencegate.app.stat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** Decides whether a process that writes a heartbeat into shared memory is running. */
final class Heartbeat {
    /** More than two intervals of the slowest heartbeat, the media driver's. */
    private static final long TIMEOUT_MS = 2500;

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private Heartbeat() {}

    /**
     * Returns at once if the process state and the heartbeat agree. Otherwise it waits for the next heartbeat, up to
     * the timeout: the process may be in another PID namespace, or the clock may have stepped.
     *
     * @param heartbeatMs reads the time of the last heartbeat, which is not positive once the process has closed
     */
    static boolean isAlive(final long pid, final LongSupplier heartbeatMs) {
        final long lastMs = heartbeatMs.getAsLong();
        if (lastMs <= 0) {
            return false;
        }
        final long ageMs = Math.abs(System.currentTimeMillis() - lastMs);
        final boolean isRunning = isRunning(pid);
        if (isRunning && ageMs <= TIMEOUT_MS) {
            return true;
        }
        final long deadlineNs =
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(isRunning ? TIMEOUT_MS : TIMEOUT_MS - ageMs);
        while (heartbeatMs.getAsLong() == lastMs) {
            if (System.nanoTime() - deadlineNs > 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return heartbeatMs.getAsLong() > 0;
    }

    /** Returns false also for a zombie or a stopped process, which {@link ProcessHandle} calls alive. */
    private static boolean isRunning(final long pid) {
        try {
            final String stat = Files.readString(Path.of("/proc/" + pid + "/stat"), StandardCharsets.ISO_8859_1);
            return "ZXT".indexOf(stat.charAt(stat.lastIndexOf(')') + 2)) < 0;
        } catch (final IOException absent) {
            return ProcessHandle.of(pid).isPresent();
        }
    }
}
