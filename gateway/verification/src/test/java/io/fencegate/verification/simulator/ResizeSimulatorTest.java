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

/** Every property holds while the sequencer is retired, and continues with another number of nodes. */
class ResizeSimulatorTest {
    private static final long SEEDS = TestForm.IS_FULL ? 1000 : 60;

    @Test
    @Timeout(300)
    void everyPropertyHoldsForManySeeds() throws InterruptedException {
        final SeedTotals totals = assertSeedsPass(SimulationMode.RESIZES, 1, SEEDS);

        assertCovered(totals, SimulationMode.RESIZES.faultKinds(), Property.S1, Property.S2, Property.EXCLUSION);
    }

    /** In this seed, a second copy of an open arrives after another process has written with the same ticket. */
    @Test
    void aLateCopyOfAnOpenDoesNotHideAnotherProcessesWrites() throws InterruptedException {
        assertSeedsPass(SimulationMode.RESIZES, 3_016_586, 1);
    }

    @Test
    void aSeedDecidesEverything() {
        assertDeterministic(SimulationMode.RESIZES, 3);
    }
}
