package io.fencegate.benchmarks.run;

/** How much a benchmark measures. */
public enum Effort {
    /** A second or two for each benchmark. It shows that the benchmark works, and its figures mean nothing. */
    SMOKE,
    /** A few minutes for all benchmarks, with at least ten rounds in each comparison. */
    QUICK,
    /** Long enough for figures that are published. */
    FULL
}
