package io.fencegate.verification.simulator.plan;

import io.fencegate.verification.simulator.world.Chance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Draws the plans of a single gateway that checks in. Its directory is rolled back, copied, resurrected and restored, and
 * the sequencer is rolled back and rebuilt. Leases change hands often, so that every snapshot soon lacks a fence.
 *
 * <p>Pure functions; any thread.
 */
public final class RollbackPlans {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int ARGUMENT_BOUND = 1 << 16;
    private static final int FAULT_PERCENT = 50;
    private static final int SEQUENCER_LOSS_PERCENT = 20;
    private static final int SEQUEL_PERCENT = 35;
    private static final int ROLLBACKS_PERCENT = 80;

    /** These alone must never get a journal refused. */
    private static final List<StimulusKind> CRASHES = List.of(
            StimulusKind.KILL_GATEWAY,
            StimulusKind.KILL_GATEWAY_MIDWAY,
            StimulusKind.POWER_LOSS,
            StimulusKind.STOP_GATEWAY,
            StimulusKind.PAUSE_GATEWAY,
            StimulusKind.CUT_CHECK_INS,
            StimulusKind.CUT,
            StimulusKind.LIMP,
            StimulusKind.KILL_NODE,
            StimulusKind.SNAPSHOT);

    /** Nor must these, but they hide lost fences, so they are rarer. */
    private static final List<StimulusKind> SEQUENCER_LOSSES =
            List.of(StimulusKind.LOSE_SUFFIX, StimulusKind.AMNESIA, StimulusKind.ROLL_BACK_SEQUENCER);

    private static final List<StimulusKind> ROLLBACKS = List.of(
            StimulusKind.ROLL_BACK,
            StimulusKind.ROLL_BACK,
            StimulusKind.COPY_DIRECTORY,
            StimulusKind.COPY_DIRECTORY,
            StimulusKind.RESTORE,
            StimulusKind.RESTORE,
            StimulusKind.DECLARE_INTACT);

    private RollbackPlans() {}

    /** Returns the plan of a seed. */
    public static Plan of(final long seed) {
        final Chance chance = new Chance(seed).of("rollback plan");
        final WorldSettings settings =
                WorldSettings.draw(chance).withCeiling(chance).withCheckIns(chance.once(20) ? 3 : 1);
        final long endNs = chance.between(15, 35) * SECOND_NS;
        final List<Stimulus> stimuli = new ArrayList<>();
        add(StimulusKind.HAND_OVER, chance.between(10, 60), endNs, chance, stimuli);
        add(StimulusKind.WRITE, chance.between(0, 15), endNs, chance, stimuli);
        add(StimulusKind.BACK_UP, chance.between(0, 2), endNs, chance, stimuli);
        // A snapshot of the whole deployment.
        final long savedNs = chance.between(endNs / 8, endNs / 3);
        stimuli.add(draw(StimulusKind.BACK_UP, savedNs, chance));
        stimuli.add(draw(StimulusKind.SAVE_SEQUENCER, savedNs, chance));
        add(StimulusKind.SAVE_SEQUENCER, chance.once(30) ? 1 : 0, endNs, chance, stimuli);
        for (final StimulusKind kind : SEQUENCER_LOSSES) {
            add(kind, chance.once(SEQUENCER_LOSS_PERCENT) ? 1 : 0, endNs, chance, stimuli);
        }
        for (final StimulusKind kind : CRASHES) {
            add(kind, chance.once(FAULT_PERCENT) ? chance.between(1, 2) : 0, endNs, chance, stimuli);
        }
        for (long i = chance.once(ROLLBACKS_PERCENT) ? chance.between(1, 4) : 0; i > 0; i--) {
            addRollback(chance.pick(ROLLBACKS), chance.between(endNs / 5, endNs), chance, stimuli);
        }
        stimuli.sort(Comparator.comparingLong(Stimulus::atNs));
        return new Plan(seed, settings, List.copyOf(stimuli));
    }

    private static void add(
            final StimulusKind kind,
            final long count,
            final long endNs,
            final Chance chance,
            final List<Stimulus> stimuli) {
        for (long i = 0; i < count; i++) {
            stimuli.add(draw(kind, chance.between(0, endNs), chance));
        }
    }

    /** Random faults rarely follow a rollback closely enough to meet the refusal or the floor that it leads to. */
    private static void addRollback(
            final StimulusKind kind, final long atNs, final Chance chance, final List<Stimulus> stimuli) {
        stimuli.add(draw(kind, atNs, chance));
        if (chance.once(SEQUEL_PERCENT)) {
            final StimulusKind loss = chance.once(50) ? StimulusKind.AMNESIA : StimulusKind.ROLL_BACK_SEQUENCER;
            final long delayNs = kind == StimulusKind.RESTORE ? 0 : chance.between(2 * SECOND_NS, 5 * SECOND_NS);
            stimuli.add(draw(loss, atNs + delayNs, chance));
        }
        if (kind == StimulusKind.RESTORE) {
            for (int i = 0; i < 6; i++) {
                stimuli.add(draw(StimulusKind.HAND_OVER, atNs + chance.between(0, 6 * SECOND_NS), chance));
            }
        }
        if (kind != StimulusKind.ROLL_BACK && chance.once(SEQUEL_PERCENT)) {
            stimuli.add(draw(StimulusKind.RESURRECT, atNs + chance.between(3 * SECOND_NS, 8 * SECOND_NS), chance));
        }
    }

    private static Stimulus draw(final StimulusKind kind, final long atNs, final Chance chance) {
        final long amount = Plan.amount(kind == StimulusKind.CUT_CHECK_INS ? StimulusKind.CUT : kind, chance);
        return new Stimulus(atNs, kind, chance.below(ARGUMENT_BOUND), chance.below(ARGUMENT_BOUND), amount);
    }
}
