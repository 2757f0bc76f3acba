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
    static final List<String> MONOTONIC =
            List.of("elections", "logEntries", "snapshotsFailed", "strangersHeard", "datagramsDropped", "errors");
    private static final Map<Integer, String> NUMBERS = Map.ofEntries(
            Map.entry(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID, "leadershipTerm"),
            Map.entry(AeronCounters.CLUSTER_ELECTION_COUNT_TYPE_ID, "elections"),
            Map.entry(AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID, "positionCommitted"),
            Map.entry(MaintenanceCounters.LOG_ENTRIES_TYPE_ID, "logEntries"),
            Map.entry(MaintenanceCounters.SNAPSHOT_POSITION_TYPE_ID, "positionSnapshot"),
            Map.entry(MaintenanceCounters.SNAPSHOTS_FAILED_TYPE_ID, "snapshotsFailed"),
            Map.entry(MaintenanceCounters.LOG_START_TYPE_ID, "positionLogStart"),
            Map.entry(MaintenanceCounters.MEMBERS_TYPE_ID, "members"),
            Map.entry(MaintenanceCounters.ACTIVE_MEMBERS_TYPE_ID, "membersHeard"),
            Map.entry(MaintenanceCounters.FOREIGN_STATUSES_TYPE_ID, "strangersHeard"),
            Map.entry(MaintenanceCounters.DATAGRAMS_DROPPED_TYPE_ID, "datagramsDropped"),
            Map.entry(MaintenanceCounters.ERRORS_TYPE_ID, "errors"));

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
