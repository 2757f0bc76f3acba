package io.fencegate.verification.simulator.plan;

import io.fencegate.verification.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Adds resizes of the sequencer to the plans for a single and for a replicated gateway. Any thread. */
public final class ResizePlans {
    private static final int RESIZES_MAX = 4;
    private static final int REPLICATED_PERCENT = 25;

    private ResizePlans() {}

    /** {@return the plan of a seed} */
    public static Plan of(final long seed) {
        final SeededRandom random = new SeededRandom(seed).of("resize");
        final Plan plan = random.once(REPLICATED_PERCENT) ? ReplicatedPlans.of(seed) : Plan.of(seed);
        final List<Stimulus> stimuli = new ArrayList<>(plan.stimuli());
        for (long left = random.between(1, RESIZES_MAX); left > 0; left--) {
            stimuli.add(Plan.draw(StimulusKind.RESIZE, random.between(0, plan.endNs()), random));
        }
        stimuli.sort(Comparator.comparingLong(Stimulus::atNs));
        return plan.with(stimuli);
    }
}
