package io.fencegate.benchmarks.run;

import java.util.Map;
import java.util.SortedMap;
import org.HdrHistogram.Histogram;

/** Takes what a benchmark saves besides its rows. Names have lower-case letters, digits and dashes. One thread. */
public interface Results {
    /** Saves nothing. */
    Results NONE = new Results() {};

    /** Saves a distribution of nanoseconds as {@code chart-name.hgrm}, and as a line of the chart's plot. */
    default void histogram(final String chart, final String name, final Histogram histogram) {}

    /** Plots latency against load in {@code chart.png}. Each curve maps writes per second to nanoseconds. */
    default void curves(final String chart, final Map<String, SortedMap<Long, Long>> curves) {}
}
