package io.fencegate.benchmarks.measure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * For how long the host of this virtual machine kept cores from it that had work to do. Hosts allot processor time in periods
 * of 100 ms, and what a machine writes to disk is often charged to it as well: so all its cores may stand still together for
 * many milliseconds, which no process in it can help.
 *
 * <p>Any thread.
 */
public final class StolenTime {
    private static final Path FILE = Path.of("/proc/stat");
    private static final int FIELD = 8;

    /** What the kernel counts in. */
    private static final long TICK_MS = TimeUnit.SECONDS.toMillis(1) / 100;

    private StolenTime() {}

    /**
     * Since the machine started, of all cores together: {@code steal} in proc_stat(5).
     *
     * @return in milliseconds, in steps of 10; 0 where the system does not tell
     */
    public static long totalMs() {
        if (!Files.exists(FILE)) {
            return 0;
        }
        try {
            return stolenMs(Files.readAllLines(FILE).get(0));
        } catch (final IOException unreadable) {
            throw new UncheckedIOException("cannot read CPU statistics: file=" + FILE, unreadable);
        }
    }

    static long stolenMs(final String allCores) {
        final String[] fields = allCores.split(" +");
        return fields.length > FIELD ? Long.parseLong(fields[FIELD]) * TICK_MS : 0;
    }
}
