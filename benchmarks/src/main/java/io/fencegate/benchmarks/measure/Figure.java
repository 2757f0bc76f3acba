package io.fencegate.benchmarks.measure;

import io.fencegate.harness.Spread;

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
}
