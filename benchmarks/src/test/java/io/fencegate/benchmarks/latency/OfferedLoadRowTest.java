package io.fencegate.benchmarks.latency;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** A block at a stated rate becomes a row that claims no more than was measured. */
class OfferedLoadRowTest {
    @Test
    void aRateThatWasHeldIsReportedWithItsLatencies() {
        final Measure row = row(10, false);
        assertEquals(Outcome.REPORTED, row.outcome());
        assertEquals(List.of("p50", "p90", "p99", "p99.9", "p99.99", "p100", "achieved"), names(row));
        assertEquals(1_000, row.figures().getLast().spread().median());
    }

    @Test
    void aRateThatWasMissedHasNoLatencies() {
        final Measure row = row(11, false);
        assertEquals(List.of("achieved"), names(row));
        assertEquals(List.of("saturated; the rate was missed: stated=1000/s achieved=909/s"), row.notes());
    }

    @Test
    void aStoppedRunIsPartial() {
        assertEquals(Outcome.PARTIAL, row(10, true).outcome());
    }

    private static Measure row(final int seconds, final boolean isStopped) {
        final Histogram histogram = Block.emptyHistogram();
        histogram.recordValueWithCount(1_000, 10_000);
        return OfferedLoadBenchmark.row(
                "load", 1_000, new Block(TimeUnit.SECONDS.toNanos(seconds), histogram), isStopped);
    }

    private static List<String> names(final Measure row) {
        return row.figures().stream().map(Figure::name).toList();
    }
}
