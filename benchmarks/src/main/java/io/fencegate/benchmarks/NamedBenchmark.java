package io.fencegate.benchmarks;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.run.Benchmark;
import java.util.List;

/**
 * A benchmark as the command line and the report name it.
 *
 * @param name by which it is chosen
 * @param goals the IDs of its rows, such as {@code P1}
 * @param description one line on what it measures
 * @param benchmark what runs
 */
record NamedBenchmark(String name, List<String> goals, String description, Benchmark benchmark) {
    /** Creates one whose rows have no ID. */
    NamedBenchmark(final String name, final String description, final Benchmark benchmark) {
        this(name, List.of(), description, benchmark);
    }

    /** Returns the rows that replace its results when it failed or did not run. */
    List<Measure> unmeasured(final Outcome outcome, final String reason) {
        final List<String> ids = goals.isEmpty() ? List.of("") : goals;
        return ids.stream()
                .map(id -> new Measure(id, description, Goal.reported(), outcome, List.of(), List.of(reason)))
                .toList();
    }
}
