package io.fencegate.verification.simulator.plan;

import io.fencegate.verification.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * The settings of a run and its timed stimuli, both drawn from the seed. Each seed enables a random subset of the
 * faults, so that frequent faults do not mask rare ones.
 *
 * <p>Immutable; any thread.
 *
 * @param seed that decides everything, also whatever happens by chance while the plan is carried out
 * @param settings of the run
 * @param stimuli in the order of their times
 */
public record Plan(long seed, RunSettings settings, List<Stimulus> stimuli) {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int FAULT_PERCENT = 45;
    private static final int FLOORS_PERCENT = 30;
    private static final int FLOORS_MAX = 4;
    private static final int LIMITS_PERCENT = 30;
    private static final int LIMITS_MAX = 12;
    private static final int LOSSES_PERCENT = 10;
    private static final int TAKE_OVERS_PERCENT = 15;
    private static final int TAKE_OVERS_MAX = 4;
    private static final int INITS_PERCENT = 20;
    private static final int INITS_MAX = 40;
    private static final int MEASURING_PERIOD = 10;

    /** {@return the plan of a seed for a single gateway} */
    public static Plan of(final long seed) {
        final SeededRandom random = new SeededRandom(seed).of("plan");
        final RunSettings settings = RunSettings.draw(random);
        final List<StimulusKind> urn = urn(FAULT_PERCENT, StimulusKind::weight, random);
        final long endNs = random.between(4, 18) * SECOND_NS;
        final int count = (int) random.between(20, 140);
        final List<Stimulus> stimuli = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            final StimulusKind kind = random.pick(urn);
            stimuli.add(draw(kind, random.between(0, endNs), random));
        }
        addAlone(
                StimulusKind.RAISE_FLOOR,
                FLOORS_PERCENT,
                FLOORS_MAX,
                new SeededRandom(seed).of("floor"),
                endNs,
                stimuli);
        addAlone(
                StimulusKind.CHANGE_LIMIT,
                LIMITS_PERCENT,
                LIMITS_MAX,
                new SeededRandom(seed).of("limit"),
                endNs,
                stimuli);
        addAlone(
                StimulusKind.TAKE_OVER,
                TAKE_OVERS_PERCENT,
                TAKE_OVERS_MAX,
                new SeededRandom(seed).of("take over"),
                endNs,
                stimuli);
        // A single simulated node never reaches the feature level of the registry.
        if (settings.cluster().nodes() > 1) {
            addAlone(StimulusKind.INIT, INITS_PERCENT, INITS_MAX, new SeededRandom(seed).of("init"), endNs, stimuli);
        }
        addLosses(new SeededRandom(seed).of("directory"), endNs, stimuli);
        LogPlans.add(seed, false, endNs, stimuli);
        stimuli.sort(Comparator.comparingLong(Stimulus::atNs));
        return new Plan(seed, settings.withCeiling(new SeededRandom(seed).of("ceiling")), List.copyOf(stimuli));
    }

    /** {@return whether clients measure their links; the others have fixed timers, as over IPC and in earlier releases} */
    public boolean measuresLinks() {
        return (seed + 1) % MEASURING_PERIOD == 0;
    }

    /** These stimuli have a generator of their own, so they do not shift the other draws. */
    private static void addAlone(
            final StimulusKind kind,
            final int percent,
            final int countMax,
            final SeededRandom random,
            final long endNs,
            final List<Stimulus> stimuli) {
        final long count = random.once(percent) ? random.between(1, countMax) : 0;
        for (long i = 0; i < count; i++) {
            stimuli.add(new Stimulus(
                    random.between(0, endNs), kind, argument(random), argument(random), random.between(0, 1 << 20)));
        }
    }

    private static void addLosses(final SeededRandom random, final long endNs, final List<Stimulus> stimuli) {
        if (random.once(LOSSES_PERCENT)) {
            final long copiedNs = random.between(0, endNs);
            stimuli.add(new Stimulus(copiedNs, StimulusKind.BACK_UP, 0, 0, 0));
            stimuli.add(new Stimulus(
                    random.between(0, endNs), StimulusKind.LOSE_DIRECTORY, 0, 0, random.between(1, 2 * SECOND_NS)));
        }
    }

    /** Chooses the faults of a run. The list has each kind as often as its weight says. */
    static List<StimulusKind> urn(
            final int faultPercent, final ToIntFunction<StimulusKind> weight, final SeededRandom random) {
        final List<StimulusKind> urn = new ArrayList<>();
        for (final StimulusKind kind : StimulusKind.values()) {
            if (!kind.isFault() || random.once(faultPercent)) {
                urn.addAll(Collections.nCopies(weight.applyAsInt(kind), kind));
            }
        }
        return urn;
    }

    /** Draws a stimulus's target, resource and amount, in that order. */
    static Stimulus draw(final StimulusKind kind, final long atNs, final SeededRandom random) {
        return new Stimulus(atNs, kind, argument(random), argument(random), amount(kind, random));
    }

    /** Draws a target or a resource, which the run takes modulo their number. */
    static int argument(final SeededRandom random) {
        return random.below(1 << 16);
    }

    static long amount(final StimulusKind kind, final SeededRandom random) {
        return switch (kind) {
            case WRITE -> random.between(1, 12);
            case ACQUIRE -> random.once(60) ? random.between(500, 8000) : 0;
            case LOSE_SUFFIX -> random.between(1, 12);
            case KILL_GATEWAY_MIDWAY -> random.between(0, 12);
            case JUMP_CLOCK -> random.between(-20_000, 20_000);
            case FORGE, REPLAY -> random.between(0, 1 << 20);
            case PAUSE_CLIENT, PAUSE_GATEWAY, PAUSE_NODE, CUT, CUT_OFF, LIMP ->
                random.once(50) ? random.between(1, SECOND_NS) : random.between(SECOND_NS, 12 * SECOND_NS);
            default -> random.between(1, 2 * SECOND_NS);
        };
    }

    /** {@return a plan with the same seed and settings, and other stimuli} */
    public Plan with(final List<Stimulus> fewer) {
        return new Plan(seed, settings, List.copyOf(fewer));
    }

    /** {@return whether a stimulus of this kind is planned} */
    public boolean has(final StimulusKind kind) {
        return stimuli.stream().anyMatch(stimulus -> stimulus.kind() == kind);
    }

    /** {@return whether the clients use resources as logs; otherwise they act like those of earlier releases} */
    public boolean hasLogs() {
        return EnumSet.range(StimulusKind.APPEND, StimulusKind.UPGRADE_MEMBERS).stream()
                .anyMatch(this::has);
    }

    /** {@return whether two hosts may serve, or one may serve an older state of the journal} */
    public boolean hasRollbacks() {
        return EnumSet.range(StimulusKind.ROLL_BACK, StimulusKind.RESTORE_ALL).stream()
                .anyMatch(this::has);
    }

    /** {@return the time of the last stimulus, in nanoseconds} */
    public long endNs() {
        return stimuli.isEmpty() ? 0 : stimuli.get(stimuli.size() - 1).atNs();
    }
}
