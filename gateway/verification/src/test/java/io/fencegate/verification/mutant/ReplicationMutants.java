package io.fencegate.verification.mutant;

import java.util.List;

/** The faults that are planted in a replicated gateway. Immutable; any thread. */
final class ReplicationMutants {
    private static final String STATE = "io.fencegate.replica.state.";

    static final List<Mutant> ALL = List.of(
            Mutant.replicated(
                    "a write is acknowledged on Aeron's commit alone",
                    "S5",
                    45,
                    300,
                    Patch.body(
                            "io.fencegate.cluster.rules.QuorumTracker",
                            "confirmedPosition",
                            "{ return positions[memberId]; }")),
            Mutant.replicated(
                    "a deposed leader answers reads without a barrier",
                    "S5",
                    45,
                    300,
                    Patch.body(STATE + "LeaderRules", "onRequests", "{ }")),
            Mutant.replicated(
                    "a read waits for its record but for no round",
                    "S5",
                    9,
                    300,
                    Patch.body("io.fencegate.replica.log.BatchPublisher", "requestReadBarrier", "{ return 0L; }")),
            Mutant.replicated(
                    "a rolled-back member ignores what its peers remember",
                    "S5",
                    103,
                    300,
                    Patch.body("io.fencegate.cluster.rules.RollbackRule", "isRolledBack", "{ return false; }")),
            Mutant.replicated(
                    "a member with a full disk drops a committed record",
                    "STATE",
                    45,
                    300,
                    Patch.call(
                            STATE + "ReplicaState",
                            "onRecord",
                            "ReplicaState.apply",
                            "{ try { $proceed($$); } catch (" + STATE + "UnfitMemberException full) { } }")));

    private ReplicationMutants() {}
}
