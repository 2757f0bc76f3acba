package io.fencegate.verification.simulator.plan;

import io.fencegate.verification.simulator.world.Chance;
import java.util.List;

/**
 * Adds batches, trims, snapshots and readers to some plans. It draws from a chance of its own, so the other plans do not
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
    private static final int ARGUMENT_BOUND = 1 << 16;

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
        final Chance chance = new Chance(seed).of("logs");
        // A real restore gives the journal a new identity, which the simulated one does not.
        final boolean isRestored = stimuli.stream().anyMatch(stimulus -> stimulus.kind() == StimulusKind.BACK_UP);
        if (!chance.once(LOGS_PERCENT) || isRestored) {
            return;
        }
        for (long i = chance.between(10, 30); i > 0; i--) {
            stimuli.add(draw(chance.pick(URN), chance.between(0, endNs), chance));
        }
        for (final StimulusKind kind : List.of(StimulusKind.TRIM, StimulusKind.DELETE)) {
            for (long i = chance.once(40) ? chance.between(1, 3) : 0; i > 0; i--) {
                stimuli.add(draw(kind, chance.between(0, endNs), chance));
            }
        }
        for (int i = chance.below(3); i > 0; i--) {
            addTear(isReplicated, chance.between(endNs / 3, endNs), chance, stimuli);
        }
        if (isReplicated && chance.once(UNNUMBERED_PERCENT)) {
            stimuli.add(draw(StimulusKind.UPGRADE_MEMBERS, chance.between(endNs / 4, endNs), chance));
        }
    }

    /** Every holder appends a batch while a standby follows, and a fault is aimed at the middle of one. */
    private static void addTear(
            final boolean isReplicated, final long atNs, final Chance chance, final List<Stimulus> stimuli) {
        for (int resource = 0; resource < RESOURCES_MAX; resource++) {
            final boolean isLong = isReplicated && resource < LONG_BATCHES_MAX;
            stimuli.add(new Stimulus(atNs / 2, StimulusKind.FOLLOW, chance.below(ARGUMENT_BOUND), resource, 0));
            stimuli.add(new Stimulus(atNs, isLong ? StimulusKind.APPEND_LONG : StimulusKind.APPEND, 0, resource, 0));
        }
        final StimulusKind fault = chance.pick(isReplicated ? TEARS_REPLICATED : TEARS_SINGLE);
        if (fault == StimulusKind.KILL_GATEWAY_MIDWAY) {
            stimuli.add(new Stimulus(atNs, fault, chance.below(ARGUMENT_BOUND), 0, chance.between(1, 3)));
        } else {
            stimuli.add(draw(fault, atNs + chance.between(20, 100) * MILLI_NS, chance));
        }
    }

    private static Stimulus draw(final StimulusKind kind, final long atNs, final Chance chance) {
        return new Stimulus(
                atNs, kind, chance.below(ARGUMENT_BOUND), chance.below(ARGUMENT_BOUND), Plan.amount(kind, chance));
    }
}
