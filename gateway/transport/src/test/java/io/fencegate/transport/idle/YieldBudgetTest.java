package io.fencegate.transport.idle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** What a yield's duration shows about the core. */
class YieldBudgetTest {
    private long nowNs;
    private long yieldNs;
    private final YieldBudget budget = new YieldBudget(() -> nowNs, () -> nowNs += yieldNs);

    @Test
    void suspensionsGrowUntilFastYieldsHaveMadeUpForTheSlowOnes() {
        for (final int expectedMs : new int[] {8, 16, 32, 64, 100, 100}) {
            assertEquals(expectedMs, nextSuspensionMs());
        }
        for (int i = 0; i < YieldBudget.DEBT_MAX; i++) {
            assertTrue(budget.tryYield());
        }
        assertEquals(8, nextSuspensionMs());
    }

    private int nextSuspensionMs() {
        yieldNs = YieldBudget.SLOW_YIELD_NS + 1;
        for (int i = 0; i < YieldBudget.DEBT_MAX / YieldBudget.SLOW_YIELD_DEBT; i++) {
            budget.tryYield();
        }
        yieldNs = 0;
        int millis = 0;
        while (!budget.tryYield()) {
            nowNs += 1_000_000;
            millis++;
        }
        return millis;
    }

    @Test
    void theCoreIsSharedUntilAYieldReturnsAtOnce() {
        assertFalse(budget.isCoreShared());
        yieldNs = YieldBudget.SWITCH_NS + 1;
        assertTrue(budget.tryYield());
        assertTrue(budget.isCoreShared());
        yieldNs = YieldBudget.SWITCH_NS;
        assertTrue(budget.tryYield());
        assertFalse(budget.isCoreShared());
    }
}
