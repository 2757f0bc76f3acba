package io.fencegate.benchmarks.latency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.app.Fencegate;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Results;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Installation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A pinned server and an echo, each in its own process. They spin on a core, so this is one of the long tests. */
@Tag("full")
@Timeout(240)
class TailBenchmarkTest {
    @TempDir
    private Path directory;

    @Test
    void bothRatesAreJudgedAndNothingIsLeft() throws Exception {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "needs two cores");

        final Installation installation =
                new Installation(Programs.ownJava(Fencegate.class), Programs.ofMachine(), peer -> null);
        final List<Measure> rows = new TailBenchmark(installation)
                .run(new Run(directory, Effort.SMOKE, Idling.YIELD, Results.NONE, () -> false, what -> {}));

        final Goal tail = Goal.atMost(3);
        assertEquals(
                List.of(Goal.reported(), tail, tail, Goal.reported(), tail, tail),
                rows.stream().map(Measure::goal).toList());
        for (final Measure row : rows) {
            final double ratio = row.figures().get(0).spread().median();
            assertTrue(ratio > 0 && Double.isFinite(ratio), row::toString);
            assertEquals(row.goal().evaluate(ratio), row.outcome(), row::toString);
        }
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(), left.toList());
        }
    }
}
