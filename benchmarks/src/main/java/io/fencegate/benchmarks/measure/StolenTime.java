package io.fencegate.benchmarks.measure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * The time for which the hypervisor kept cores from this machine while they had work. Hosts allot CPU time in periods
 * of 100 ms, and often charge disk writes to it too, so all cores may stop together for many milliseconds.
 */
public final class StolenTime {
    private static final Path FILE = Path.of("/proc/stat");
    private static final int FIELD = 8;

    /** What the kernel counts in. */
    private static final long TICK_MS = TimeUnit.SECONDS.toMillis(1) / 100;

    private StolenTime() {}

    /** Returns {@code steal} of proc_stat(5) for all cores since boot, in steps of 10 ms, or 0 if it is unknown. */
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
