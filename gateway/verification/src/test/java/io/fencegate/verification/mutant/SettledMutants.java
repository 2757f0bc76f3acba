package io.fencegate.verification.mutant;

import io.fencegate.verification.simulator.plan.SimulationMode;
import java.util.List;

/** The faults that are planted in the rules for settled releases. Immutable; any thread. */
final class SettledMutants {
    private static final String WRITER = "io.fencegate.client.session.writer.WriterSession";

    static final List<Mutant> ALL = List.of(
            of(
                    "a tenure with a write in doubt is settled",
                    Patch.call(WRITER, "settledMark", "WriteWindow.unsettled", "{ $_ = 0; }")),
            of(
                    "a grant leaves the mark for the next one too",
                    Patch.body(
                            "io.fencegate.core.lease.SettledNames",
                            "take",
                            "{ int slot = slotOf($1);"
                                    + " return tokens.isSinceLastJump(releasedTokens[slot]) ? marks[slot] : 0L; }")),
            of(
                    "a mark outlasts the loss of the log's tail",
                    Patch.body("io.fencegate.core.lease.order.TokenSequence", "isSinceLastJump", "{ return true; }")),
            new Mutant(
                    "a client uses a settled token again",
                    "S3",
                    70_134,
                    1,
                    SimulationMode.SETTLED,
                    List.of(Patch.body("io.fencegate.client.session.lease.SettledTokens", "add", "{ }"))));

    private SettledMutants() {}

    private static Mutant of(final String name, final Patch patch) {
        return new Mutant(name, "S3", 1, 300, SimulationMode.SETTLED, List.of(patch));
    }
}
