package io.fencegate.verification.simulator.plan;

import static io.fencegate.verification.simulator.plan.ReplicatedPlans.draw;

import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.replica.ReplicaSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Draws the plans of members that check in. One of them or a majority is rolled back, or their cluster is replaced, and the
 * sequencer is rebuilt with a grant delay. No clock jumps and no lease is revoked or shared, so a lease has one holder.
 *
 * <p>Pure functions; any thread.
 */
final class MemberRollbackPlans {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long END_NS = 24 * SECOND_NS;
    private static final int FAULT_PERCENT = 30;

    /** These seeds lose everything twice, and restore the same backup. */
    private static final int RESTORES_SEED_INTERVAL = 5;

    private static final List<StimulusKind> FAULTS = List.of(
            StimulusKind.KILL_GATEWAY,
            StimulusKind.KILL_GATEWAY_MIDWAY,
            StimulusKind.POWER_LOSS,
            StimulusKind.KILL_MEMBERS,
            StimulusKind.LOSE_DIRECTORY,
            StimulusKind.SNAPSHOT_MEMBERS,
            StimulusKind.CUT,
            StimulusKind.LIMP,
            StimulusKind.KILL_NODE,
            StimulusKind.SNAPSHOT);

    private static final List<StimulusKind> ROLLBACKS =
            List.of(StimulusKind.ROLL_BACK_MEMBER, StimulusKind.ROLL_BACK, StimulusKind.RESTORE);

    private MemberRollbackPlans() {}

    /** Returns the plan of a seed. */
    public static Plan of(final long seed) {
        final SeededRandom random = new SeededRandom(seed).of("member rollback plan");
        final RunSettings settings =
                RunSettings.draw(random).with(ReplicaSettings.draw(random)).withCheckIns(random.once(20) ? 3 : 1);
        final List<Stimulus> stimuli = new ArrayList<>();
        for (long atNs = 0; atNs <= END_NS; atNs += SECOND_NS) {
            stimuli.add(draw(StimulusKind.HAND_OVER, atNs, random));
            stimuli.add(draw(StimulusKind.BURST, atNs + SECOND_NS / 2, random));
        }
        for (final StimulusKind kind : FAULTS) {
            if (random.once(FAULT_PERCENT)) {
                stimuli.add(draw(kind, random.between(0, END_NS), random));
            }
        }
        if (seed % RESTORES_SEED_INTERVAL == 0) {
            stimuli.add(draw(StimulusKind.BACK_UP, random.between(3 * SECOND_NS, 5 * SECOND_NS), random));
            stimuli.add(draw(StimulusKind.RESTORE_ALL, random.between(5 * SECOND_NS, 8 * SECOND_NS), random));
            stimuli.add(draw(StimulusKind.RESTORE_ALL, random.between(18 * SECOND_NS, END_NS), random));
        } else {
            addRollback(random, stimuli);
        }
        stimuli.sort(Comparator.comparingLong(Stimulus::atNs));
        return new Plan(seed, settings, List.copyOf(stimuli));
    }

    private static void addRollback(final SeededRandom random, final List<Stimulus> stimuli) {
        final StimulusKind rollback = random.pick(ROLLBACKS);
        stimuli.add(draw(rollback, random.between(4 * SECOND_NS, 10 * SECOND_NS), random));
        if (rollback != StimulusKind.ROLL_BACK_MEMBER) {
            stimuli.add(draw(StimulusKind.RESURRECT, random.between(16 * SECOND_NS, END_NS), random));
        }
        if (random.once(60)) {
            addRebuild(random.between(2 * SECOND_NS, END_NS - 4 * SECOND_NS), random, stimuli);
        }
    }

    /** A paused holder does not learn that the new sequencer lacks its lease, which the others ask for. */
    private static void addRebuild(final long atNs, final SeededRandom random, final List<Stimulus> stimuli) {
        stimuli.add(draw(StimulusKind.REBUILD_SEQUENCER, atNs, random));
        stimuli.add(draw(StimulusKind.PAUSE_CLIENT, atNs, random));
        for (int i = 0; i < 6; i++) {
            stimuli.add(draw(StimulusKind.ACQUIRE, atNs + random.between(0, SECOND_NS), random));
        }
        stimuli.add(draw(StimulusKind.SNAPSHOT, atNs + random.between(SECOND_NS, 2 * SECOND_NS), random));
        stimuli.add(draw(StimulusKind.KILL_NODE, atNs + random.between(2 * SECOND_NS, 4 * SECOND_NS), random));
    }
}
