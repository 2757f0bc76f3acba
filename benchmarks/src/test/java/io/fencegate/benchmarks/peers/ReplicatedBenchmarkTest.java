package io.fencegate.benchmarks.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.Fencegate;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Results;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The comparison of clusters, with real members. No figure is asserted. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class ReplicatedBenchmarkTest {
    @TempDir
    Path directory;

    @Test
    @Tag("full")
    void measuresAgainstTheEchoingCluster() throws Exception {
        final PeersSize size = new PeersSize(ReplicatedBenchmark.NAMES, 64, 2, TimeUnit.MILLISECONDS.toNanos(20));
        final Installation installation =
                new Installation(Programs.ownJava(Fencegate.class), Programs.ofMachine(), peer -> null);
        final List<Measure> rows = new ReplicatedBenchmark(installation, size, List.of(8, 1))
                .run(new Run(directory, Effort.SMOKE, Idling.YIELD, Results.NONE, () -> false, what -> {}));
        assertEquals(
                List.of(Goal.atLeast(0.7), Goal.atMost(1.3)),
                rows.stream().map(Measure::goal).toList(),
                rows::toString);
        assertJudged(rows);
    }

    private void assertJudged(final List<Measure> rows) throws IOException {
        rows.forEach(
                row -> assertTrue(row.outcome() == Outcome.MET || row.outcome() == Outcome.NOT_MET, row::toString));
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(), left.toList());
        }
    }
}
