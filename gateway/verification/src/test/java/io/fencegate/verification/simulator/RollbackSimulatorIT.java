package io.fencegate.verification.simulator;

import static io.fencegate.verification.simulator.SeedAssertions.assertCovered;
import static io.fencegate.verification.simulator.SeedAssertions.assertDeterministic;
import static io.fencegate.verification.simulator.SeedAssertions.assertSeedsPass;

import io.fencegate.verification.TestForm;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.simulator.plan.SimulationMode;
import io.fencegate.verification.simulator.seeds.SeedTotals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A gateway that checks in keeps its guarantees while its directory and the sequencer are rolled back. */
@Tag("system")
class RollbackSimulatorIT {
    private static final long SEEDS = TestForm.IS_FULL ? 2000 : 150;
    private static final long SEEDS_REPLICATED = TestForm.IS_FULL ? 300 : 30;

    @ParameterizedTest(name = "replicated={0}")
    @ValueSource(booleans = {false, true})
    @Timeout(300)
    void everyPropertyHoldsForManySeeds(final boolean isReplicated) throws InterruptedException {
        final SimulationMode mode = SimulationMode.of(isReplicated, true);
        final SeedTotals totals = assertSeedsPass(mode, 1, isReplicated ? SEEDS_REPLICATED : SEEDS);

        assertCovered(totals, mode.faultKinds(), Property.S3);
    }

    /** In this seed, the member with the imported journal checks in so late that the others could raise fences. */
    @Test
    void aNewClusterWaitsForItsFirstMember() throws InterruptedException {
        assertSeedsPass(SimulationMode.of(true, true), 1_000_143, 1);
    }

    /** In this seed, a report that was sent before a member was wiped arrives after that member has reseeded. */
    @Test
    void aMemberReseedsAgainAfterALateReportOfItsLostDirectory() throws InterruptedException {
        assertSeedsPass(SimulationMode.of(true, true), 1_008_641, 1);
    }

    /** In this seed, a copy of an acquire arrives after the sequencer has forgotten its client, and is granted. */
    @Test
    void aGrantForALateCopyBelongsToTheFirstCall() throws InterruptedException {
        assertSeedsPass(SimulationMode.of(true, true), 1_016_942, 1);
    }

    @ParameterizedTest(name = "replicated={0}")
    @ValueSource(booleans = {false, true})
    void aSeedDecidesEverything(final boolean isReplicated) {
        assertDeterministic(SimulationMode.of(isReplicated, true), 5);
    }
}
