package io.fencegate.benchmarks.latency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Results;
import io.fencegate.benchmarks.run.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The benchmark runs and counts. A smoke run is too short for the JIT compiler, so no byte count is asserted. */
@Tag("system")
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class MemberAllocationBenchmarkTest {
    @Test
    @Tag("full")
    void reportsTheLeaderAndTheFollowersForEachWindow(@TempDir final Path directory) throws Exception {
        final List<Measure> rows = new MemberAllocationBenchmark()
                .run(new Run(directory, Effort.SMOKE, Idling.YIELD, Results.NONE, () -> false, what -> {}));
        assertEquals(4, rows.size(), rows::toString);
        rows.forEach(
                row -> assertTrue(row.outcome() == Outcome.MET || row.outcome() == Outcome.NOT_MET, row::toString));
        assertTrue(rows.get(3).notes().get(0).contains("writes=100 "), rows::toString);
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(), left.toList());
        }
    }
}
