package io.fencegate.verification.simulator.seeds;

import io.fencegate.verification.simulator.plan.Plan;
import io.fencegate.verification.simulator.plan.RunSettings;
import io.fencegate.verification.simulator.plan.Stimulus;
import io.fencegate.verification.simulator.plan.StimulusKind;
import java.util.ArrayList;
import java.util.List;

/** Formats a failed run: its seed, a shrunk list of stimuli that reproduces the failure, and a timeline. */
public final class FailureReport {
    private static final int SHRINK_RUNS_MAX = 400;

    private FailureReport() {}

    /** Shrinks the plan of a failed run, and returns the lines of its report. */
    public static List<String> of(final CheckedRun broken) {
        final int whole = broken.outcome().plan().stimuli().size();
        final CheckedRun shortest = Shrinker.shrink(broken, SHRINK_RUNS_MAX);
        final List<Stimulus> stimuli = shortest.outcome().plan().stimuli();
        final List<String> lines = new ArrayList<>();
        lines.add("seed " + broken.outcome().plan().seed() + " violates "
                + broken.failure().property() + ": " + shortest.failure().sentence());
        lines.add("settings: " + shortest.outcome().plan().settings());
        lines.add("steps needed to reproduce it (" + stimuli.size() + " of " + whole + "):");
        stimuli.forEach(stimulus -> lines.add("  " + stimulus));
        lines.addAll(Timeline.of(shortest));
        lines.add("to repeat: ./fencegate verify "
                + optionOf(broken.outcome().plan()) + "--from "
                + broken.outcome().plan().seed() + " --seeds 1");
        return lines;
    }

    private static String optionOf(final Plan plan) {
        if (plan.has(StimulusKind.RESIZE)) {
            return "--resizes ";
        }
        if (plan.has(StimulusKind.LOCK)) {
            return "--settled ";
        }
        final RunSettings settings = plan.settings();
        return (settings.replicas().isReplicated() ? "--replicated " : "")
                + (settings.cluster().hasCheckIns() ? "--rollbacks " : "");
    }
}
