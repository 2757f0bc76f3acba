package io.fencegate.benchmarks.steps.write;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The time and allocation of each step of a write, in the product's own classes, on one thread and without a baseline
 * or goal (see {@link StepRuns}). Data are in the caches, except for the larger tables. The journal is on the run's
 * disk, has new pages as in a gateway, and is never synced. Streams are Aeron IPC.
 *
 * <p>Not measured: the hand-offs between threads, which are most of a round trip. {@code ResponseDecoder} is part of
 * {@code FencedWriter.poll}. Allocation includes JMH's samples, so a step that allocates nothing shows a few bytes.
 */
public final class StepsBenchmark implements Benchmark {
    private static final int SMOKE_STEPS = 2;
    private static final String STOPPED = "stopped before it was measured";

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final List<Step> steps = run.effort() == Effort.SMOKE ? Step.all().subList(0, SMOKE_STEPS) : Step.all();
        try (Scratch scratch = run.scratch()) {
            final StepRuns runs = switch (run.effort()) {
                case SMOKE -> new StepRuns(scratch, 1, 1, 1, 20);
                case QUICK -> new StepRuns(scratch, 1, 2, 3, 200);
                case FULL -> new StepRuns(scratch, 2, 2, 4, 200);
            };
            return measure(run, runs, steps);
        }
    }

    /** Returns a row for each step. It is failed if the step failed, and skipped if the run was stopped first. */
    public static List<Measure> measure(final Run run, final StepRuns runs, final List<Step> steps) {
        final List<StepCost> costs = new ArrayList<>();
        final List<Measure> rows = new ArrayList<>();
        for (final Step step : steps) {
            final String what = "step " + step.label();
            if (run.isStopped()) {
                rows.add(Measure.skipped("", what, Goal.reported(), STOPPED));
                continue;
            }
            run.reportProgress(step.label());
            try {
                final StepCost cost = runs.run(step);
                costs.add(cost);
                rows.add(cost.row());
            } catch (final IOException failed) {
                // Ctrl-C ends the JVM of a step too: that is no failure.
                rows.add(
                        run.isStopped()
                                ? Measure.skipped("", what, Goal.reported(), STOPPED)
                                : Measure.failed("", what, Goal.reported(), failed.getMessage()));
            }
        }
        run.results().table("steps", StepCost.markdown(costs));
        return rows;
    }
}
