package io.fencegate.verification.simulator.plan;

import io.fencegate.verification.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Draws the plans of a single gateway that checks in. Its directory is rolled back, copied, resurrected and restored, and
 * the sequencer is rolled back and rebuilt. Leases change hands often, so that every snapshot soon lacks a fence.
 *
 * <p>Pure functions; any thread.
 */
final class RollbackPlans {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int FAULT_PERCENT = 50;
    private static final int SEQUENCER_LOSS_PERCENT = 20;
    private static final int SEQUEL_PERCENT = 35;
    private static final int ROLLBACKS_PERCENT = 80;
    private static final int REPEATED_RESTORE_PERCENT = 15;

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
        final SeededRandom random = new SeededRandom(seed).of("rollback plan");
        final RunSettings settings =
                RunSettings.draw(random).withCeiling(random).withCheckIns(random.once(20) ? 3 : 1);
        final long endNs = random.between(15, 35) * SECOND_NS;
        final List<Stimulus> stimuli = new ArrayList<>();
        add(StimulusKind.HAND_OVER, random.between(10, 60), endNs, random, stimuli);
        add(StimulusKind.WRITE, random.between(0, 15), endNs, random, stimuli);
        add(StimulusKind.BACK_UP, random.between(0, 2), endNs, random, stimuli);
        // A snapshot of the whole deployment.
        final long savedNs = random.between(endNs / 8, endNs / 3);
        stimuli.add(draw(StimulusKind.BACK_UP, savedNs, random));
        stimuli.add(draw(StimulusKind.SAVE_SEQUENCER, savedNs, random));
        add(StimulusKind.SAVE_SEQUENCER, random.once(30) ? 1 : 0, endNs, random, stimuli);
        for (final StimulusKind kind : SEQUENCER_LOSSES) {
            add(kind, random.once(SEQUENCER_LOSS_PERCENT) ? 1 : 0, endNs, random, stimuli);
        }
        for (final StimulusKind kind : CRASHES) {
            add(kind, random.once(FAULT_PERCENT) ? random.between(1, 2) : 0, endNs, random, stimuli);
        }
        for (long i = random.once(ROLLBACKS_PERCENT) ? random.between(1, 4) : 0; i > 0; i--) {
            addRollback(random.pick(ROLLBACKS), random.between(endNs / 5, endNs), random, stimuli);
        }
        if (random.once(REPEATED_RESTORE_PERCENT)) {
            stimuli.add(draw(StimulusKind.RESTORE_ALL, endNs * 2 / 5, random));
            stimuli.add(draw(StimulusKind.RESTORE_ALL, endNs * 4 / 5, random));
            stimuli.add(draw(StimulusKind.RESTORE, endNs, random));
        }
        stimuli.sort(Comparator.comparingLong(Stimulus::atNs));
        return new Plan(seed, settings, List.copyOf(stimuli));
    }

    private static void add(
            final StimulusKind kind,
            final long count,
            final long endNs,
            final SeededRandom random,
            final List<Stimulus> stimuli) {
        for (long i = 0; i < count; i++) {
            stimuli.add(draw(kind, random.between(0, endNs), random));
        }
    }

    /** Random faults rarely follow a rollback closely enough to meet the refusal or the floor that it leads to. */
    private static void addRollback(
            final StimulusKind kind, final long atNs, final SeededRandom random, final List<Stimulus> stimuli) {
        stimuli.add(draw(kind, atNs, random));
        if (random.once(SEQUEL_PERCENT)) {
            final StimulusKind loss = random.once(50) ? StimulusKind.AMNESIA : StimulusKind.ROLL_BACK_SEQUENCER;
            final long delayNs = kind == StimulusKind.RESTORE ? 0 : random.between(2 * SECOND_NS, 5 * SECOND_NS);
            stimuli.add(draw(loss, atNs + delayNs, random));
        }
        if (kind == StimulusKind.RESTORE) {
            for (int i = 0; i < 6; i++) {
                stimuli.add(draw(StimulusKind.HAND_OVER, atNs + random.between(0, 6 * SECOND_NS), random));
            }
        }
        if (kind != StimulusKind.ROLL_BACK && random.once(SEQUEL_PERCENT)) {
            stimuli.add(draw(StimulusKind.RESURRECT, atNs + random.between(3 * SECOND_NS, 8 * SECOND_NS), random));
        }
    }

    private static Stimulus draw(final StimulusKind kind, final long atNs, final SeededRandom random) {
        final long amount = Plan.amount(kind == StimulusKind.CUT_CHECK_INS ? StimulusKind.CUT : kind, random);
        return new Stimulus(atNs, kind, Plan.argument(random), Plan.argument(random), amount);
    }
}
