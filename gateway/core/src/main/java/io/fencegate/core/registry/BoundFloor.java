package io.fencegate.core.registry;

import io.fencegate.core.grant.TokenClock;

/**
 * Internal: a token floor that seals are bound to. No two restores choose the same one, so a journal that has one refuses
 * every earlier ticket, however high its token is. Being a floor, it reaches every member and the registry, and survives
 * imports and splits. It is in the {@linkplain TokenClock clock range}:
 *
 * <pre>
 *   62  61                       20 19            8 7        0
 *  +---+---------------------------+---------------+----------+
 *  | 1 |        millisecond        |     0xFB0     |  random  |
 *  +---+---------------------------+---------------+----------+
 * </pre>
 *
 * <p>Those of release 0.5.0 are in the last term of a term step, and their serial is {@code 0xB} and 36 random bits.
 *
 * <p>Stateless and thread-safe.
 */
public final class BoundFloor {
    /** No bound floor of any release is below this. */
    public static final long LOWEST = 0x00FF_FFB0_0000_0000L;

    private static final long STEP_MARK_MASK = 0x00FF_FFF0_0000_0000L;
    private static final long MARK_MASK = 0xF_FF00;
    private static final long MARK = 0xF_B000;
    private static final long RANDOM_MASK = 0xFF;

    /** Leaves a term step for grants. */
    private static final long TOKEN_MAX = Long.MAX_VALUE - (1L << 56);

    private BoundFloor() {}

    /** Returns whether a floor is a bound one. */
    public static boolean is(final long floor) {
        return floor >= TokenClock.START && (floor & MARK_MASK) == MARK || (floor & STEP_MARK_MASK) == LOWEST;
    }

    /** Returns a bound floor above a token, or {@link Long#MAX_VALUE} if too few tokens would be left for grants. */
    public static long above(final long token, final long random) {
        if (token > TOKEN_MAX) {
            return Long.MAX_VALUE;
        }
        final long nextMillisecond = Math.max(token, TokenClock.START) / TokenClock.TOKENS_PER_MS + 1;
        return nextMillisecond * TokenClock.TOKENS_PER_MS | MARK | random & RANDOM_MASK;
    }
}
