package io.fencegate.verification.simulator.environment;

import java.util.List;
import java.util.Random;

/**
 * The random numbers of a run. It uses only those methods of {@link Random} whose algorithm is specified, so every JDK
 * draws the same numbers. One thread.
 */
public final class SeededRandom {
    private final long seed;
    private final Random random;

    /** Creates the generator of a seed. */
    public SeededRandom(final long seed) {
        this.seed = seed;
        this.random = new Random(seed);
    }

    /**
     * Returns an independent generator for a named part of the run, so that draws in one part do not shift those in
     * another. It depends only on the seed and the name.
     */
    public SeededRandom of(final String part) {
        return new SeededRandom(seed * 0x9E3779B97F4A7C15L + part.hashCode());
    }

    /** {@return a number from 0 to below a positive bound} */
    public int below(final int bound) {
        return random.nextInt(bound);
    }

    /** {@return a number between two bounds, both included} */
    public long between(final long low, final long high) {
        return low + Math.floorMod(random.nextLong(), high - low + 1);
    }

    /** {@return true with a probability of 0 to 100 percent} */
    public boolean once(final int percent) {
        return random.nextInt(100) < percent;
    }

    /** {@return an element of a list that is not empty} */
    public <T> T pick(final List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** {@return 64 random bits} */
    public long bits() {
        return random.nextLong();
    }

    /** {@return a delay from 0 to the bound, for a client's backoff} */
    public long jitter(final long boundNs) {
        return boundNs <= 0 ? 0 : between(0, boundNs);
    }
}
