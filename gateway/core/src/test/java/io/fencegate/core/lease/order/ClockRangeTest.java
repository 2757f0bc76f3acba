package io.fencegate.core.lease.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.TokenClock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The tokens of a restored sequencer rise, never repeat, and do not overtake the clock. */
final class ClockRangeTest {
    private static final long NOW_MS = TokenClock.START_MS + 70_000_000_000L;

    private TokenSequence tokens = inTerm(0);

    @Test
    void aRaiseContinuesAtTheClock() {
        tokens.onClock(NOW_MS);

        assertEquals(LeaseVerdict.FLOOR_RAISED, tokens.raiseAbove(TokenClock.at(NOW_MS - 60_000) + 1));

        assertTrue(tokens.peek() > TokenClock.at(NOW_MS) && tokens.peek() < TokenClock.at(NOW_MS + 65));
    }

    @Test
    void aClockOutsideTheRangeIsIgnored() {
        tokens.onClock(Long.MAX_VALUE);
        tokens.raiseAbove(TokenClock.at(NOW_MS));

        assertTrue(tokens.peek() > TokenClock.at(NOW_MS) && tokens.peek() < TokenClock.at(NOW_MS + 65));
    }

    @Test
    void anElectionAndAMillionGrantsInEachSecondStayBelowTheClock() {
        tokens.raiseAbove(TokenClock.at(NOW_MS));
        long last = 0;
        for (int second = 1; second <= 5; second++) {
            tokens.onTerm(second);
            for (int grant = 0; grant < 1_000_000; grant++) {
                final long expected = tokens.peek();
                final long token = tokens.next();
                assertTrue(token == expected && token > last && Token.isValid(token));
                last = token;
            }
            assertTrue(last < TokenClock.at(NOW_MS + second * 1000L));
        }
    }

    @Test
    void noTokenRepeatsWhateverTheLogLoses() {
        for (int seed = 0; seed < 200; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            final Set<Long> issued = new HashSet<>();
            final List<TokenSequence> states = new ArrayList<>();
            tokens = inTerm(0);
            tokens.raiseAbove(TokenClock.START + 1);
            for (int term = 1; term < 100; term++) {
                states.add(copyOf(tokens));
                if (random.nextBoolean()) {
                    tokens.raiseAbove(tokens.peek() + random.nextLong(1L << 28));
                }
                assertTrue(issued.add(tokens.next()), "seed=" + seed);
                if (random.nextBoolean()) {
                    tokens = copyOf(states.get(random.nextInt(states.size())));
                }
                tokens.onTerm(term);
            }
        }
    }

    @Test
    void theNextTermIsAboveTheGrantsThatTheLogHasLost() {
        tokens.onTerm(255);
        tokens.raiseAbove(TokenClock.START + 1);
        final TokenSequence survivor = copyOf(tokens);
        for (int grant = 0; grant < 786_000; grant++) {
            tokens.next();
        }

        survivor.onTerm(256);

        assertTrue(survivor.next() > tokens.next());
    }

    @Test
    void theTokensEndWithoutWrapping() {
        assertEquals(LeaseVerdict.TOKENS_EXHAUSTED, tokens.raiseAbove(Long.MAX_VALUE - 1));
        assertEquals(LeaseVerdict.FLOOR_RAISED, tokens.raiseAbove(Long.MAX_VALUE - (1L << TokenSequence.ROUND_SHIFT)));
        assertTrue(tokens.next() > TokenClock.END);

        for (int term = 1; term < 3; term++) {
            tokens.onTerm(term);
            assertEquals(TokenSequence.EXHAUSTED, tokens.next());
        }
    }

    @Test
    void aLogOfAnEarlierLevelStillTakesTermSteps() {
        final TokenSequence earlier = new TokenSequence();
        earlier.onTerm(0);
        earlier.onClock(NOW_MS);
        earlier.raiseAbove(TokenClock.START + 1);
        earlier.onTerm(1);

        assertEquals(Token.of(65 * TokenSequence.TERM_OFFSET_STEP + 1, 1), earlier.next());
    }

    private static TokenSequence inTerm(final long term) {
        final TokenSequence sequence = new TokenSequence();
        sequence.enableClockRange();
        sequence.onTerm(term);
        return sequence;
    }

    private static TokenSequence copyOf(final TokenSequence original) {
        final TokenSequence copy = inTerm(0);
        copy.restore(original.termOffset(), original.leadershipTermId(), original.serial());
        return copy;
    }
}
