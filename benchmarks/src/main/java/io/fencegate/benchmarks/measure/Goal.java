package io.fencegate.benchmarks.measure;

import java.util.Locale;

/**
 * What a figure is to reach. Immutable.
 *
 * @param kind how the bound applies
 * @param bound in the figure's unit; unused for {@link Kind#REPORTED}
 */
public record Goal(Kind kind, double bound) {
    /** How a bound applies. */
    public enum Kind {
        /** The figure must not be greater. */
        AT_MOST,
        /** The figure must not be less. */
        AT_LEAST,
        /** The figure has no bound. */
        REPORTED
    }

    /** Returns the goal of a figure that is only reported. */
    public static Goal reported() {
        return new Goal(Kind.REPORTED, 0);
    }

    public static Goal atMost(final double bound) {
        return new Goal(Kind.AT_MOST, bound);
    }

    public static Goal atLeast(final double bound) {
        return new Goal(Kind.AT_LEAST, bound);
    }

    /** Returns whether a value meets this goal, or {@link Outcome#REPORTED}. */
    public Outcome evaluate(final double value) {
        return switch (kind) {
            case REPORTED -> Outcome.REPORTED;
            case AT_MOST -> value <= bound ? Outcome.MET : Outcome.NOT_MET;
            case AT_LEAST -> value >= bound ? Outcome.MET : Outcome.NOT_MET;
        };
    }

    @Override
    public String toString() {
        final String number =
                bound == Math.rint(bound) ? String.format(Locale.ROOT, "%,.0f", bound) : Double.toString(bound);
        return switch (kind) {
            case REPORTED -> "reported";
            case AT_MOST -> "<= " + number;
            case AT_LEAST -> ">= " + number;
        };
    }
}
