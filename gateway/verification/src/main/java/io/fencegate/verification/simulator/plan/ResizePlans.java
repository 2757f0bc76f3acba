package io.fencegate.verification.simulator.plan;

import io.fencegate.verification.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Adds resizes of the sequencer to the plans for a single and for a replicated gateway. Half of them also enter the
 * clock range of tokens. Any thread.
 */
final class ResizePlans {
    private static final int RESIZES_MAX = 4;
    private static final int REPLICATED_PERCENT = 25;
    private static final int CLOCK_RANGE_PERCENT = 50;
    private static final int HAND_OVERS = 12;
    private static final int LOSS_PERCENT = 15;
    private static final long LOSS_DELAY_NS = 100_000_000L;

    private ResizePlans() {}

    /** {@return the plan of a seed} */
    public static Plan of(final long seed) {
        final SeededRandom random = new SeededRandom(seed).of("resize");
        final Plan plan = random.once(REPLICATED_PERCENT) ? ReplicatedPlans.of(seed) : Plan.of(seed);
        final List<Stimulus> stimuli = new ArrayList<>(plan.stimuli());
        for (long left = random.between(1, RESIZES_MAX); left > 0; left--) {
            stimuli.add(Plan.draw(StimulusKind.RESIZE, random.between(0, plan.endNs()), random));
        }
        if (random.once(CLOCK_RANGE_PERCENT)) {
            addClockRange(plan.endNs(), random, stimuli);
        }
        stimuli.sort(Comparator.comparingLong(Stimulus::atNs));
        return plan.with(stimuli);
    }

    /** Leases change hands often, and the log then sometimes loses the grant or the raise. */
    private static void addClockRange(final long endNs, final SeededRandom random, final List<Stimulus> stimuli) {
        stimuli.add(Plan.draw(StimulusKind.RAISE_TO_CLOCK, random.between(0, endNs / 4), random));
        for (int i = 0; i < HAND_OVERS; i++) {
            final long atNs = random.between(0, endNs);
            if (i % 4 == 0) {
                stimuli.add(Plan.draw(StimulusKind.RAISE_TO_CLOCK, atNs, random));
            }
            stimuli.add(Plan.draw(StimulusKind.HAND_OVER, atNs, random));
            if (random.once(LOSS_PERCENT)) {
                stimuli.add(Plan.draw(StimulusKind.LOSE_SUFFIX, atNs + LOSS_DELAY_NS, random));
            }
        }
    }
}
