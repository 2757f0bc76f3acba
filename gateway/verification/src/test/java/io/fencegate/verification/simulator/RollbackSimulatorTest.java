package io.fencegate.verification.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.TestForm;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.simulator.plan.RollbackPlans;
import io.fencegate.verification.simulator.seeds.BreachReport;
import io.fencegate.verification.simulator.seeds.SeedRun;
import io.fencegate.verification.simulator.world.FaultKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A gateway that checks in keeps its guarantees while its directory and the sequencer are rolled back. */
class RollbackSimulatorTest {
    private static final long SEEDS = TestForm.IS_FULL ? 2000 : 150;
    private static final long TIME_MAX_MS = 240_000;

    @Test
    @Timeout(300)
    void everyPropertyHoldsForManySeeds() throws InterruptedException {
        final SeedRun run = new SeedRun(RollbackPlans::of, 1, SEEDS);
        run.start(Runtime.getRuntime().availableProcessors());

        assertTrue(run.await(TIME_MAX_MS), () -> "seeds in time: " + run.tally().seeds());
        assertNull(run.broken(), () -> String.join("\n", BreachReport.of(run.broken())));
        assertEquals(SEEDS, run.tally().seeds());
        assertNotEquals(0, run.tally().checked(Property.S3));
        for (final FaultKind fault : FaultKind.ofRollbacks()) {
            assertNotEquals(0, run.tally().faults().of(fault), () -> "never happened: " + fault.text());
        }
    }

    @Test
    void aSeedDecidesEverything() {
        for (long seed = 1; seed <= 5; seed++) {
            assertEquals(
                    Simulation.run(RollbackPlans.of(seed)).history().events(),
                    Simulation.run(RollbackPlans.of(seed)).history().events(),
                    "seed " + seed);
        }
    }
}
