package io.fencegate.verification.simulator;

import static io.fencegate.verification.simulator.SeedAssertions.assertCovered;
import static io.fencegate.verification.simulator.SeedAssertions.assertDeterministic;
import static io.fencegate.verification.simulator.SeedAssertions.assertSeedsPass;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.TestForm;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.plan.Plan;
import io.fencegate.verification.simulator.plan.ReplicatedPlans;
import io.fencegate.verification.simulator.plan.SimulationMode;
import io.fencegate.verification.simulator.seeds.CheckedRun;
import io.fencegate.verification.simulator.seeds.SeedTotals;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every property holds for a replicated gateway, in runs that reach the schedules in which Aeron loses entries. */
@Tag("system")
class ReplicatedSimulatorTest {
    private static final long SEEDS = TestForm.IS_FULL ? 2000 : 300;

    @Test
    @Timeout(300)
    void everyPropertyHoldsUnderEveryFault() throws InterruptedException {
        final SeedTotals totals = assertSeedsPass(SimulationMode.REPLICATED, 1, SEEDS);

        final Set<FaultKind> expected = SimulationMode.REPLICATED.faultKinds();
        // Fewer than one seed in a thousand reaches it; Replication.tla covers it.
        expected.remove(FaultKind.LOG_DIVERGED);
        assertCovered(totals, expected, Property.values());
    }

    /** In this seed, a copy of a refused write arrives a second late, just as the writer reuses its sequence. */
    @Test
    void aLateCopyOfARefusedWriteIsNotAcknowledgedAsItsSuccessor() {
        final Plan plan = ReplicatedPlans.of(4345);

        assertTrue(plan.settings().network().isDatagram());
        assertNull(CheckedRun.of(plan).failure());
    }

    @Test
    void aSeedGivesTheSameHistoryTwice() {
        assertDeterministic(SimulationMode.REPLICATED, 10);
    }

    @Test
    void clustersOfBothSizesAcknowledgeWritesWithoutFaults() {
        final Set<Integer> sizes = new HashSet<>();
        for (long seed = 1; seed <= 10; seed++) {
            final Plan plan = ReplicatedPlans.of(seed).with(List.of());
            final CheckedRun checked = CheckedRun.of(plan);
            assertNull(checked.failure(), "seed " + seed);
            assertNotEquals(0, checked.checked(Property.S5), "seed " + seed);
            sizes.add(plan.settings().replicas().members());
        }
        assertEquals(Set.of(3, 5), sizes);
    }
}
