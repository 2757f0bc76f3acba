package io.fencegate.core.registry;

/**
 * Internal: a token floor that seals are bound to. It is random, so a journal that has one refuses every earlier ticket,
 * however high its token is. Being a floor, it reaches every member and the registry, and survives imports and splits.
 *
 * <pre>
 *   62      56 55        40 39  36 35                   0
 *  +----------+------------+------+----------------------+
 *  |   step   |  all ones  | 1011 |        random        |
 *  +----------+------------+------+----------------------+
 * </pre>
 *
 * <p>A sequencer would need 65,535 elections and then 7 * 10^11 grants in one term to issue such a number.
 *
 * <p>Stateless and thread-safe.
 */
public final class BoundFloor {
    private static final int STEP_SHIFT = 56;
    private static final long STEP_LAST = Long.MAX_VALUE >>> STEP_SHIFT;
    private static final long MARK_MASK = 0x00FF_FFF0_0000_0000L;
    private static final long MARK = 0x00FF_FFB0_0000_0000L;
    private static final long RANDOM_MASK = 0x0000_000F_FFFF_FFFFL;

    private BoundFloor() {}

    /** Returns whether a floor is a bound one. */
    public static boolean is(final long floor) {
        return (floor & MARK_MASK) == MARK;
    }

    /** Returns a bound floor above a token, or {@link Long#MAX_VALUE} if no term step would be left for grants. */
    public static long above(final long token, final long random) {
        final long step = (token >>> STEP_SHIFT) + ((token & MARK_MASK) < MARK ? 0 : 1);
        return step >= STEP_LAST ? Long.MAX_VALUE : step << STEP_SHIFT | MARK | random & RANDOM_MASK;
    }
}
