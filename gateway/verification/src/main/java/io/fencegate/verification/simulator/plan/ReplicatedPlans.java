package io.fencegate.verification.simulator.plan;

import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.replica.ReplicaSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Draws the plans of a replicated gateway. Random faults rarely line up into the schedules in which Aeron commits an
 * entry and then loses it, so most plans also get failovers under load that lead towards them.
 *
 * <p>Pure functions; any thread.
 */
public final class ReplicatedPlans {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int FAULT_PERCENT = 40;

    private ReplicatedPlans() {}

    /**
     * Draws a plan.
     *
     * @param seed any number
     * @return the same plan for the same seed
     */
    public static Plan of(final long seed) {
        final SeededRandom random = new SeededRandom(seed).of("replicated plan");
        final RunSettings settings = RunSettings.draw(random).with(ReplicaSettings.draw(random));
        final List<StimulusKind> urn = Plan.urn(FAULT_PERCENT, ReplicatedPlans::weight, random);
        final long endNs = random.between(4, 12) * SECOND_NS;
        final List<Stimulus> stimuli = new ArrayList<>();
        for (int i = 0; i < settings.resources(); i++) {
            stimuli.add(new Stimulus(0, StimulusKind.ACQUIRE, i, i, 0));
        }
        for (long i = random.between(15, 70); i > 0; i--) {
            stimuli.add(draw(random.pick(urn), random.between(0, endNs), random));
        }
        for (int i = random.below(3); i > 0; i--) {
            addFailover(random.between(2 * SECOND_NS, endNs), random, stimuli);
        }
        if (Math.floorMod(seed, 10) == 3) {
            addRollback(random.between(SECOND_NS, endNs), random, stimuli);
        }
        if (Math.floorMod(seed, 10) == 7) {
            addSlowDisk(random.between(SECOND_NS, endNs), random, stimuli);
        }
        LogPlans.add(seed, true, endNs, stimuli);
        if (Math.floorMod(seed, 10) == 9) {
            beginWithStaleReads(stimuli);
        }
        stimuli.sort(Comparator.comparingLong(Stimulus::atNs));
        return new Plan(seed, settings, List.copyOf(stimuli));
    }

    /** The leader appends alone. Its successor may then be muted, just as the old leader is heard again. */
    private static void addFailover(final long atNs, final SeededRandom random, final List<Stimulus> stimuli) {
        stimuli.add(new Stimulus(atNs - SECOND_NS / 2, StimulusKind.BURST, 0, 0, 3));
        stimuli.add(new Stimulus(atNs, StimulusKind.ISOLATE_LEADER, 0, 0, random.between(2, 5) * SECOND_NS));
        final boolean isQuiet = random.once(30);
        if (isQuiet) {
            // One client moves to the successor, while the others stay with a leader that has nothing in flight.
            stimuli.add(new Stimulus(atNs, StimulusKind.BREAK_CONNECTION, 0, 0, 0));
        } else {
            stimuli.add(new Stimulus(atNs, StimulusKind.BURST, 0, 0, random.between(8, 16)));
        }
        if (!isQuiet && random.once(85)) {
            stimuli.add(draw(StimulusKind.MUTE_SUCCESSOR, atNs, random));
        }
        for (int i = 1; i <= 4; i++) {
            stimuli.add(new Stimulus(atNs + random.between(0, 3 * SECOND_NS), StimulusKind.BURST, 0, 0, 2));
        }
        // Faults stop after the last stimulus.
        stimuli.add(draw(StimulusKind.READ, atNs + 4 * SECOND_NS, random));
    }

    /**
     * A holder moves to the successor and writes, while another client reads at the deposed leader. All else is postponed,
     * because a response that waits at that leader would hold up the reads.
     */
    private static void beginWithStaleReads(final List<Stimulus> stimuli) {
        final long isolatedNs = 3 * SECOND_NS;
        final long endNs = 7 * SECOND_NS;
        stimuli.replaceAll(other -> other.atNs() == 0
                ? other
                : new Stimulus(other.atNs() + endNs, other.kind(), other.who(), other.resource(), other.amount()));
        stimuli.add(new Stimulus(isolatedNs - SECOND_NS / 2, StimulusKind.WRITE, 0, 0, 1));
        stimuli.add(new Stimulus(isolatedNs, StimulusKind.ISOLATE_LEADER, 0, 0, endNs - isolatedNs));
        stimuli.add(new Stimulus(isolatedNs, StimulusKind.BREAK_CONNECTION, 0, 0, 0));
        for (long atNs = isolatedNs + SECOND_NS / 2; atNs < endNs; atNs += SECOND_NS / 4) {
            stimuli.add(new Stimulus(atNs, StimulusKind.WRITE, 0, 0, 1));
            stimuli.add(new Stimulus(atNs, StimulusKind.READ, 1, 0, 0));
        }
    }

    /** The members see each other's logs grow after the snapshot, and again while one of them is cut off. */
    private static void addRollback(final long atNs, final SeededRandom random, final List<Stimulus> stimuli) {
        stimuli.add(draw(StimulusKind.ROLL_BACK_MEMBER, atNs, random));
        for (int i = 0; i < 6; i++) {
            stimuli.add(new Stimulus(atNs + i * SECOND_NS / 2, StimulusKind.BURST, 0, 0, 2));
        }
        stimuli.add(new Stimulus(atNs + 5 * SECOND_NS, StimulusKind.BURST, 0, 0, 2));
    }

    /** Clients write meanwhile, so a leader that hands over has entries that only its followers have synced. */
    private static void addSlowDisk(final long atNs, final SeededRandom random, final List<Stimulus> stimuli) {
        stimuli.add(new Stimulus(atNs, StimulusKind.SLOW_DISK, 0, Plan.argument(random), 4 * SECOND_NS));
        for (int i = 0; i <= 4; i++) {
            stimuli.add(new Stimulus(atNs + i * SECOND_NS, StimulusKind.BURST, 0, 0, 2));
        }
    }

    static Stimulus draw(final StimulusKind kind, final long atNs, final SeededRandom random) {
        final long amount = switch (kind) {
            case BURST -> random.between(1, 4);
            case ISOLATE_LEADER, MUTE_LEADER, MUTE_SUCCESSOR, SPLIT_MEMBERS, FILL_DISK ->
                random.between(SECOND_NS / 2, 4 * SECOND_NS);
            case ROLL_BACK_MEMBER -> random.between(SECOND_NS, 3 * SECOND_NS);
            default -> Plan.amount(kind, random);
        };
        return new Stimulus(atNs, kind, Plan.argument(random), Plan.argument(random), amount);
    }

    private static int weight(final StimulusKind kind) {
        return switch (kind) {
            case SNAPSHOT_MEMBERS -> 14;
            case BURST -> 8;
            case SPLIT_MEMBERS, LOSE_DIRECTORY -> 4;
            case ISOLATE_LEADER, MUTE_LEADER, MUTE_SUCCESSOR, STALL_LOG -> 2;
            case KILL_MEMBERS, LOSE_LOG_SESSION, FILL_DISK -> 1;
            default -> kind.weight();
        };
    }
}
