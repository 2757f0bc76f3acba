package io.fencegate.verification.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.TestForm;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.plan.MemberRollbackPlans;
import io.fencegate.verification.simulator.plan.Plan;
import io.fencegate.verification.simulator.plan.RollbackPlans;
import io.fencegate.verification.simulator.seeds.FailureReport;
import io.fencegate.verification.simulator.seeds.SeedRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A gateway that checks in keeps its guarantees while its directory and the sequencer are rolled back. */
@Tag("system")
class RollbackSimulatorTest {
    private static final long SEEDS = TestForm.IS_FULL ? 2000 : 150;
    private static final long SEEDS_REPLICATED = TestForm.IS_FULL ? 300 : 30;
    private static final long TIME_MAX_MS = 240_000;

    @ParameterizedTest(name = "replicated={0}")
    @ValueSource(booleans = {false, true})
    @Timeout(300)
    void everyPropertyHoldsForManySeeds(final boolean isReplicated) throws InterruptedException {
        final long seeds = isReplicated ? SEEDS_REPLICATED : SEEDS;
        final SeedRun run = new SeedRun(seed -> plan(seed, isReplicated), 1, seeds);
        run.start(Runtime.getRuntime().availableProcessors());

        assertTrue(run.await(TIME_MAX_MS), () -> "seeds in time: " + run.totals().seeds());
        assertNull(run.broken(), () -> String.join("\n", FailureReport.of(run.broken())));
        assertEquals(seeds, run.totals().seeds());
        assertNotEquals(0, run.totals().checked(Property.S3));
        for (final FaultKind fault : FaultKind.ofRollbacks(isReplicated)) {
            assertNotEquals(0, run.totals().faults().of(fault), () -> "never happened: " + fault.text());
        }
    }

    @ParameterizedTest(name = "replicated={0}")
    @ValueSource(booleans = {false, true})
    void aSeedDecidesEverything(final boolean isReplicated) {
        for (long seed = 1; seed <= 5; seed++) {
            assertEquals(
                    Simulation.run(plan(seed, isReplicated)).history().events(),
                    Simulation.run(plan(seed, isReplicated)).history().events(),
                    "seed " + seed);
        }
    }

    private static Plan plan(final long seed, final boolean isReplicated) {
        return isReplicated ? MemberRollbackPlans.of(seed) : RollbackPlans.of(seed);
    }
}
