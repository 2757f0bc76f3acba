package io.fencegate.core.fence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Token;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a ceiling is renewed and retired, and which opens it lets through. */
class TokenCeilingTest {
    private static final int HEADROOM = 10;
    private static final long IDLE_NS = 100;
    private static final long FIRST = Token.of(1, 1);

    private final List<Long> witnessed = new ArrayList<>();
    private final TokenCeiling ceiling = new TokenCeiling(HEADROOM, IDLE_NS, witnessed::add);

    @Test
    void aCeilingCountsOnlyOnceItIsStored() {
        ceiling.onRaised(FIRST);
        assertEquals(FIRST + HEADROOM, ceiling.beginChange(64, 0));
        assertEquals(64, ceiling.offsetToAwait(FIRST, 64));
        assertTrue(ceiling.isSyncAwaited(0));

        ceiling.onStored(FIRST + HEADROOM);
        assertEquals(0, ceiling.offsetToAwait(FIRST + HEADROOM, 128));
        assertFalse(ceiling.isSyncAwaited(64));
        assertEquals(192, ceiling.offsetToAwait(FIRST + HEADROOM + 1, 192));
        assertEquals(List.of(128L), witnessed);
    }

    @Test
    void itIsRenewedOnceHalfOfTheHeadroomIsUsed() {
        store(FIRST);
        ceiling.onRaised(FIRST + HEADROOM / 2);
        assertFalse(ceiling.isRenewalWanted());

        ceiling.onRaised(FIRST + HEADROOM / 2 + 1);
        assertTrue(ceiling.isRenewalWanted());
        assertEquals(FIRST + HEADROOM / 2 + 1 + HEADROOM, ceiling.beginChange(64, 0));
    }

    @Test
    void aLateRequestDoesNotLowerIt() {
        ceiling.onRaised(FIRST + 100);
        final long next = ceiling.beginChange(64, 0);
        ceiling.onRaised(FIRST);
        ceiling.onStored(next);

        assertEquals(TokenCeiling.UNCHANGED, ceiling.beginChange(64, 0));
        assertFalse(ceiling.isRenewalWanted());
    }

    @Test
    void anIdleCeilingIsOutOfUseBeforeItIsCleared() {
        store(FIRST);
        assertEquals(TokenCeiling.UNCHANGED, ceiling.beginChange(128, IDLE_NS));
        assertEquals(TokenCeiling.UNCHANGED, ceiling.beginChange(128, 2 * IDLE_NS - 1));

        assertEquals(0, ceiling.beginChange(128, 2 * IDLE_NS));
        assertEquals(192, ceiling.offsetToAwait(FIRST + 1, 192));
        ceiling.onStored(0);
        assertEquals(TokenCeiling.UNCHANGED, ceiling.beginChange(192, 9 * IDLE_NS));
    }

    @Test
    void theHighestWaitingRequestAppliesEvenBelowARetiredCeiling() {
        store(FIRST + 100);
        ceiling.onStored(ceiling.beginChange(64, IDLE_NS));

        ceiling.onRaised(FIRST + 1);
        ceiling.onRaised(FIRST);
        assertEquals(FIRST + 1 + HEADROOM, ceiling.beginChange(192, IDLE_NS));
    }

    @Test
    void anEndedCeilingIsRetiredAtOnceAndForGood() {
        store(FIRST);
        ceiling.onRaised(FIRST + 100);
        ceiling.end();

        assertEquals(0, ceiling.beginChange(128, 0));
        ceiling.onRaised(FIRST + 200);
        assertEquals(TokenCeiling.UNCHANGED, ceiling.beginChange(192, 0));
    }

    @Test
    void tokensThatCouldNotBeHealedGetNoCeiling() {
        ceiling.onRaised(Token.of(TokenCeiling.TERM_LIMIT, 1));
        ceiling.onRaised(Token.of(1, Token.SERIAL_MAX - HEADROOM));
        assertFalse(ceiling.isRenewalWanted());

        ceiling.onRaised(Token.of(TokenCeiling.TERM_LIMIT - 1, Token.SERIAL_MAX - HEADROOM - 1));
        assertTrue(Token.isValid(ceiling.beginChange(64, 0) + 1));
    }

    @Test
    void withoutHeadroomEveryOpenWaits() {
        final TokenCeiling none = TokenCeiling.none();
        none.onRaised(FIRST);

        assertEquals(TokenCeiling.UNCHANGED, none.beginChange(64, Long.MAX_VALUE));
        assertEquals(64, none.offsetToAwait(FIRST, 64));
    }

    private void store(final long token) {
        ceiling.onRaised(token);
        ceiling.onStored(ceiling.beginChange(64, 0));
    }
}
