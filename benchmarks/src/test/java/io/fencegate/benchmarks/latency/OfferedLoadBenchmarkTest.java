package io.fencegate.benchmarks.latency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.Fencegate;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.report.Environment;
import io.fencegate.benchmarks.report.ResultsFolder;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Installation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The sweep of rates, against a server in its own process. It spins on a core, so it is one of the long tests. */
@Tag("full")
@Timeout(240)
class OfferedLoadBenchmarkTest {
    @TempDir
    private Path directory;

    @Test
    void eachTransportGetsRowsAndAPlot() throws Exception {
        final ResultsFolder results = new ResultsFolder(directory.resolve("results"), Environment.look());

        final Installation installation =
                new Installation(Programs.ownJava(Fencegate.class), Programs.ofMachine(), peer -> null);
        final List<Measure> rows = new OfferedLoadBenchmark(installation)
                .run(new Run(directory, Effort.SMOKE, Idling.YIELD, results, () -> false, what -> {}));

        rows.forEach(row -> assertEquals(Outcome.REPORTED, row.outcome(), row::toString));
        for (final String transport : List.of("ipc", "udp")) {
            assertTrue(Files.size(results.folder().resolve("load-" + transport + ".png")) > 0, transport);
        }
    }
}
