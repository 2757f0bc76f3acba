package io.fencegate.verification.mutant;

import io.fencegate.verification.simulator.plan.SimulationMode;
import java.util.List;

/** The faults that are planted in the proofs of a rollback, and in the clock range of tokens. Immutable; any thread. */
final class SequencerLossMutants {
    private static final String DETECTOR = "io.fencegate.sequencer.service.RollbackDetector";
    private static final String SERVICE = "io.fencegate.sequencer.service.SequencerService";
    private static final String TOKENS = "io.fencegate.core.lease.order.TokenSequence";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "an election's gap includes the last token that was issued",
                    "STATE",
                    1,
                    300,
                    Patch.before(DETECTOR, "onNewTerm", "{ if ($1 > 1L) $1 = $1 - 1L; }")),
            Mutant.of(
                    "a ticket needs no seal to be proof",
                    "STATE",
                    1,
                    300,
                    Patch.call(DETECTOR, "onRaiseFloor", "Sealer.verifies", "{ $_ = true; }")),
            Mutant.ofRollbacks("an election leaves no gap", "STATE", 1, 300, Patch.body(DETECTOR, "onNewTerm", "{ }")),
            Mutant.ofRollbacks(
                    "a single gateway's token ceiling is proof",
                    "STATE",
                    1,
                    300,
                    Patch.call(DETECTOR, "hasNewFence", "JournalEntry.isReplicated", "{ $_ = true; }")),
            Mutant.ofMemberRollbacks(
                    "earlier tickets are proof during a restore",
                    "STATE",
                    1,
                    300,
                    Patch.body(SERVICE, "isRebuilding", "{ return false; }")),
            Mutant.ofMemberRollbacks(
                    "an election in the clock range overtakes the clock",
                    "STATE",
                    1,
                    300,
                    Patch.call(TOKENS, "onTerm", "TokenSequence.isInClockRange", "{ $_ = false; }")),
            ofClockRange(
                    "an election in the clock range goes back a round",
                    "S2",
                    Patch.call(TOKENS, "onTerm", "TokenSequence.startRound", "{ $proceed($1 - 5L); }")),
            ofClockRange(
                    "a new leader in the clock range goes on counting",
                    "S1",
                    Patch.call(TOKENS, "onTerm", "TokenSequence.startRound", "{ termOffset = termOffset - terms; }")));

    private SequencerLossMutants() {}

    private static Mutant ofClockRange(final String name, final String property, final Patch patch) {
        return new Mutant(name, property, 1, 300, SimulationMode.RESIZES, List.of(patch));
    }
}
