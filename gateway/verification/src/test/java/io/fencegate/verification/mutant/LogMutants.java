package io.fencegate.verification.mutant;

import java.util.List;

/** The faults that are planted in offsets, take-overs and batches. Immutable; any thread. */
final class LogMutants {
    private static final String CURSOR = "io.fencegate.client.session.reader.FetchCursor";

    /** The default build tries every third, which is one for each guarantee. */
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "a batch's condition is ignored",
                    "S7",
                    1,
                    300,
                    Patch.call(
                            "io.fencegate.storage.flow.AppendFlow",
                            "decideHeader",
                            "BatchHeader.offsetExpected",
                            "{ $_ = -1L; }")),
            Mutant.of(
                    "a fetch does not check that the reader's last record has survived",
                    "S7",
                    400,
                    1500,
                    Patch.body("io.fencegate.storage.fetch.FetchQuery", "hasCursor", "{ return false; }"),
                    // The client would compare that record itself, or notice a position that does not rise.
                    Patch.body(CURSOR, "needsLastRecord", "{ return false; }"),
                    Patch.body(CURSOR, "isInOrder", "{ return true; }")),
            Mutant.replicated(
                    "members keep their provisional offsets",
                    "S7",
                    1,
                    300,
                    Patch.call(
                            "io.fencegate.replica.log.OffsetAssigner",
                            "assign",
                            "OffHeapFenceTable.hasRecord",
                            "{ $_ = false; }"),
                    // The simulator would find the members' tables different first.
                    Patch.body(
                            "io.fencegate.verification.simulator.replica.MemberService",
                            "offsets",
                            "{ return java.util.Collections.emptyList(); }")),
            Mutant.of(
                    "a new holder takes its resource for empty",
                    "S8",
                    1,
                    300,
                    Patch.body("io.fencegate.client.session.writer.Offsets", "nextAtOpen", "{ return 0L; }"),
                    // A catch-up that read on would not end where the open says.
                    Patch.before(
                            CURSOR, "onFound", "{ if (!isFollowing) { offsetEnd = 0L; isAccepted = true; return; } }")),
            Mutant.of(
                    "a catch-up starts at the first offset without a snapshot",
                    "S8",
                    1,
                    1000,
                    Patch.before(CURSOR, "onRecordWhileLoading", "{ if ($2 == 0) $2 = 7; }")),
            Mutant.of(
                    "a reader delivers a batch record by record",
                    "S9",
                    1,
                    300,
                    Patch.after(CURSOR, "advance", "{ records.commit(); committed.set(received); }")),
            Mutant.of(
                    "recovery keeps a torn batch",
                    "S9",
                    1,
                    300,
                    Patch.body(
                            "io.fencegate.journal.recovery.RecordChain",
                            "verifyBatch",
                            "{ batchEnd = position + $1.batchCount(); source.unread(); }")),
            Mutant.replicated(
                    "a member applies a batch before the log has all of it",
                    "S9",
                    138,
                    300,
                    Patch.body("io.fencegate.replica.state.PartialBatch", "offer", "{ return $1; }")),
            Mutant.of(
                    "a batch that came with its open is acknowledged before it is synced",
                    "S3",
                    184,
                    300,
                    Patch.after(
                            "io.fencegate.storage.session.PendingResponse",
                            "writtenWithOpen",
                            "{ positionNeeded = 0L; fenceOffsetNeeded = 0L; }")));

    private LogMutants() {}
}
