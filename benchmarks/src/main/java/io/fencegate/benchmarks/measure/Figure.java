package io.fencegate.benchmarks.measure;

import io.fencegate.harness.Spread;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;

/**
 * A value with its name and unit. Immutable.
 *
 * @param name whose value: {@code ratio}, {@code gateway}, {@code floor}
 * @param spread over the blocks
 * @param unit {@code ns}, {@code writes/s}, {@code bytes}; empty for a ratio
 */
public record Figure(String name, Spread spread, String unit) {
    /** Creates a figure that was measured once. */
    public Figure(final String name, final double value, final String unit) {
        this(name, Spread.of(value), unit);
    }

    /** Returns the usual percentiles of a distribution of nanoseconds, from p50 to the maximum. */
    public static List<Figure> percentiles(final DoubleUnaryOperator nanosAt) {
        return Stream.of("50", "90", "99", "99.9", "99.99", "100")
                .map(at -> new Figure("p" + at, nanosAt.applyAsDouble(Double.parseDouble(at)), "ns"))
                .toList();
    }
}
