package io.fencegate.core.grant;

/**
 * Internal: maps the wall clock onto the upper half of the tokens, which is the <b>clock range</b>. A deployment enters
 * it when it is restored without its sequencer. The clock passes about 10^9 tokens a second, which is faster than a
 * sequencer uses them up, so its present token is above all that were issued, even if no record of them is left.
 *
 * <p>Stateless and thread-safe.
 */
public final class TokenClock {
    /** The start of the clock range. */
    public static final long START = 1L << 62;

    /** Where the clock ends, in the year 2129. The tokens from here on are left for raises that are known to be needed. */
    public static final long END = 7L << 60;

    /** The time of {@link #START}, in milliseconds since the Unix epoch: the start of the year 2025. */
    public static final long START_MS = 1_735_689_600_000L;

    /** How many tokens the clock passes in a millisecond. */
    public static final long TOKENS_PER_MS = 1L << 20;

    private static final long END_MS = START_MS + (END - START) / TOKENS_PER_MS;

    private TokenClock() {}

    /**
     * Checks whether a time has a token.
     *
     * @param timeMs since the Unix epoch
     * @return false if a clock that shows this time must be wrong
     */
    public static boolean covers(final long timeMs) {
        return timeMs >= START_MS && timeMs < END_MS;
    }

    /**
     * Converts a time.
     *
     * @param timeMs since the Unix epoch
     * @return the number that the tokens of that time are above; {@link #START} if the time is not covered
     */
    public static long at(final long timeMs) {
        return covers(timeMs) ? START + (timeMs - START_MS) * TOKENS_PER_MS : START;
    }
}
