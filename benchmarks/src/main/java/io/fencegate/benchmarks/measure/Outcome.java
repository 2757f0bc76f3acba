package io.fencegate.benchmarks.measure;

import java.util.Locale;

/** The status of a row. */
public enum Outcome {
    /** The median of the figure reaches the goal. */
    MET,
    /** It does not. */
    NOT_MET,
    /** There is no goal to reach. */
    REPORTED,
    /** The run was stopped early. The figures are from fewer blocks, and the goal is not evaluated. */
    PARTIAL,
    /** The benchmark threw, a response was wrong, or a stated rate was missed. No figure can be trusted. */
    FAILED,
    /** Not measured here, and the note says why. */
    SKIPPED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
