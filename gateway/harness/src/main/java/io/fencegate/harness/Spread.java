package io.fencegate.harness;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The median, minimum and maximum of some values. Immutable.
 *
 * @param median the middle one; of an even count the mean of the two in the middle
 * @param min the least
 * @param max the greatest
 */
public record Spread(double median, double min, double max) {
    /** Returns the spread of a value of each of at least one sample. */
    public static <T> Spread of(final List<T> samples, final ToDoubleFunction<? super T> value) {
        return of(samples.stream().mapToDouble(value).toArray());
    }

    /** Returns the spread of at least one value, in any order. */
    public static Spread of(final double... values) {
        if (values.length == 0) {
            throw new IllegalArgumentException("nothing was measured");
        }
        final double[] sorted = values.clone();
        Arrays.sort(sorted);
        final int middle = sorted.length / 2;
        final double median = sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
        return new Spread(median, sorted[0], sorted[sorted.length - 1]);
    }
}
