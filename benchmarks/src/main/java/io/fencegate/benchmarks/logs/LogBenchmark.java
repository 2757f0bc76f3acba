package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.run.Alternation;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** What the benchmarks of logs share: the form of their names, their sizes, and a {@link Testbed} for each run. */
public abstract class LogBenchmark implements Benchmark {
    /** Writes per second: back to back, and a rate at which every thread sleeps between two writes. */
    static final List<Integer> RATES = List.of(0, 200);

    private final Path home;
    private final String name;
    private final String description;

    LogBenchmark(final Path home, final String name, final String description) {
        this.home = home;
        this.name = name;
        this.description = description;
    }

    /** Returns all of them, for a checkout that has the launcher. */
    public static List<Benchmark> all(final Path home) {
        return List.of(
                new SmallReadBenchmark(home),
                new CatchUpBenchmark(home),
                new FollowBenchmark(home),
                new FollowedWriterBenchmark(home),
                new TakeOverBenchmark(home),
                new DiskUseBenchmark(home, 0));
    }

    @Override
    public final String name() {
        return "logs-" + name;
    }

    @Override
    public final String description() {
        return description;
    }

    @Override
    public final List<String> goals() {
        return List.of();
    }

    @Override
    public final List<Measure> run(final Run run) throws Exception {
        try (Testbed testbed = new Testbed(home, run.scratch())) {
            return measure(run, testbed);
        }
    }

    abstract List<Measure> measure(Run run, Testbed testbed) throws Exception;

    final Path home() {
        return home;
    }

    /** Returns the value for the run's effort. */
    static int size(final Run run, final int smoke, final int quick, final int full) {
        return switch (run.effort()) {
            case SMOKE -> smoke;
            case QUICK -> quick;
            case FULL -> full;
        };
    }

    static Alternation turns(final Run run) {
        return run.turns(size(run, 0, 2, 5), size(run, 1, 10, 20));
    }

    static long blockNs(final Run run) {
        return TimeUnit.MILLISECONDS.toNanos(size(run, 20, 200, 1_000));
    }

    /** Returns the number of records of a long history. */
    static int history(final Run run) {
        return size(run, 10_000, 10_000_000, 10_000_000);
    }

    static String describeRate(final int rate) {
        return rate == 0 ? "back to back" : rate + "/s";
    }
}
