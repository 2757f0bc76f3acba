package io.fencegate.verification.scenario.simulated;

import io.fencegate.verification.scenario.HistoryAssertions;
import io.fencegate.verification.scenario.ScenarioRunner;
import io.fencegate.verification.scenario.script.FixtureKind;
import io.fencegate.verification.scenario.script.Scenario;
import io.fencegate.verification.scenario.script.Scenarios;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs the scenarios in the simulator, with the delays of several seeds. */
@Tag("system")
final class SimulatorScenarioTest {
    private static final int SEEDS = 10;

    @TestFactory
    Stream<DynamicTest> theSimulatorPassesTheScenario() {
        return Scenarios.on(FixtureKind.SIMULATOR).stream()
                .map(scenario -> DynamicTest.dynamicTest(scenario.name(), () -> play(scenario)));
    }

    private static void play(final Scenario scenario) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            try (SimulatorFixture fixture = new SimulatorFixture(scenario, seed)) {
                HistoryAssertions.check(ScenarioRunner.play(scenario, FixtureKind.SIMULATOR, fixture));
            }
        }
    }
}
