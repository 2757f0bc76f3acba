package io.fencegate.verification.scenario.real;

import io.fencegate.verification.TestForm;
import io.fencegate.verification.scenario.HistoryAssertions;
import io.fencegate.verification.scenario.ScenarioRunner;
import io.fencegate.verification.scenario.script.FixtureKind;
import io.fencegate.verification.scenario.script.Scenario;
import io.fencegate.verification.scenario.script.Scenarios;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scenarios on real servers. */
@Tag("system")
final class RealScenarioTest {
    @TempDir
    private static Path directory;

    private static SharedServers shared;

    @BeforeAll
    static void start() {
        shared = new SharedServers(directory);
    }

    @AfterAll
    static void stop() {
        CloseHelper.close(shared);
    }

    @TestFactory
    Stream<DynamicTest> realServersPassTheScenario() {
        return TestForm.sample(Scenarios.on(FixtureKind.REAL), 0, 6).stream()
                .map(scenario -> DynamicTest.dynamicTest(scenario.name(), () -> play(scenario, GatewayChannels.ipc())));
    }

    /** Verdicts do not depend on the transport. */
    @TestFactory
    Stream<DynamicTest> realServersPassTheScenarioOverUdp() {
        return TestForm.sample(Scenarios.on(FixtureKind.REAL), 3, 6).stream()
                .map(scenario -> DynamicTest.dynamicTest(scenario.name(), () -> play(scenario, GatewayChannels.udp())));
    }

    private static void play(final Scenario scenario, final GatewayChannels channels) {
        try (RealFixture fixture = new RealFixture(shared, scenario, channels)) {
            HistoryAssertions.check(ScenarioRunner.play(scenario, FixtureKind.REAL, fixture));
        }
    }
}
