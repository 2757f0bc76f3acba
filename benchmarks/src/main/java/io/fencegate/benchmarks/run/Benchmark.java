package io.fencegate.benchmarks.run;

import io.fencegate.benchmarks.measure.Measure;
import java.util.List;

/** Measures rows of the report. It checks every response, and leaves no process or file behind. */
@FunctionalInterface
public interface Benchmark {
    /**
     * Measures. Soon after {@link Run#isStopped} turns true, it returns what it has, marked as partial.
     *
     * @throws WrongResponseException if a response is wrong
     * @throws Exception if it cannot measure; the runner then reports it as failed
     */
    List<Measure> run(Run run) throws Exception;
}
