package io.fencegate.benchmarks.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import io.fencegate.benchmarks.peers.load.Block;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Results;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Installation;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The benchmark of the peers: what it says of those that are not there, and how its table looks. */
class PeersBenchmarkTest {
    @Test
    void aPeerThatIsNotInstalledIsSkippedAloud(@TempDir final Path directory) throws Exception {
        final PeersBenchmark benchmark =
                new PeersBenchmark(new Installation(List.of(), new Programs(List.of(directory)), peer -> null));
        final List<Measure> rows = benchmark.run(new Run(
                directory, Effort.SMOKE, Idling.YIELD, Results.NONE, () -> false, what -> assertTrue(true, what)));
        assertEquals(PeerSystems.names().size(), rows.size());
        rows.forEach(row -> assertEquals(Outcome.SKIPPED, row.outcome()));
        assertEquals(
                List.of("no redis-server found; install: benchmarks/peers/install redis"),
                rows.get(0).notes());
    }

    @Test
    void theTableShowsMediansAndRatiosOfRounds() {
        final PeersTable table = new PeersTable(PeersTable.SINGLE);
        table.add(new PeerLine(
                "1.0",
                "write",
                "all",
                new Workload(false, DurabilityClass.SYNCED, 1, 200),
                series("P", 40_000, 60_000, 80_000),
                List.of(series("Ours UDP", 10_000, 10_000, 10_000)),
                3));
        table.skip("Q", "no q found");
        final String text = table.markdown();
        assertTrue(text.contains("### P: write; synced, writers=1, 200/s"), text);
        assertTrue(text.contains("| P 1.0 | 60.0 | 60.0 | "), text);
        assertTrue(text.contains(" | 50 % | 25 % | 0.167 (0.125 to 0.250) |"), text);
        assertTrue(text.contains("| Ours UDP | 10.0 | "), text);
        assertTrue(text.contains("- **Q** is not measured: no q found"), text);
    }

    @Test
    void aReplicatedRowDividesFencegateByThePeer() {
        final PeerLine.Series peer = series("P", 40_000);
        final List<PeerLine.Series> ours = List.of(series("Ours", 10_000));
        final PeerLine blocking =
                new PeerLine("1.0", "write", "all", new Workload(false, DurabilityClass.SYNCED, 1, 0), peer, ours, 1);
        final PeerLine pipelined = new PeerLine(
                "1.0", "write", "all", new Workload(false, DurabilityClass.SYNCED, 1, 0, 8), peer, ours, 1);
        assertEquals(
                0.25,
                blocking.rowAgainst(Goal.reported()).figures().get(0).spread().median(),
                0.01);
        assertEquals(
                4,
                pipelined.rowAgainst(Goal.reported()).figures().get(0).spread().median(),
                0.01);
        final PeersTable table = new PeersTable(PeersTable.REPLICATED);
        table.add(pipelined);
        assertTrue(table.markdown().contains("| per second, Fencegate / peer |"), table::markdown);
        assertTrue(table.markdown().contains("| 4.00 (4.00 to 4.00) |"), table::markdown);
    }

    private static PeerLine.Series series(final String title, final long... nanos) {
        return new PeerLine.Series(
                title,
                Arrays.stream(nanos)
                        .mapToObj(one -> new Sample(block(one), 0.5, 0.25))
                        .toList());
    }

    private static Block block(final long nanos) {
        final Histogram histogram = Block.emptyHistogram();
        histogram.recordValue(nanos);
        return new Block(nanos, histogram);
    }
}
