package io.fencegate.app.stat;

import io.aeron.AeronCounters;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.fencegate.cluster.latency.LatencyCounters;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.sequencer.counters.SequencerCountersDescriptor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Reads the counters of one sequencer node: Aeron Cluster's, and those of its lease table.
 *
 * <p>One thread.
 */
final class NodeCounters implements CountersFile.Visitor {
    static final List<String> MONOTONIC = List.of(
            "elections",
            "clientTimeouts",
            "errors",
            "leaseEvents",
            "egressFailures",
            "watchesDropped",
            "foundingsIgnored",
            "sessionsRefused",
            "loginsRefused",
            "refusals",
            "snapshotsFailed",
            "strangersHeard");

    private final ServerStats node;
    private final List<String> keys = new ArrayList<>();

    private NodeCounters(final ServerStats node) {
        this.node = node;
    }

    /**
     * Reads a node's counters.
     *
     * @param aeronDirectory the node's driver directory, whose name contains the node's number
     */
    static ServerStats read(final Path aeronDirectory, final CountersFile counters) {
        final String number = aeronDirectory.getFileName().toString().replaceAll(".*node(\\d).*", "$1");
        final ServerStats node = new ServerStats("sequencer", "node" + number);
        node.put("pid", counters.pid());
        final NodeCounters reader = new NodeCounters(node);
        counters.forEach(reader);
        HistogramCounters.read(counters, node);
        node.put("keys", reader.keys);
        MONOTONIC.forEach(node::markMonotonic);
        return node;
    }

    @Override
    public void onCounter(final int typeId, final DirectBuffer key, final String label, final long value) {
        if (SequencerCountersDescriptor.isType(typeId)) {
            onLeaseTable(typeId, SequencerCountersDescriptor.code(key), value);
        } else if (LatencyCounters.NAMES.containsKey(typeId)) {
            node.put(LatencyCounters.NAMES.get(typeId), value);
        } else {
            onCluster(typeId, value);
        }
    }

    private void onCluster(final int typeId, final long value) {
        switch (typeId) {
            case AeronCounters.CLUSTER_NODE_ROLE_TYPE_ID ->
                node.put("nodeRole", Cluster.Role.get(value).name());
            case AeronCounters.CLUSTER_CONSENSUS_MODULE_STATE_TYPE_ID ->
                node.put("state", ConsensusModule.State.get(value).name());
            case AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID ->
                node.put("election", ElectionState.get(value).name());
            case AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID -> node.put("leadershipTerm", value);
            case AeronCounters.CLUSTER_ELECTION_COUNT_TYPE_ID -> node.put("elections", value);
            case AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID -> node.put("positionCommitted", value);
            case AeronCounters.CLUSTER_CLIENT_TIMEOUT_COUNT_TYPE_ID -> node.put("clientTimeouts", value);
            default -> {
                // Counters of the driver and the archive are not reported.
            }
        }
    }

    private void onLeaseTable(final int typeId, final int code, final long value) {
        switch (typeId) {
            case SequencerCountersDescriptor.POSITION_APPLIED_TYPE_ID -> node.put("positionApplied", value);
            case SequencerCountersDescriptor.LEASES_TYPE_ID -> node.put("leases", value);
            case SequencerCountersDescriptor.WAITERS_TYPE_ID -> node.put("waiters", value);
            case SequencerCountersDescriptor.CLIENTS_TYPE_ID -> node.put("clients", value);
            case SequencerCountersDescriptor.WATCHES_TYPE_ID -> node.put("watches", value);
            case SequencerCountersDescriptor.WAITERS_PER_RESOURCE_TYPE_ID -> node.put("waitersPerResource", value);
            case SequencerCountersDescriptor.WATCHES_PER_SESSION_TYPE_ID -> node.put("watchesPerSession", value);
            case SequencerCountersDescriptor.ACCESS_RULES_TYPE_ID -> node.put("accessRules", value);
            case SequencerCountersDescriptor.JOURNALS_TYPE_ID -> node.put("journals", value);
            case SequencerCountersDescriptor.MEMBERS_TYPE_ID -> node.put("members", value);
            case SequencerCountersDescriptor.LEASE_EVENTS_TYPE_ID -> node.put("leaseEvents", value);
            case SequencerCountersDescriptor.EGRESS_FAILURES_TYPE_ID -> node.put("egressFailures", value);
            case SequencerCountersDescriptor.WATCHES_DROPPED_TYPE_ID -> node.put("watchesDropped", value);
            case SequencerCountersDescriptor.BOOTSTRAPPED_TYPE_ID -> node.put("founded", value);
            case SequencerCountersDescriptor.BOOTSTRAPS_IGNORED_TYPE_ID -> node.put("foundingsIgnored", value);
            case SequencerCountersDescriptor.SESSIONS_TYPE_ID -> node.put("sessions", value);
            case SequencerCountersDescriptor.SESSIONS_REFUSED_TYPE_ID -> node.put("sessionsRefused", value);
            case SequencerCountersDescriptor.LOGINS_REFUSED_TYPE_ID -> node.put("loginsRefused", value);
            case SequencerCountersDescriptor.REFUSALS_TYPE_ID -> {
                final LeaseVerdict verdict = LeaseVerdict.ofCode(code);
                node.put("refusals", verdict == null ? "code" + code : verdict.name(), value);
            }
            case SequencerCountersDescriptor.LIMIT_TYPE_ID -> {
                final LeaseLimit limit = LeaseLimit.ofCode(code);
                final String other =
                        code == SequencerCountersDescriptor.SESSIONS_LIMIT_CODE ? "sessions" : "code" + code;
                node.put("limits", limit == null ? other : limit.label(), value);
            }
            case SequencerCountersDescriptor.KEYS_REVISION_TYPE_ID -> node.put("keysRevision", value);
            case SequencerCountersDescriptor.FEATURE_LEVEL_TYPE_ID -> node.put("featureLevel", value);
            case SequencerCountersDescriptor.GRANTS_WITHHELD_TYPE_ID -> node.put("grantsWithheldMs", value);
            case SequencerCountersDescriptor.KEY_FINGERPRINT_TYPE_ID -> {
                if (value != 0) {
                    keys.add(Math.min(code, keys.size()), String.format("%016x", value));
                }
            }
            case SequencerCountersDescriptor.READINESS_TYPE_ID -> {
                final NodeState readiness = NodeState.ofCode(value);
                node.put("readiness", readiness == null ? "code" + value : readiness.name());
            }
            case SequencerCountersDescriptor.SNAPSHOT_POSITION_TYPE_ID -> node.put("positionSnapshot", value);
            case SequencerCountersDescriptor.SNAPSHOTS_FAILED_TYPE_ID -> node.put("snapshotsFailed", value);
            case SequencerCountersDescriptor.LOG_START_TYPE_ID -> node.put("positionLogStart", value);
            case SequencerCountersDescriptor.ACTIVE_MEMBERS_TYPE_ID -> node.put("membersHeard", value);
            case SequencerCountersDescriptor.FOREIGN_STATUSES_TYPE_ID -> node.put("strangersHeard", value);
            case SequencerCountersDescriptor.ERRORS_TYPE_ID -> node.put("errors", value);
            default -> throw new IllegalStateException("unknown sequencer counter: typeId=" + typeId);
        }
    }
}
