package io.fencegate.verification.simulator.plan;

import io.fencegate.verification.simulator.environment.SeededRandom;
import java.util.List;

/**
 * Adds batches, trims, snapshots and readers to some plans. It draws from a generator of its own, so the other plans do not
 * depend on it.
 *
 * <p>Pure functions; any thread.
 */
final class LogPlans {
    private static final long MILLI_NS = 1_000_000L;
    private static final int LOGS_PERCENT = 40;
    private static final int UNNUMBERED_PERCENT = 30;
    private static final int RESOURCES_MAX = 3;
    private static final int LONG_BATCHES_MAX = 2;

    /** A kind occurs as often as it is to be drawn. */
    private static final List<StimulusKind> URN = List.of(
            StimulusKind.APPEND,
            StimulusKind.APPEND,
            StimulusKind.APPEND,
            StimulusKind.APPEND,
            StimulusKind.APPEND,
            StimulusKind.SNAPSHOT_LOG,
            StimulusKind.SNAPSHOT_LOG,
            StimulusKind.FOLLOW,
            StimulusKind.FOLLOW,
            StimulusKind.READ_FROM,
            StimulusKind.READ_FROM);

    private static final List<StimulusKind> TEARS_SINGLE =
            List.of(StimulusKind.POWER_LOSS, StimulusKind.KILL_GATEWAY_MIDWAY);
    private static final List<StimulusKind> TEARS_REPLICATED = List.of(
            StimulusKind.POWER_LOSS,
            StimulusKind.KILL_GATEWAY_MIDWAY,
            StimulusKind.SNAPSHOT_MEMBERS,
            StimulusKind.LOSE_LOG_SESSION,
            StimulusKind.ISOLATE_LEADER);

    private LogPlans() {}

    static void add(final long seed, final boolean isReplicated, final long endNs, final List<Stimulus> stimuli) {
        final SeededRandom random = new SeededRandom(seed).of("logs");
        // A real restore gives the journal a new identity, which the simulated one does not.
        final boolean isRestored = stimuli.stream().anyMatch(stimulus -> stimulus.kind() == StimulusKind.BACK_UP);
        if (!random.once(LOGS_PERCENT) || isRestored) {
            return;
        }
        for (long i = random.between(10, 30); i > 0; i--) {
            stimuli.add(Plan.draw(random.pick(URN), random.between(0, endNs), random));
        }
        for (final StimulusKind kind : List.of(StimulusKind.TRIM, StimulusKind.DELETE)) {
            for (long i = random.once(40) ? random.between(1, 3) : 0; i > 0; i--) {
                stimuli.add(Plan.draw(kind, random.between(0, endNs), random));
            }
        }
        for (int i = random.below(3); i > 0; i--) {
            addTear(isReplicated, random.between(endNs / 3, endNs), random, stimuli);
        }
        if (isReplicated && random.once(UNNUMBERED_PERCENT)) {
            stimuli.add(Plan.draw(StimulusKind.UPGRADE_MEMBERS, random.between(endNs / 4, endNs), random));
        }
    }

    /** Every holder appends a batch while a standby follows, and a fault is aimed at the middle of one. */
    private static void addTear(
            final boolean isReplicated, final long atNs, final SeededRandom random, final List<Stimulus> stimuli) {
        for (int resource = 0; resource < RESOURCES_MAX; resource++) {
            final boolean isLong = isReplicated && resource < LONG_BATCHES_MAX;
            stimuli.add(new Stimulus(atNs / 2, StimulusKind.FOLLOW, Plan.argument(random), resource, 0));
            stimuli.add(new Stimulus(atNs, isLong ? StimulusKind.APPEND_LONG : StimulusKind.APPEND, 0, resource, 0));
        }
        final StimulusKind fault = random.pick(isReplicated ? TEARS_REPLICATED : TEARS_SINGLE);
        if (fault == StimulusKind.KILL_GATEWAY_MIDWAY) {
            stimuli.add(new Stimulus(atNs, fault, Plan.argument(random), 0, random.between(1, 3)));
        } else {
            stimuli.add(Plan.draw(fault, atNs + random.between(20, 100) * MILLI_NS, random));
        }
    }
}
