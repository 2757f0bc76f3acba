package io.fencegate.verification.simulator;

import static io.fencegate.verification.simulator.SeedAssertions.assertCovered;
import static io.fencegate.verification.simulator.SeedAssertions.assertDeterministic;
import static io.fencegate.verification.simulator.SeedAssertions.assertSeedsPass;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.fencegate.verification.TestForm;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.simulator.plan.Plan;
import io.fencegate.verification.simulator.plan.SimulationMode;
import io.fencegate.verification.simulator.seeds.CheckedRun;
import io.fencegate.verification.simulator.seeds.SeedTotals;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every property holds for a single gateway, in runs that reach every kind of fault. */
class SimulatorTest {
    private static final long SEEDS = TestForm.IS_FULL ? 2000 : 400;

    @Test
    @Timeout(300)
    void everyPropertyHoldsForManySeeds() throws InterruptedException {
        final SeedTotals totals = assertSeedsPass(SimulationMode.SINGLE, 1, SEEDS);

        assertCovered(totals, SimulationMode.SINGLE.faultKinds(), Property.values());
    }

    /** In this seed, a leader that started from a snapshot applies the last term's rest, and a lease expires there. */
    @Test
    void anExpiryThatNoWatchReportsIsNoViolation() {
        assertNull(CheckedRun.of(Plan.of(712_158)).failure());
    }

    /** In this seed, such a leader renews a lease there, which then lasts beyond the last deadline that was reported. */
    @Test
    void aRenewalThatNoWatchReportsIsNoViolation() {
        assertNull(CheckedRun.of(Plan.of(7_008_266)).failure());
    }

    /** In this seed, recovery drops the torn first batch of a resource, whose fence is then reclaimed. */
    @Test
    void aTornBatchDoesNotKeepAFence() {
        assertNull(CheckedRun.of(Plan.of(719_809)).failure());
    }

    /** In this seed, the response to an open arrives after the writer has given up and sent another. */
    @Test
    void aLateResponseDoesNotEndTheNextOpen() {
        assertNull(CheckedRun.of(Plan.of(1_017_202)).failure());
    }

    /** In this seed, the intruder has overheard two batches with the same sequences, each in two parts. */
    @Test
    void aReplayDoesNotMixTwoBatches() {
        assertNull(CheckedRun.of(Plan.of(7_019_606)).failure());
    }

    @Test
    void aSeedDecidesEverything() {
        assertDeterministic(SimulationMode.SINGLE, 20);
    }

    @Test
    void anotherSeedGivesAnotherHistory() {
        assertNotEquals(
                Simulation.run(Plan.of(1)).history().events(),
                Simulation.run(Plan.of(2)).history().events());
    }

    @Test
    void aRunWithoutStimuliPasses() {
        for (long seed = 1; seed <= 20; seed++) {
            final CheckedRun checked = CheckedRun.of(Plan.of(seed).with(List.of()));
            assertNull(checked.failure(), "seed " + seed);
            assertNotEquals(0, checked.checked(Property.L1), "seed " + seed);
        }
    }
}
