package io.fencegate.verification.mutant;

import java.util.List;

/** The faults that are planted in the rules of check-ins. Immutable; any thread. */
final class CheckInMutants {
    private static final String RULES = "io.fencegate.core.checkin.CheckInRules";
    private static final String SESSION = "io.fencegate.core.checkin.CheckInSession";
    private static final String SILENCE = "io.fencegate.core.checkin.SilenceWatch";
    private static final String REGISTRY = "io.fencegate.core.registry.JournalRegistry";
    private static final String PROCESSOR = "io.fencegate.sequencer.service.RegistryProcessor";

    /** The default build tries the first. */
    static final List<Mutant> ALL = List.of(
            Mutant.ofRollbacks(
                    "a directory is accepted whatever stamp the registry has",
                    "S3",
                    1,
                    300,
                    Patch.call(RULES, "asRegistered", "Stamp.equals", "{ $_ = true; }")),
            Mutant.ofRollbacks(
                    "a stamp is sent without being stored",
                    "STATE",
                    1,
                    300,
                    Patch.call(SESSION, "stamp", "CheckInSession.trySave", "{ $_ = true; }")),
            Mutant.ofRollbacks(
                    "the registry must not have the pending stamp",
                    "STATE",
                    1,
                    300,
                    Patch.call(RULES, "asRegistered", "Stamp.isNone", "{ $_ = true; }")),
            Mutant.ofRollbacks(
                    "a directory must not be ahead of the sequencer",
                    "STATE",
                    1,
                    300,
                    Patch.call(RULES, "asRegistered", "Stamp.count", "{ $_ = 0L; }")),
            Mutant.ofRollbacks(
                    "a run stores only one stamp",
                    "STATE",
                    1,
                    300,
                    Patch.before(SESSION, "stamp", "{ if (positionStamped >= 0L) return; }")),
            Mutant.ofRollbacks(
                    "the registry accepts a report whatever stamp it follows",
                    "S3",
                    1,
                    300,
                    Patch.call(REGISTRY, "report", "Stamp.equals", "{ $_ = true; }")),
            Mutant.ofRollbacks(
                    "a replaced journal may report",
                    "STATE",
                    1,
                    300,
                    Patch.call(REGISTRY, "checkIn", "JournalRegistry.refusalOf", "{ $_ = null; }"),
                    Patch.call(
                            REGISTRY,
                            "report",
                            "Stamp.equals",
                            "{ $_ = $proceed($$) || known != null && request.journal().floor() < known.floor(); }")),
            Mutant.ofRollbacks(
                    "a start does not wait for the other server's silence",
                    "STATE",
                    1,
                    300,
                    Patch.body(SILENCE, "observe", "{ return " + SILENCE + "$Finding.SILENT; }")),
            Mutant.ofRollbacks(
                    "an empty registry lifts a refusal",
                    "STATE",
                    1,
                    300,
                    Patch.body(RULES, "isStillRefused", "{ return false; }")),
            Mutant.ofRollbacks(
                    "a matching stamp lifts a refusal",
                    "STATE",
                    1,
                    300,
                    Patch.body(RULES, "mayLiftRefusal", "{ return true; }")),
            Mutant.ofRollbacks(
                    "a successor's floor may be below a reported fence",
                    "S3",
                    1,
                    300,
                    Patch.call(RULES, "asSuccessor", "Server.storedFloor", "{ $_ = Long.MAX_VALUE; }")),
            Mutant.ofRollbacks(
                    "--floor 0 needs no highest fence",
                    "S3",
                    1,
                    300,
                    Patch.body(RULES, "coversFences", "{ return true; }")),
            Mutant.ofRollbacks(
                    "a floor ignores the clock",
                    "S3",
                    1,
                    300,
                    Patch.body("io.fencegate.core.grant.TokenClock", "at", "{ return 0L; }")),
            Mutant.ofRollbacks(
                    "a report does not raise the sequencer's tokens",
                    "L2",
                    1,
                    300,
                    Patch.call(
                            PROCESSOR,
                            "checkIn",
                            "TokenSequence.raiseAbove",
                            "{ $_ = request.isReport() ? null : $proceed($$); }")));

    /** Found where members check in. The default build tries the first. */
    static final List<Mutant> OF_MEMBERS = List.of(
            Mutant.ofMemberRollbacks(
                    "a member is accepted whatever stamp the registry has",
                    "STATE",
                    1,
                    300,
                    Patch.call(RULES, "asRegistered", "Stamp.equals", "{ $_ = true; }")),
            Mutant.ofMemberRollbacks(
                    "a member that reseeds does not take over its stamp",
                    "STATE",
                    1,
                    300,
                    Patch.call(RULES, "asRegistered", "CheckInState.intent", "{ $_ = null; }")),
            Mutant.ofMemberRollbacks(
                    "a replaced cluster's member claims the registered floor",
                    "STATE",
                    1,
                    300,
                    Patch.call(RULES, "entryOf", "Server.storedFloor", "{ $_ = Long.MAX_VALUE; }")),
            Mutant.ofMemberRollbacks(
                    "a member's copy of a journal does not get its cluster's floor",
                    "STATE",
                    1,
                    300,
                    Patch.body(RULES, "entryOf", "{ return $1.journal(); }")),
            Mutant.ofMemberRollbacks(
                    "a member takes its peers for copies of itself",
                    "STATE",
                    1,
                    300,
                    Patch.body(SESSION, "isOfRegisteredCluster", "{ return false; }")),
            Mutant.ofMemberRollbacks(
                    "a rebuilt sequencer ignores its grant delay",
                    "EXCLUSION",
                    1,
                    300,
                    Patch.body("io.fencegate.core.lease.LeaseTable", "withholdUntil", "{ }")));

    private CheckInMutants() {}
}
