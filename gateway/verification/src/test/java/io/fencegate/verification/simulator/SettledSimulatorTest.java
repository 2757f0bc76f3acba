package io.fencegate.verification.simulator;

import static io.fencegate.verification.simulator.SeedAssertions.assertCovered;
import static io.fencegate.verification.simulator.SeedAssertions.assertDeterministic;
import static io.fencegate.verification.simulator.SeedAssertions.assertSeedsPass;

import io.fencegate.verification.TestForm;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.simulator.plan.SimulationMode;
import io.fencegate.verification.simulator.seeds.SeedTotals;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every property holds while locks are delivered without an open. */
class SettledSimulatorTest {
    private static final long SEEDS = TestForm.IS_FULL ? 1000 : 30;

    @Test
    @Timeout(300)
    void everyPropertyHoldsForManySeeds() throws InterruptedException {
        final SeedTotals totals = assertSeedsPass(SimulationMode.SETTLED, 1, SEEDS);

        assertCovered(totals, SimulationMode.SETTLED.faultKinds(), Property.S3, Property.S4, Property.EXCLUSION);
    }

    /** In this seed the sequencer loses a settled release, and its client acquires the resource again. */
    @Test
    void aSettledTokenStaysUnusedAfterTheLogLosesItsRelease() throws InterruptedException {
        assertSeedsPass(SimulationMode.SETTLED, 70_134, 1);
    }

    @Test
    void aSeedDecidesEverything() {
        assertDeterministic(SimulationMode.SETTLED, 1);
    }
}
