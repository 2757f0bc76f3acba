package io.fencegate.verification.mutant;

import io.fencegate.verification.simulator.plan.SimulationMode;
import java.util.List;

/**
 * A fault that the simulator has to find. Immutable.
 *
 * @param name what is wrong, for people
 * @param property that it must break
 * @param from seed to begin at: one whose run has what the fault needs is not far
 * @param bound on how many seeds in a row it may take
 * @param mode of the simulation that finds it
 * @param patches that plant it; more than one where a second rule behind the first would hide it
 */
record Mutant(String name, String property, long from, int bound, SimulationMode mode, List<Patch> patches) {
    static Mutant of(
            final String name, final String property, final long from, final int bound, final Patch... patches) {
        return new Mutant(name, property, from, bound, SimulationMode.SINGLE, List.of(patches));
    }

    static Mutant replicated(
            final String name, final String property, final long from, final int bound, final Patch... patches) {
        return new Mutant(name, property, from, bound, SimulationMode.REPLICATED, List.of(patches));
    }

    static Mutant ofRollbacks(
            final String name, final String property, final long from, final int bound, final Patch... patches) {
        return new Mutant(name, property, from, bound, SimulationMode.ROLLBACKS, List.of(patches));
    }

    static Mutant ofMemberRollbacks(
            final String name, final String property, final long from, final int bound, final Patch... patches) {
        return new Mutant(name, property, from, bound, SimulationMode.REPLICATED_ROLLBACKS, List.of(patches));
    }

    /** Turns a question for the {@link Probe} into one about this fault's kind of gateway. */
    String ask(final String question) {
        return mode + " " + question;
    }

    /** Names the test of this fault after the property that goes red. */
    @Override
    public String toString() {
        return property + " is broken when " + name;
    }
}
