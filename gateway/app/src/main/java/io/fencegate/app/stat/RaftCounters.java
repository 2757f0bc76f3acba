package io.fencegate.app.stat;

import io.aeron.AeronCounters;
import io.aeron.cluster.service.Cluster;
import io.fencegate.cluster.latency.LatencyCounters;
import io.fencegate.cluster.maintenance.MaintenanceCounters;
import io.fencegate.cluster.maintenance.NodeState;
import java.util.List;
import java.util.Map;

/** Reads the counters that a sequencer node and a gateway member both have, under the same names. Stateless. */
final class RaftCounters {
    static final List<String> MONOTONIC = List.of("elections", "snapshotsFailed", "strangersHeard", "errors");
    private static final Map<Integer, String> NUMBERS = Map.of(
            AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID, "leadershipTerm",
            AeronCounters.CLUSTER_ELECTION_COUNT_TYPE_ID, "elections",
            AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID, "positionCommitted",
            MaintenanceCounters.SNAPSHOT_POSITION_TYPE_ID, "positionSnapshot",
            MaintenanceCounters.SNAPSHOTS_FAILED_TYPE_ID, "snapshotsFailed",
            MaintenanceCounters.LOG_START_TYPE_ID, "positionLogStart",
            MaintenanceCounters.MEMBERS_TYPE_ID, "members",
            MaintenanceCounters.ACTIVE_MEMBERS_TYPE_ID, "membersHeard",
            MaintenanceCounters.FOREIGN_STATUSES_TYPE_ID, "strangersHeard",
            MaintenanceCounters.ERRORS_TYPE_ID, "errors");

    private RaftCounters() {}

    /** Adds those of a server's counters. */
    static void read(final CountersFile counters, final ServerStats server) {
        counters.forEach((typeId, key, label, value) -> {
            if (typeId == AeronCounters.CLUSTER_NODE_ROLE_TYPE_ID) {
                server.put("nodeRole", Cluster.Role.get(value).name());
            } else if (typeId == MaintenanceCounters.READINESS_TYPE_ID) {
                final NodeState state = NodeState.ofCode(value);
                server.put("readiness", state == null ? "code" + value : state.name());
            } else if (NUMBERS.containsKey(typeId)) {
                server.put(NUMBERS.get(typeId), value);
            } else if (LatencyCounters.NAMES.containsKey(typeId)) {
                server.put(LatencyCounters.NAMES.get(typeId), value);
            }
        });
        MONOTONIC.forEach(server::markMonotonic);
    }
}
