package io.fencegate.harness;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The blocks of a system under test and of its baseline. A figure is the median of the ratios of neighbouring blocks,
 * because those share the same noise. Immutable.
 *
 * @param <T> the result of one block
 * @param subjects the blocks of the system under test
 * @param baselines the blocks of the baseline, each measured beside the one of the same index
 * @param blocksWanted how many of each there should be; fewer were measured if the run was stopped
 */
public record Paired<T>(List<T> subjects, List<T> baselines, int blocksWanted) {
    /** Freezes the lists. */
    public Paired {
        subjects = List.copyOf(subjects);
        baselines = List.copyOf(baselines);
        if (subjects.size() != baselines.size()) {
            throw new IllegalArgumentException(
                    "block counts differ: subjects=" + subjects.size() + " baselines=" + baselines.size());
        }
    }

    /** Returns false if the run was stopped early. */
    public boolean isComplete() {
        return subjects.size() == blocksWanted;
    }

    /** Returns whether no pair of blocks was measured. */
    public boolean isEmpty() {
        return subjects.isEmpty();
    }

    /** Returns the pairs whose blocks both fit, in order. The result is complete if this is. */
    public Paired<T> where(final Predicate<? super T> fits) {
        final int[] fitting = IntStream.range(0, subjects.size())
                .filter(i -> fits.test(subjects.get(i)) && fits.test(baselines.get(i)))
                .toArray();
        return new Paired<>(
                IntStream.of(fitting).mapToObj(subjects::get).toList(),
                IntStream.of(fitting).mapToObj(baselines::get).toList(),
                isComplete() ? fitting.length : blocksWanted);
    }

    /** Returns the spread of the system's value divided by the baseline's. */
    public Spread ratio(final ToDoubleFunction<? super T> value) {
        final double[] ratios = new double[subjects.size()];
        for (int i = 0; i < ratios.length; i++) {
            ratios[i] = value.applyAsDouble(subjects.get(i)) / value.applyAsDouble(baselines.get(i));
        }
        return Spread.of(ratios);
    }

    /** Returns the spread of the system's values. */
    public Spread subject(final ToDoubleFunction<? super T> value) {
        return Spread.of(subjects, value);
    }

    /** Returns the spread of the baseline's values. */
    public Spread baseline(final ToDoubleFunction<? super T> value) {
        return Spread.of(baselines, value);
    }
}
