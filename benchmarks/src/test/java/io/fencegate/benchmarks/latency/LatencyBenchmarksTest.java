package io.fencegate.benchmarks.latency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Results;
import io.fencegate.benchmarks.run.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The benchmarks run from their begin to their end, tell what they should, stop when they are told to, and leave nothing. */
@Tag("system")
class LatencyBenchmarksTest {
    @TempDir
    Path directory;

    @Test
    void aWriteOverIpcAndWhatItAllocates() throws Exception {
        final List<Measure> rows = run(RoundTripBenchmark.ipc(), () -> false);
        assertEquals(
                List.of("P1", "P1", "P1", "P5", "P5"),
                rows.stream().map(Measure::id).toList());
        rows.forEach(row -> assertTrue(
                List.of(Outcome.MET, Outcome.NOT_MET, Outcome.REPORTED).contains(row.outcome()), row::toString));
        rows.forEach(row -> assertTrue(row.figures().get(0).spread().median() >= 0, row::toString));
    }

    @Test
    @Tag("full")
    void aWriteUnderJmhOverEachTransport() throws Exception {
        final List<Measure> rows = run(new JmhBenchmark(), () -> false);
        assertEquals(
                List.of(Outcome.REPORTED, Outcome.REPORTED),
                rows.stream().map(Measure::outcome).toList(),
                rows::toString);
        rows.forEach(row -> assertTrue(row.figures().getFirst().spread().median() > 0, row::toString));
    }

    @Test
    void aWriteBesideIdleSessions() throws Exception {
        final List<Measure> rows = run(new SessionsBenchmark(), () -> false);
        assertEquals(List.of("P13", "P13"), rows.stream().map(Measure::id).toList());
        assertTrue(rows.get(0).figures().get(0).spread().median() > 0, rows::toString);
        assertTrue(rows.get(0).what().contains("sessions=20"), rows::toString);
    }

    @Test
    void aWriteWhileOtherThingsHappenToTheJournal() throws Exception {
        final List<Measure> rows = run(new DisturbedBenchmark(), () -> false);
        final List<String> counted =
                List.of("filesSynced=", "recordsRead=", "recordsRead=", "segmentsBegun=", "checkpoints=");
        assertEquals(2 * counted.size(), rows.size());
        for (int i = 0; i < counted.size(); i++) {
            assertTrue(rows.get(2 * i).notes().toString().contains(counted.get(i)), rows::toString);
        }
    }

    @Test
    void aStoppedRunTellsWhatItHas() throws Exception {
        final AtomicInteger asked = new AtomicInteger();
        final List<Measure> rows = run(RoundTripBenchmark.ipc(), () -> asked.incrementAndGet() > 5);
        rows.forEach(row -> assertEquals(Outcome.PARTIAL, row.outcome(), row::toString));
    }

    private List<Measure> run(final Benchmark benchmark, final BooleanSupplier stopped) throws Exception {
        final List<Measure> rows =
                benchmark.run(new Run(directory, Effort.SMOKE, Idling.YIELD, Results.NONE, stopped, what -> {}));
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(), left.toList());
        }
        return rows;
    }
}
