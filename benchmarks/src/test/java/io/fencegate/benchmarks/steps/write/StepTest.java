package io.fencegate.benchmarks.steps.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Results;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.annotations.Benchmark;

/** The steps are the benchmarks, no more and no fewer, and what fails is told as failed. */
@Tag("system")
class StepTest {
    @TempDir
    private Path directory;

    @Test
    void everyBenchmarkIsAStepAndEveryStepABenchmark() {
        final TreeSet<String> benchmarks = new TreeSet<>();
        for (final Class<?> type : List.of(RulesSteps.class, EventLoopSteps.class, ClientSteps.class)) {
            Arrays.stream(type.getDeclaredMethods())
                    .filter(method -> method.isAnnotationPresent(Benchmark.class))
                    .map(Method::getName)
                    .forEach(benchmarks::add);
        }
        final TreeSet<String> steps = new TreeSet<>();
        Step.all().forEach(step -> steps.add(step.method()));
        assertEquals(benchmarks, steps);
    }

    /** Together, these steps make every lookup of {@link Internals}, which the compiler cannot check. */
    @ParameterizedTest
    @ValueSource(strings = {"ResponsePublisher.onResponse", "of which RequestPublisher.write"})
    void aStepIsMeasuredInAProcessOfItsOwnWhichLeavesNothing(final String label) throws IOException {
        final Step step = step(label);
        final List<Measure> rows = measure(step, false);
        assertEquals(Outcome.REPORTED, rows.get(0).outcome(), rows::toString);
        assertTrue(rows.get(0).figures().get(0).spread().min() > 0, rows::toString);
        assertEquals("allocated", rows.get(0).figures().get(1).name());
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    void aStepThatIsNotThereFails() throws IOException {
        final List<Measure> rows = measure(new Step("line", "none", EventLoopSteps.class, "none", "", ""), false);
        assertEquals(Outcome.FAILED, rows.get(0).outcome(), rows::toString);
    }

    @Test
    void whatWasNotMeasuredIsSkipped() throws IOException {
        final List<Measure> rows = measure(step("whole write"), true);
        assertEquals(Outcome.SKIPPED, rows.get(0).outcome(), rows::toString);
    }

    private List<Measure> measure(final Step step, final boolean isStopped) throws IOException {
        final Run run = new Run(directory, Effort.SMOKE, Idling.YIELD, Results.NONE, () -> isStopped, what -> {});
        try (Scratch scratch = run.scratch()) {
            return StepsBenchmark.measure(run, new StepRuns(scratch, 1, 1, 1, 20), List.of(step));
        }
    }

    private static Step step(final String label) {
        return Step.all().stream()
                .filter(step -> step.label().startsWith(label))
                .findFirst()
                .orElseThrow();
    }
}
