package io.fencegate.verification.mutant;

import io.fencegate.verification.simulator.plan.SimulationMode;
import java.util.List;

/** The faults that are planted in the sequencer's retirement and continuation. Immutable; any thread. */
final class ResizeMutants {
    private static final String SERVICE = "io.fencegate.sequencer.service.SequencerService";

    static final List<Mutant> ALL = List.of(
            of(
                    "a resized sequencer counts its terms from 0",
                    "STATE",
                    Patch.before(SERVICE, "onEpoch", "{ $1 = 0L; }")),
            of("a resized sequencer starts without its state", "S1", Patch.body(SERVICE, "continueFrom", "{ }")),
            of(
                    "a retired sequencer goes on granting",
                    "EXCLUSION",
                    Patch.body(SERVICE, "isRetired", "{ return false; }")));

    private ResizeMutants() {}

    private static Mutant of(final String name, final String property, final Patch patch) {
        return new Mutant(name, property, 1, 300, SimulationMode.RESIZES, List.of(patch));
    }
}
