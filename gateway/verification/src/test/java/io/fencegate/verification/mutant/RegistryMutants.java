package io.fencegate.verification.mutant;

import java.util.List;

/** The faults that are planted in the registry of journals. Immutable; any thread. */
final class RegistryMutants {
    private static final String REGISTRY = "io.fencegate.core.registry.JournalRegistry";
    private static final String OUTCOME = "io.fencegate.core.registry.RegistryOutcome";

    /** The default build tries the first. */
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "the registry overlooks an overlap of partitions with different counts",
                    "STATE",
                    1,
                    300,
                    Patch.after(
                            REGISTRY, "findOverlap", "{ if ($_ != null && !$_.partition().equals($1)) $_ = null; }")),
            Mutant.of(
                    "a journal replaces another one with the same floor",
                    "STATE",
                    1,
                    300,
                    Patch.after(
                            REGISTRY,
                            "refusalOf",
                            "{ if ($_ == " + OUTCOME + ".TAKEN && $1.journal().floor() == $2.floor()) $_ = null; }")),
            Mutant.of(
                    "the registry refuses a repeated request",
                    "STATE",
                    1,
                    300,
                    Patch.after(REGISTRY, "refusalOf", "{ if ($1.journal().equals($2)) $_ = " + OUTCOME + ".TAKEN; }")),
            Mutant.of(
                    "a snapshot's journals are not restored",
                    "STATE",
                    1,
                    300,
                    Patch.call(REGISTRY, "restore", "List.add", "{ $_ = true; }")));

    private RegistryMutants() {}
}
