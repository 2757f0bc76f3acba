package io.fencegate.verification.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.TestForm;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.plan.Plan;
import io.fencegate.verification.simulator.plan.ReplicatedPlans;
import io.fencegate.verification.simulator.seeds.CheckedRun;
import io.fencegate.verification.simulator.seeds.FailureReport;
import io.fencegate.verification.simulator.seeds.SeedRun;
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
    private static final long TIME_MAX_MS = 240_000;

    /** About one seed in 400 lets a member rejoin an old leader, and the short form must include one. */
    private static final long FIRST_SEED = 201;

    @Test
    @Timeout(300)
    void everyPropertyHoldsUnderEveryFault() throws InterruptedException {
        final SeedRun run = new SeedRun(ReplicatedPlans::of, FIRST_SEED, SEEDS);
        run.start(Runtime.getRuntime().availableProcessors());

        assertTrue(
                run.await(TIME_MAX_MS),
                () -> "seeds run in time: " + run.totals().seeds());
        assertNull(run.broken(), () -> String.join("\n", FailureReport.of(run.broken())));
        assertEquals(SEEDS, run.totals().seeds());
        for (final Property property : Property.values()) {
            assertNotEquals(0, run.totals().checked(property), () -> "never checked: " + property);
        }
        final Set<FaultKind> expected = FaultKind.of(true);
        // Fewer than one seed in a thousand reaches it; Replication.tla covers it.
        expected.remove(FaultKind.LOG_DIVERGED);
        for (final FaultKind fault : expected) {
            assertNotEquals(0, run.totals().faults().of(fault), () -> "never happened: " + fault.text());
        }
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
        for (long seed = 1; seed <= 10; seed++) {
            assertEquals(
                    Simulation.run(ReplicatedPlans.of(seed)).history().events(),
                    Simulation.run(ReplicatedPlans.of(seed)).history().events(),
                    "seed " + seed);
        }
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
