package io.fencegate.tuning.cpu;

import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.NanoClock;

/**
 * How often, and for how long, a thread that only reads the clock was kept from running.
 *
 * @param elapsedNs length of the measurement
 * @param lostNs sum of all interruptions
 * @param longestNs the longest interruption
 * @param counts interruptions of at least each of {@link #THRESHOLDS_NS}
 */
public record Jitter(long elapsedNs, long lostNs, long longestNs, List<Long> counts) {
    /** A gap between two clock readings counts as an interruption from the first of these on, in nanoseconds. */
    public static final List<Long> THRESHOLDS_NS = List.of(1_000L, 10_000L, 100_000L, 1_000_000L, 10_000_000L);

    /**
     * Spins on the calling thread.
     *
     * @param clock to read
     * @param durationNs for how long, positive
     * @return what it saw
     */
    public static Jitter measure(final NanoClock clock, final long durationNs) {
        final long[] thresholdsNs =
                THRESHOLDS_NS.stream().mapToLong(Long::longValue).toArray();
        final long[] counts = new long[thresholdsNs.length];
        long lostNs = 0;
        long longestNs = 0;
        final long beganNs = clock.nanoTime();
        long lastNs = beganNs;
        while (lastNs - beganNs < durationNs) {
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
        return new Jitter(
                lastNs - beganNs,
                lostNs,
                longestNs,
                Arrays.stream(counts).boxed().toList());
    }

    /** The share of the time that was lost. @return 0 to 100 */
    public double lostPercent() {
        return 100.0 * lostNs / elapsedNs;
    }
}
