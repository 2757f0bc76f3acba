package io.fencegate.verification.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.plan.SimulationMode;
import io.fencegate.verification.simulator.seeds.FailureReport;
import io.fencegate.verification.simulator.seeds.SeedRun;
import io.fencegate.verification.simulator.seeds.SeedTotals;
import java.util.Set;

/** The assertions that the tests of all simulation modes share. */
final class SeedAssertions {
    private static final long TIME_MAX_MS = 240_000;

    private SeedAssertions() {}

    /** Asserts that consecutive seeds violate nothing, and returns their totals. */
    static SeedTotals assertSeedsPass(final SimulationMode mode, final long from, final long seeds)
            throws InterruptedException {
        final SeedRun run = new SeedRun(mode, from, seeds);
        run.start(Runtime.getRuntime().availableProcessors());

        assertTrue(
                run.await(TIME_MAX_MS),
                () -> "seeds run in time: " + run.totals().seeds());
        assertNull(run.broken(), () -> String.join("\n", FailureReport.of(run.broken())));
        assertEquals(seeds, run.totals().seeds());
        return run.totals();
    }

    /** Asserts that each fault has happened, and that each property was checked. */
    static void assertCovered(final SeedTotals totals, final Set<FaultKind> faults, final Property... properties) {
        for (final Property property : properties) {
            assertNotEquals(0, totals.checked(property), () -> "never checked: " + property);
        }
        for (final FaultKind fault : faults) {
            assertNotEquals(0, totals.faults().of(fault), () -> "never happened: " + fault.text());
        }
    }

    /** Asserts that each of the first seeds gives the same history twice. */
    static void assertDeterministic(final SimulationMode mode, final long seeds) {
        for (long seed = 1; seed <= seeds; seed++) {
            assertEquals(
                    Simulation.run(mode.plan(seed)).history().events(),
                    Simulation.run(mode.plan(seed)).history().events(),
                    "seed " + seed);
        }
    }
}
