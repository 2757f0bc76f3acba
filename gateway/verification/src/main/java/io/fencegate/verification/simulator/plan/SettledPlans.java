package io.fencegate.verification.simulator.plan;

import io.fencegate.verification.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Adds many short tenures of locks to the plans of the other modes, so that releases are settled. Any thread. */
final class SettledPlans {
    private static final int REPLICATED_PERCENT = 20;
    private static final int ROLLBACKS_PERCENT = 25;
    private static final int LOSS_PERCENT = 3;
    private static final long LOSS_DELAY_MAX_NS = 100_000_000L;

    private SettledPlans() {}

    /** {@return the plan of a seed} */
    public static Plan of(final long seed) {
        final SeededRandom random = new SeededRandom(seed).of("settled");
        final boolean isReplicated = random.once(REPLICATED_PERCENT);
        final boolean hasRollbacks = random.once(ROLLBACKS_PERCENT);
        final Plan plan = SimulationMode.of(isReplicated, hasRollbacks).plan(seed);
        final List<Stimulus> stimuli = new ArrayList<>(plan.stimuli());
        // A plain acquire keeps its lease for long, so most of them make room.
        stimuli.removeIf(stimulus -> stimulus.kind() == StimulusKind.ACQUIRE && random.once(85));
        for (long left = random.between(40, 120); left > 0; left--) {
            final long atNs = random.between(0, plan.endNs());
            stimuli.add(Plan.draw(StimulusKind.LOCK, atNs, random));
            if (!isReplicated && !hasRollbacks && random.once(LOSS_PERCENT)) {
                stimuli.add(Plan.draw(StimulusKind.LOSE_SUFFIX, atNs + random.between(0, LOSS_DELAY_MAX_NS), random));
            }
        }
        stimuli.sort(Comparator.comparingLong(Stimulus::atNs));
        return plan.with(stimuli);
    }
}
