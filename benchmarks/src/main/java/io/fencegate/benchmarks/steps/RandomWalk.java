package io.fencegate.benchmarks.steps;

import java.util.SplittableRandom;

/** A random cycle through all resources, so that the processor cannot predict the next cache line. */
final class RandomWalk {
    private static final long SEED = 20_261_123;

    private RandomWalk() {}

    /** Returns the successor of each number below {@code size}, in one cycle through all (Sattolo's algorithm). */
    public static int[] cycle(final int size) {
        final int[] successors = new int[size];
        for (int i = 0; i < size; i++) {
            successors[i] = i;
        }
        final SplittableRandom random = new SplittableRandom(SEED);
        for (int i = size - 1; i > 0; i--) {
            final int j = random.nextInt(i);
            final int swapped = successors[i];
            successors[i] = successors[j];
            successors[j] = swapped;
        }
        return successors;
    }
}
