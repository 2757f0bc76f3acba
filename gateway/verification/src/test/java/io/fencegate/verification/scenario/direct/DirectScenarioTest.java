package io.fencegate.verification.scenario.direct;

import io.fencegate.verification.scenario.HistoryAssertions;
import io.fencegate.verification.scenario.ScenarioRunner;
import io.fencegate.verification.scenario.script.FixtureKind;
import io.fencegate.verification.scenario.script.Scenario;
import io.fencegate.verification.scenario.script.Scenarios;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Runs the scenarios directly on the lease table and the fence table. */
final class DirectScenarioTest {
    @TestFactory
    Stream<DynamicTest> theStateMachinesPassTheScenario() {
        return Scenarios.on(FixtureKind.DIRECT).stream()
                .map(scenario -> DynamicTest.dynamicTest(scenario.name(), () -> play(scenario)));
    }

    private static void play(final Scenario scenario) {
        try (DirectFixture fixture = new DirectFixture(scenario)) {
            HistoryAssertions.check(ScenarioRunner.play(scenario, FixtureKind.DIRECT, fixture));
        }
    }
}
