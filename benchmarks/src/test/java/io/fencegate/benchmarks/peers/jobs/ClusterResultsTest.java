package io.fencegate.benchmarks.peers.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the figures of three hosts are checked, pooled and compared with their goals. */
class ClusterResultsTest {
    private static final ClusterResults.Row CYCLE = new ClusterResults.Row("cycle", "us", Goal.atMost(1), 2);

    private final ClusterResults results = new ClusterResults(2, line -> {});

    @Test
    void aGoalNeedsAllStartsAndAppliesOnlyToZooKeeper() {
        addStart();
        assertEquals(List.of(Outcome.PARTIAL, Outcome.PARTIAL), outcomes());
        addStart();
        assertEquals(List.of(Outcome.MET, Outcome.REPORTED), outcomes());
        assertEquals(0.5, results.rows().get(0).figures().get(0).spread().median());
    }

    @Test
    void theGoalOfARatioDoesNotApplyWithoutAPeer() {
        results.add(CYCLE, "Fencegate", List.of(2.0, 4.0), "");
        assertEquals(List.of(Outcome.REPORTED), outcomes());
    }

    @Test
    void anAbsoluteGoalAppliesToFencegate() {
        results.add("PSS", "MiB", Goal.atMost(750), "ZooKeeper", 200);
        results.add("PSS", "MiB", Goal.atMost(750), "Fencegate", 800);
        assertEquals(List.of(Outcome.NOT_MET), outcomes());
    }

    @Test
    void oneWriteThatIsFasterThanASyncFails() {
        final Block block = new Block(1, Block.emptyHistogram());
        block.histogram().recordValueWithCount(5_000_000, 100);
        ClusterRun.checkDelayed("etcd", block, Duration.ofMillis(5));
        block.histogram().recordValue(4_900_000);
        assertThrows(WrongResponseException.class, () -> ClusterRun.checkDelayed("etcd", block, Duration.ofMillis(5)));
    }

    private void addStart() {
        results.add(CYCLE, "ZooKeeper", List.of(4.0, 8.0), "");
        results.add(CYCLE, "etcd", List.of(1.0, 1.0), "");
        results.add(CYCLE, "Fencegate", List.of(2.0, 4.0), "");
    }

    private List<Outcome> outcomes() {
        return results.rows().stream().map(Measure::outcome).toList();
    }
}
