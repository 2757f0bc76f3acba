package io.fencegate.core.checkin;

import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.TokenClock;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.core.registry.Standing;

/**
 * Computes how far above the surviving tokens a sequencer or a journal must continue.
 *
 * <p>Stateless and thread-safe.
 */
public final class TokenFloors {
    /** The token floor of a restore drill, which no sequencer can reach. */
    public static final long UNREACHABLE = Long.MAX_VALUE;

    private static final long STEP = TokenSequence.TERM_OFFSET_STEP;

    private TokenFloors() {}

    /** Returns the highest token or floor that the sequencer, the journal or its backups know of. */
    static long highestKnown(final Standing standing, final FloorEvidence evidence) {
        final long registered = standing.known() == null ? 0 : standing.known().floor();
        return Math.max(
                Math.max(evidence.tokenReached(), evidence.floorStored()),
                Math.max(registered, standing.progress().tokenHighest()));
    }

    /** Returns whether the sequencer may lack the newest tokens too, so that a floor is an estimate. */
    static boolean mayHaveLostTokens(final Standing standing, final long surviving) {
        // A rebuilt sequencer knows no journal, and may have caught up with the survivor. One that was raised is past
        // that.
        final boolean mayBeRebuilt = standing.known() == null && Token.term(standing.token()) < STEP;
        return mayBeRebuilt || standing.token() <= surviving;
    }

    /**
     * Returns the last token that a sequencer can issue without another raise after the one that issued a token. In the
     * clock range it is the token itself, because a raise there continues at the clock.
     */
    static long endOfStep(final long token) {
        return token >= TokenClock.START
                ? token
                : Token.of((Token.term(token) / STEP + 1) * STEP - 1, Token.SERIAL_MAX);
    }

    /** Returns whether an election or a raise may lie between two tokens. */
    static boolean isLaterTerm(final long token, final long other) {
        return token >>> TokenSequence.ROUND_SHIFT > other >>> TokenSequence.ROUND_SHIFT;
    }
}
