package io.fencegate.harness;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Two subjects, block by block. A figure is the median of the ratios of neighbouring blocks, because two blocks of one
 * minute share the noise of that minute. Immutable.
 *
 * @param <T> what one block yields
 * @param subjects the blocks of the one whose cost is asked for
 * @param baselines the blocks of the other, each measured beside the one of the same index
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

    /** Whether the run went to its end. @return false if it was stopped before */
    public boolean isComplete() {
        return subjects.size() == blocksWanted;
    }

    /** Whether there is nothing to tell. @return true if not even one pair of blocks was measured */
    public boolean isEmpty() {
        return subjects.isEmpty();
    }

    /**
     * Some of the pairs, as if no others had been wanted; if the run was stopped it stays so.
     *
     * @param fits tells of both blocks of a pair whether it is one of them
     * @return those pairs, in the same order
     */
    public Paired<T> where(final Predicate<? super T> fits) {
        final int[] fitting = IntStream.range(0, subjects.size())
                .filter(i -> fits.test(subjects.get(i)) && fits.test(baselines.get(i)))
                .toArray();
        return new Paired<>(
                IntStream.of(fitting).mapToObj(subjects::get).toList(),
                IntStream.of(fitting).mapToObj(baselines::get).toList(),
                isComplete() ? fitting.length : blocksWanted);
    }

    /**
     * The ratio of the two, and how far it spreads over the blocks.
     *
     * @param value of a block
     * @return median, least and greatest
     */
    public Spread ratio(final ToDoubleFunction<? super T> value) {
        final double[] ratios = new double[subjects.size()];
        for (int i = 0; i < ratios.length; i++) {
            ratios[i] = value.applyAsDouble(subjects.get(i)) / value.applyAsDouble(baselines.get(i));
        }
        return Spread.of(ratios);
    }

    /**
     * The absolute values of the one whose cost is asked for.
     *
     * @param value of a block
     * @return median, least and greatest
     */
    public Spread subject(final ToDoubleFunction<? super T> value) {
        return Spread.of(subjects, value);
    }

    /**
     * The absolute values of the other.
     *
     * @param value of a block
     * @return median, least and greatest
     */
    public Spread baseline(final ToDoubleFunction<? super T> value) {
        return Spread.of(baselines, value);
    }
}
