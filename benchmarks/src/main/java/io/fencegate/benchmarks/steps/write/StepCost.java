package io.fencegate.benchmarks.steps.write;

import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.harness.Spread;
import java.util.List;
import java.util.Locale;

/** The cost of a step: nanoseconds per operation over the iterations, and bytes per operation to a tenth. */
public record StepCost(Step step, Spread nanos, double allocatedBytes) {
    public Measure row() {
        return Measure.value(
                "",
                "step " + step.label(),
                Goal.reported(),
                new Figure("time", nanos, "ns"),
                new Figure("allocated", allocatedBytes, "B"));
    }

    /** Returns the table of all steps. */
    static String markdown(final List<StepCost> costs) {
        final StringBuilder text =
                new StringBuilder("| thread | step | ns/op, median (min to max) | B/op |\n|---|---|---|---|\n");
        for (final StepCost cost : costs) {
            text.append(String.format(
                    Locale.ROOT,
                    "| %s | %s | %.1f (%.1f to %.1f) | %.1f |%n",
                    cost.step().thread(),
                    cost.step().label(),
                    cost.nanos().median(),
                    cost.nanos().min(),
                    cost.nanos().max(),
                    cost.allocatedBytes()));
        }
        return text.append("\nEach step alone, in batches of " + Step.BATCH
                        + ", its data in the caches unless the table is"
                        + " large, so the steps of a write need not add up to the whole write. Of the line's"
                        + " steps, `whole write` is all of them. B/op counts all threads of the process and"
                        + " what JMH keeps of its samples.\n")
                .toString();
    }
}
