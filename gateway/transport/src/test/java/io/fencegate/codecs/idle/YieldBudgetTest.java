package io.fencegate.codecs.idle;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** What a yield's duration shows about the core. */
class YieldBudgetTest {
    private long nowNs;
    private long yieldNs;
    private final YieldBudget budget = new YieldBudget(() -> nowNs, () -> nowNs += yieldNs);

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
