package io.fencegate.benchmarks.peers.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the fleet job compares, and what fails it. */
class FleetResultsTest {
    private final FleetResults ours = new FleetResults(FleetBenchmark.FENCEGATE, line -> {});
    private final FleetResults peer = new FleetResults(FleetBenchmark.ZOOKEEPER, line -> {});

    @Test
    void oneLostLockOfFencegateFailsTheRun() {
        ours.addLost("kill", 0);
        ours.addLost("kill", 0);
        peer.addLost("kill", 7);
        assertEquals(List.of(Outcome.REPORTED), outcomes());

        ours.addLost("kill", 1);
        assertEquals(List.of(Outcome.REPORTED, Outcome.FAILED), outcomes());
    }

    @Test
    void aRelativeGoalNeedsBothSystems() {
        ours.addRelative("connect", 14, "s", 1.5);
        ours.addRelative("write", 1.4, "s", 1.5);
        assertEquals(List.of(Outcome.REPORTED, Outcome.REPORTED), outcomes());

        peer.addRelative("connect", 10, "s", 1.5);
        peer.addRelative("write", 0.5, "s", 1.5);
        assertEquals(List.of(Outcome.MET, Outcome.NOT_MET), outcomes());
    }

    @Test
    void thePeerRunsOnlyTheStepsThatCanBeCompared() {
        final List<FleetStep> steps = FleetStep.parse(List.of("bulk", "connect", "kill=5", "redis", "restart"));

        assertEquals("[connect=2000, kill=5]", FleetStep.ofPeer(steps).toString());
    }

    private List<Outcome> outcomes() {
        return ours.rowsBeside(peer).stream().map(Measure::outcome).toList();
    }
}
