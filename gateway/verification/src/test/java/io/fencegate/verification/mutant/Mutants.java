package io.fencegate.verification.mutant;

import java.util.List;

/** Mutants of a single gateway, the sequencer and the client: known mistakes of storage systems. Immutable. */
final class Mutants {
    private static final String CEILING = "io.fencegate.core.fence.TokenCeiling";
    private static final String CEILING_RECOVERY = "io.fencegate.journal.recovery.CeilingRecovery";
    private static final String LEDGER = "io.fencegate.journal.recovery.FenceLedger";
    private static final String FENCES = "io.fencegate.core.fence.OffHeapFenceTable";
    private static final String SUCCESSION = "io.fencegate.core.lease.ActiveLeases";
    private static final String TOKENS = "io.fencegate.core.lease.order.TokenSequence";
    private static final String CLOCK = "io.fencegate.core.lease.order.LogClock";
    private static final String FLOW = "io.fencegate.storage.flow.RequestProcessor";
    private static final String ANSWER = "io.fencegate.storage.session.PendingResponse";
    private static final String WINDOW = "io.fencegate.client.session.writer.WriteWindow";
    private static final String SEALER = "io.fencegate.core.grant.Sealer";
    private static final String VERDICT = "io.fencegate.core.grant.Verdict";

    /** Every fault. */
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "an OPENED leaves before its fence is on disk",
                    "S3",
                    1,
                    300,
                    Patch.body(ANSWER, "isReady", "{ return positionNeeded <= $1; }")),
            Mutant.of(
                    "an open does not look at the fence",
                    "S3",
                    4,
                    300,
                    Patch.call(FENCES, "checkOpen", "OffHeapFenceTable.token", "{ $_ = 0L; }"),
                    Patch.call(FENCES, "raise", "OffHeapFenceTable.token", "{ $_ = 0L; }"),
                    Patch.call("io.fencegate.storage.flow.OpenFlow", "accept", "FenceTable.token", "{ $_ = 0L; }"),
                    // The gateway would stop itself at its next checkpoint.
                    Patch.call(LEDGER, "checkRaised", "UnsafeApi.getLong", "{ $_ = 0L; }")),
            Mutant.of(
                    "a write below the fence is accepted",
                    "S3",
                    1581,
                    300,
                    Patch.call(
                            FLOW,
                            "onWrite",
                            "RequestProcessor.decideWrite",
                            "{ $_ = $proceed($$); if ($_ == " + VERDICT + ".STALE_TOKEN) $_ = " + VERDICT
                                    + ".ACCEPTED; }"),
                    Patch.before(FENCES, "accepted", "{ if ($2 != this.token($1)) return; }")),
            Mutant.of(
                    "the fence's token opens for another client",
                    "S1",
                    1,
                    300,
                    Patch.call(FENCES, "checkOpen", "FenceArena.clientId", "{ $_ = request.clientId(); }"),
                    Patch.call(FENCES, "opened", "FenceArena.clientId", "{ $_ = clientId; }")),
            Mutant.of(
                    "a token is a bare count of the log's grants",
                    "S1",
                    3,
                    300,
                    Patch.body(TOKENS, "onTerm", "{ leadershipTermId = $1; }"),
                    Patch.body(TOKENS, "next", "{ serial = serial + 1L; return termOffset << 40 | serial; }")),
            Mutant.of(
                    "a token bears its term in the low bits",
                    "S2",
                    1,
                    300,
                    Patch.body(
                            TOKENS,
                            "next",
                            "{ serial = serial + 1L; return serial << 23 | leadershipTermId + termOffset; }")),
            Mutant.of("a seal is not bound to its client", "S6", 1, 300, Patch.before(SEALER, "mac", "{ $4 = 0L; }")),
            Mutant.of(
                    "time without a leader counts for leases",
                    "STATE",
                    1,
                    300,
                    Patch.before(CLOCK, "advance", "{ this.leadershipTermId = $1; }")),
            Mutant.of(
                    "a new leader starts the time of leases again",
                    "STATE",
                    1,
                    300,
                    Patch.before(CLOCK, "advance", "{ if ($1 != this.leadershipTermId) logTimeMs = 0L; }")),
            Mutant.of(
                    "a restarted gateway forgets the sequences",
                    "S5",
                    1,
                    300,
                    Patch.call(
                            "io.fencegate.storage.recovery.FenceRecovery",
                            "restore",
                            "FenceState.lastSequence",
                            "{ $_ = 0L; }")),
            Mutant.of(
                    "a checkpoint lets fences go that it does not tell",
                    "STATE",
                    1,
                    300,
                    Patch.call(
                            "io.fencegate.journal.recovery.CheckpointOrder",
                            "skipJournaledFiles",
                            "FenceLedger.holds",
                            "{ $_ = true; }")),
            Mutant.of(
                    "a snapshot leaves the remembered answers out",
                    "STATE",
                    24,
                    300,
                    Patch.body("io.fencegate.core.lease.LeaseMachineState$Restorer", "onResponse", "{ }")),
            Mutant.of(
                    "a snapshot's live keys are not taken over",
                    "STATE",
                    1,
                    300,
                    Patch.body("io.fencegate.sequencer.service.SequencerService", "onComplete", "{ }")),
            Mutant.of(
                    "a snapshot's founding is not taken over",
                    "STATE",
                    1,
                    300,
                    Patch.body("io.fencegate.sequencer.bootstrap.BootstrapTracker", "restore", "{ }")),
            Mutant.of(
                    "at level disk a write is acknowledged before its sync",
                    "S5",
                    2,
                    300,
                    Patch.body(
                            "io.fencegate.storage.flow.ServingRules",
                            "durablePosition",
                            "{ return recorder.position(); }")),
            Mutant.of(
                    "a write is acknowledged and never appended",
                    "S5",
                    1,
                    300,
                    Patch.call(FLOW, "accept", "Recorder.appendAccepted", "{ $_ = recorder.position(); }")),
            Mutant.of(
                    "a write is appended and then refused",
                    "REFUSAL",
                    8,
                    300,
                    Patch.after(
                            FLOW,
                            "accept",
                            "{ $1.writeRefused(" + VERDICT
                                    + ".STORAGE_FULL, $2.handle(), $2.token(), $2.sequence()); }")),
            Mutant.of(
                    "a gap in the sequences is written",
                    "STATE",
                    2,
                    300,
                    Patch.call(
                            FLOW,
                            "onWrite",
                            "RequestProcessor.decideWrite",
                            "{ $_ = $proceed($$); if ($_ == " + VERDICT + ".SEQUENCE_GAP) $_ = " + VERDICT
                                    + ".ACCEPTED; }")),
            Mutant.of(
                    "a repeated write is written again",
                    "S4",
                    5,
                    300,
                    Patch.call(
                            FLOW,
                            "onWrite",
                            "RequestProcessor.decideWrite",
                            "{ $_ = $proceed($$); if ($_ == " + VERDICT + ".DUPLICATE) $_ = " + VERDICT
                                    + ".ACCEPTED; }"),
                    Patch.before(FENCES, "accepted", "{ if ($3 <= this.sequenceLast($1)) return; }"),
                    // The gateway would stop itself at its next checkpoint.
                    Patch.after(LEDGER, "applyAccepted", "{ if ($_ != null && $_.startsWith(\"S4\")) $_ = null; }")),
            Mutant.of(
                    "two waiters are served when one lease ends",
                    "EXCLUSION",
                    28,
                    300,
                    Patch.after(
                            SUCCESSION,
                            "handOver",
                            "{ io.fencegate.core.lease.RequestEntry second = (io.fencegate.core.lease.RequestEntry) $1.queue().first();"
                                    + " if (second != null) { handOver($1, second, $3); } }")),
            Mutant.of(
                    "recovery ignores the fence log",
                    "S3",
                    180,
                    300,
                    Patch.body("io.fencegate.journal.recovery.FenceLogReplay", "readEntries", "{ }")),
            Mutant.of(
                    "a gateway forgets the floor that an operator told",
                    "S3",
                    920,
                    300,
                    Patch.body(FENCES, "raiseFloor", "{ }")),
            Mutant.of(
                    "recovery builds on records that it did not sync",
                    "STATE",
                    1,
                    300,
                    Patch.call("io.fencegate.journal.recovery.StartOrder", "begin", "StartSteps.syncRecovered", "{ }")),
            Mutant.of(
                    "a full table evicts a fence",
                    "STATE",
                    1,
                    300,
                    Patch.call(
                            FENCES,
                            "checkOpen",
                            "OffHeapFenceTable.isFullFor",
                            "{ $_ = $proceed($$); if ($_) org.agrona.UnsafeApi.putLong(slot(0) +"
                                    + " io.fencegate.core.fence.FenceSlotDescriptor.TOKEN_OFFSET, 1L); }")),
            Mutant.of(
                    "a session that does not own the resource writes",
                    "S5",
                    34,
                    300,
                    Patch.before(
                            FENCES,
                            "checkWrite",
                            "{ if ($2.handle() >= 0 && $2.handle() < size && owner($2.handle()) != 0L)"
                                    + " $1 = owner($2.handle()); }")),
            Mutant.of(
                    "a client goes on whatever OPENED told",
                    "S5",
                    88,
                    300,
                    Patch.body(
                            "io.fencegate.client.session.writer.OpenValidator",
                            "validate",
                            "{ return io.fencegate.client.session.writer.OpenJudgement.CONSISTENT; }")),
            Mutant.of(
                    "a reconnected client sends all again under new sequences",
                    "S5",
                    5,
                    300,
                    Patch.call(WINDOW, "reconcile", "WriteWindow.inFlight", "{ $_ = 0; }"),
                    Patch.call(
                            "io.fencegate.client.session.writer.WriterSession",
                            "sendWrite",
                            "WriteWindow.unsentSequence",
                            "{ $_ = Math.max($proceed($$), life.opened().sequenceLast() + 1L); }")),
            Mutant.of(
                    "an OPENED tells of a record that is not durable",
                    "S5",
                    24,
                    300,
                    Patch.call(
                            "io.fencegate.storage.session.OpenGate",
                            "onResponse",
                            "RecordRef.position",
                            "{ $_ = 0L; }")),
            Mutant.of(
                    "a repeated command is not answered",
                    "L1",
                    1,
                    300,
                    Patch.body(SUCCESSION, "repeat", "{ }"),
                    // A client that gives up sooner than the bound could not tell.
                    Patch.before(
                            "io.fencegate.client.session.lease.LeaseSession",
                            "begin",
                            "{ $3 = Math.max($3, $3 + 60000000000L); }")),
            Mutant.of(
                    "a holder that reconnects is refused as stale",
                    "L2",
                    2,
                    300,
                    Patch.before(
                            FENCES,
                            "checkOpen",
                            "{ int known = find($1); if (known >= 0 && $1.token() == token(known)) return " + VERDICT
                                    + ".STALE_TOKEN; }")),
            Mutant.of(
                    "a start ignores the token ceiling",
                    "STATE",
                    877,
                    300,
                    Patch.body(CEILING_RECOVERY, "floor", "{ return 0L; }")),
            Mutant.of(
                    "an open below the ceiling leaves no witness",
                    "STATE",
                    1614,
                    300,
                    Patch.call(CEILING, "offsetToAwait", "LongConsumer.accept", "{ }")),
            Mutant.of(
                    "a ceiling is used before it is on disk",
                    "S3",
                    4,
                    300,
                    Patch.before(CEILING, "onRaised", "{ if (headroom > 0) ceiling = Math.max(ceiling, $1); }")),
            Mutant.of(
                    "a start applies the ceiling after kill -9",
                    "L2",
                    131,
                    300,
                    Patch.body(CEILING_RECOVERY, "floor", "{ return $1 == 0L ? 0L : $1 + 1L; }")),
            Mutant.of(
                    "a release ignores its delay",
                    "STATE",
                    1,
                    300,
                    Patch.before(SUCCESSION, "release", "{ $2 = 0L; }")),
            Mutant.of(
                    "a lease that was released with a delay goes back to its holder",
                    "STATE",
                    1,
                    300,
                    Patch.body("io.fencegate.core.lease.LeaseEntry", "releaseAt", "{ deadlineMs = $1; }")));

    private Mutants() {}
}
