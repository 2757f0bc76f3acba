package io.fencegate.assembly.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.lease.AccessRules;
import io.fencegate.core.access.AccessChange;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.Right;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the plan against the sequencer's own table. */
class AccessPlanTest {
    private static final List<AccessRule> SAVED = List.of(
            new AccessRule("*", "public/", Right.WATCH.bit()),
            new AccessRule("alice", "", Right.ACQUIRE.bit()),
            new AccessRule("root", "", Right.OPERATE.bit()));

    private final AccessTable table = new AccessTable();
    private long requestId;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itCanBeResumedAfterEveryChange(final boolean hasOperatorSetting) {
        if (hasOperatorSetting) {
            table.bootstrap("root");
        }
        assertTrue(SequencerRules.isInitial(plan("root").live()));
        for (AccessPlan plan = plan("root"); !plan.isSame(); plan = plan("root")) {
            assertTrue(plan.isPartlyApplied() && plan.keepsOperator(), plan.toString());
            final boolean isAddition = !plan.additions().isEmpty();
            change(
                    "root",
                    isAddition,
                    isAddition ? plan.additions().get(0) : plan.removal().orElseThrow());
        }
        assertEquals(SAVED, table.rules());
    }

    @Test
    void rulesThatWereAddedOrRemovedAreNotTakenForAnInterruptedRestore() {
        final AccessRule other = new AccessRule("bob", "", Right.WATCH.bit());
        table.bootstrap("root");
        change("root", true, other);
        assertFalse(plan("root").isPartlyApplied());
        change("root", false, other);
        assertFalse(plan("root").isPartlyApplied());
        assertFalse(SequencerRules.isInitial(plan("root").live()));
    }

    @Test
    void noLoginIsLockedOut() {
        assertFalse(plan("").keepsOperator());
        assertFalse(plan("alice").keepsOperator());
        table.bootstrap("alice");
        assertTrue(plan("alice").keepsOperator() && plan("alice").hasNewOperator());
        assertTrue(plan("alice").removal().isEmpty());
    }

    private AccessPlan plan(final String principal) {
        return new AccessPlan(SAVED, new AccessRules(table.revision(), table.rules()), principal);
    }

    private void change(final String principal, final boolean isAllowed, final AccessRule rule) {
        assertNull(table.change(
                new AccessChange(1, ++requestId, table.revision(), isAllowed, rule), new Principal(principal)));
    }
}
