package io.fencegate.tuning.cpu;

import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.NanoClock;

/**
 * How often, and for how long, a thread that only reads the clock was kept from running.
 *
 * @param elapsedNs the length of the measurement
 * @param lostNs the sum of all interruptions
 * @param longestNs the longest interruption
 * @param counts for each of {@link #THRESHOLDS_NS}, the number of interruptions at least that long
 */
public record CpuJitter(long elapsedNs, long lostNs, long longestNs, List<Long> counts) {
    /** The thresholds, in nanoseconds. A gap between two clock readings is an interruption if it reaches the first. */
    public static final List<Long> THRESHOLDS_NS = List.of(1_000L, 10_000L, 100_000L, 1_000_000L, 10_000_000L);

    /** Measures by spinning on the calling thread for {@code durationNs}, which must be positive. */
    public static CpuJitter measure(final NanoClock clock, final long durationNs) {
        final long[] thresholdsNs =
                THRESHOLDS_NS.stream().mapToLong(Long::longValue).toArray();
        final long[] counts = new long[thresholdsNs.length];
        long lostNs = 0;
        long longestNs = 0;
        final long startNs = clock.nanoTime();
        long lastNs = startNs;
        while (lastNs - startNs < durationNs) {
            final long gapNs = clock.nanoTime() - lastNs;
            lastNs += gapNs;
            if (gapNs >= thresholdsNs[0]) {
                lostNs += gapNs;
                longestNs = Math.max(longestNs, gapNs);
                for (int i = 0; i < counts.length && gapNs >= thresholdsNs[i]; i++) {
                    counts[i]++;
                }
            }
        }
        return new CpuJitter(
                lastNs - startNs,
                lostNs,
                longestNs,
                Arrays.stream(counts).boxed().toList());
    }

    /** Returns the share of the time that was lost, from 0 to 100. */
    public double lostPercent() {
        return 100.0 * lostNs / elapsedNs;
    }
}
