package io.fencegate.verification.harness;

import java.util.Random;
import picocli.CommandLine.Option;

/**
 * The {@code --seed} option.
 */
public final class SeedOption {
    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed, to repeat a run's choices; default: random.")
    private Long seed;

    /** Returns the given seed, or else a new random one at each call. */
    public long draw() {
        return seed == null ? new Random().nextInt(Integer.MAX_VALUE) : seed;
    }
}
