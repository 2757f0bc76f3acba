package io.fencegate.benchmarks.run;

import io.fencegate.harness.Paired;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/**
 * Measures systems in turns. A round has one block of each system, and the next system begins the next round. If the
 * run is stopped, only complete rounds are returned. An exception from a block invalidates the measurement.
 *
 * @param warmups rounds that are not counted, at least 0
 * @param rounds rounds that are counted, at least 1
 * @param stopped turns true when the run is to end
 */
public record Rounds(int warmups, int rounds, BooleanSupplier stopped) {
    /** Measures one block of a system. */
    @FunctionalInterface
    public interface Turn<S, T> {
        T measure(S system) throws Exception;
    }

    public Rounds {
        if (warmups < 0 || rounds < 1) {
            throw new IllegalArgumentException("nothing to measure: warmups=" + warmups + " rounds=" + rounds);
        }
    }

    /** Measures a system against its baseline, which begins the first round that counts. */
    public <T> Paired<T> compare(final Callable<T> system, final Callable<T> baseline) throws Exception {
        final List<List<T>> blocks = run(List.of(baseline, system), Callable::call);
        return new Paired<>(blocks.get(1), blocks.get(0), rounds);
    }

    /** Returns for each system, in order, its block of each round. */
    public <S, T> List<List<T>> run(final List<S> systems, final Turn<S, T> turn) throws Exception {
        final List<List<T>> blocks = new ArrayList<>();
        systems.forEach(system -> blocks.add(new ArrayList<>()));
        for (int round = -warmups; round < rounds; round++) {
            final Map<Integer, T> ofRound = new HashMap<>();
            for (int i = 0; i < systems.size(); i++) {
                if (stopped.getAsBoolean()) {
                    return blocks;
                }
                final int index = Math.floorMod(i + round, systems.size());
                ofRound.put(index, turn.measure(systems.get(index)));
            }
            if (round >= 0) {
                ofRound.forEach((index, block) -> blocks.get(index).add(block));
            }
        }
        return blocks;
    }
}
