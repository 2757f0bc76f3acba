package io.fencegate.core.checkin;

import io.fencegate.core.grant.Token;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.core.registry.Progress;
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

    /** Above this term, steps are left for raises that are known to be needed. */
    private static final long TERM_OF_PRECAUTIONS_MAX = Token.TERM_MAX / 2;

    /** Each rebuild of the sequencer takes a step, and a backup may be older than several. */
    private static final int STEPS_OF_ESTIMATE = 4;

    private TokenFloors() {}

    /**
     * Returns the token that a new floor must be above, if a journal may lack fences.
     *
     * @param standing what the sequencer knows of the partition
     * @param surviving the highest token that the journal and its directory know to have been issued, or 0
     * @param floorStored the journal's token floor, or 0
     */
    public static long below(final Standing standing, final long surviving, final long floorStored) {
        final Progress progress = standing.progress();
        final long registered = standing.known() == null ? 0 : standing.known().floor();
        final long highest = Math.max(Math.max(surviving, floorStored), Math.max(registered, progress.tokenHighest()));
        // Nothing says how many tokens were lost.
        return mayHaveLostTokens(standing, surviving) ? estimateAbove(highest) : highest;
    }

    /** Returns whether the sequencer may lack the newest tokens too, so that {@link #below} is an estimate. */
    public static boolean mayHaveLostTokens(final Standing standing, final long surviving) {
        // A rebuilt sequencer knows no journal, and may have caught up with the survivor. One that was raised is past
        // that, so the trial restores of a gateway that never registers do not use up the steps.
        final boolean mayBeRebuilt = standing.known() == null && Token.term(standing.token()) < STEP;
        return mayBeRebuilt || standing.token() <= surviving;
    }

    /** Returns a token above those that were probably issued after the highest one that survives. */
    public static long estimateAbove(final long surviving) {
        return estimateAbove(surviving, 0);
    }

    static long estimateAbove(final long surviving, final int stepsExtra) {
        final int stepsWanted = STEPS_OF_ESTIMATE + stepsExtra;
        long token = stepAbove(surviving);
        for (int steps = 1; steps < stepsWanted && Token.term(token) <= TERM_OF_PRECAUTIONS_MAX; steps++) {
            token = stepAbove(token);
        }
        return token;
    }

    /** Returns the last token before the term that is one step above that of a token. */
    static long stepAbove(final long token) {
        final long term = Token.term(token) + STEP;
        return term > Token.TERM_MAX - STEP ? token : Token.of(term - 1, Token.SERIAL_MAX);
    }

    /** Returns the last token that a sequencer can issue without another raise after the one that issued a token. */
    static long endOfStep(final long token) {
        final long term = Token.term(token);
        return term > TERM_OF_PRECAUTIONS_MAX ? token : Token.of((term / STEP + 1) * STEP - 1, Token.SERIAL_MAX);
    }

    static boolean isLaterTerm(final long token, final long other) {
        return Token.term(token) > Token.term(other);
    }
}
