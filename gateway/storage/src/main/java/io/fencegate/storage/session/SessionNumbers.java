package io.fencegate.storage.session;

/**
 * Assigns session numbers as {@code generation << 32 | count}, so that a single gateway never reuses one. In a
 * replicated gateway each new leader counts from 1.
 *
 * <p>Event loop only.
 */
public final class SessionNumbers {
    /** The highest generation for which numbers are positive. */
    static final long GENERATION_MAX = Integer.MAX_VALUE;

    private static final long COUNT_MAX = 0xFFFF_FFFFL;

    private final long generation;
    private long count;

    /**
     * Creates the numbers of one generation.
     *
     * @throws IllegalArgumentException unless the generation is 1 to {@link #GENERATION_MAX}
     */
    public SessionNumbers(final long generation) {
        if (generation < 1 || generation > GENERATION_MAX) {
            throw new IllegalArgumentException(
                    "generation is out of range for session numbers: generation=" + generation);
        }
        this.generation = generation;
    }

    /**
     * Returns the next number, which is positive.
     *
     * @throws IllegalStateException after four billion sessions in one generation
     */
    public long next() {
        if (count == COUNT_MAX) {
            throw new IllegalStateException(
                    "session numbers are exhausted: generation=" + generation + "; restart the gateway");
        }
        return generation << Integer.SIZE | ++count;
    }
}
