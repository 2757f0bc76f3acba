package io.fencegate.benchmarks.latency;

import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.run.Transport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Runs {@link JmhRoundTrip} over each transport, in a JVM of its own. Allocation is that of all threads, with JMH's. */
public final class JmhBenchmark implements Benchmark {
    @Override
    public List<Measure> run(final Run run) throws IOException {
        // Two builds on one machine may measure at once.
        System.setProperty("jmh.ignoreLock", "true");
        final List<Measure> rows = new ArrayList<>();
        try (Scratch scratch = run.scratch()) {
            for (final Transport transport : Transport.values()) {
                final String what = "write round trip under JMH, " + transport.name() + ", 64 B, closed loop";
                rows.addAll(run.attempt(
                        what, () -> List.of(row(what, new Runner(options(run, scratch, transport)).runSingle()))));
            }
        }
        return rows;
    }

    private static Options options(final Run run, final Scratch scratch, final Transport transport) {
        final TimeValue iteration = TimeValue.milliseconds(run.byEffort(20, 500, 1_000));
        return new OptionsBuilder()
                .include(JmhRoundTrip.class.getName())
                .param("transport", transport.name())
                .param("directory", scratch.directory().toAbsolutePath().toString())
                .forks(run.byEffort(1, 1, 3))
                .warmupIterations(run.byEffort(1, 10, 10))
                .warmupTime(iteration)
                .measurementIterations(run.byEffort(1, 5, 10))
                .measurementTime(iteration)
                .addProfiler(GCProfiler.class)
                .shouldFailOnError(true)
                .verbosity(VerboseMode.SILENT)
                .build();
    }

    private static Measure row(final String what, final RunResult result) {
        final List<Figure> figures =
                new ArrayList<>(Figure.percentiles(result.getPrimaryResult().getStatistics()::getPercentile));
        figures.add(new Figure(
                "allocated",
                result.getSecondaryResults().get("gc.alloc.rate.norm").getScore(),
                "bytes"));
        return Measure.value("", what, Goal.reported(), figures.toArray(Figure[]::new));
    }
}
