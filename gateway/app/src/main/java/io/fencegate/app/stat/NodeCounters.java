package io.fencegate.app.stat;

import io.aeron.AeronCounters;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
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
            "clientTimeouts",
            "leaseEvents",
            "egressFailures",
            "watchesDropped",
            "foundingsIgnored",
            "sessionsRefused",
            "loginsRefused",
            "refusals");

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
        RaftCounters.read(counters, node);
        final NodeCounters reader = new NodeCounters(node);
        counters.forEach(reader);
        HistogramCounters.read(counters, node);
        node.put("keys", reader.keys);
        MONOTONIC.forEach(node::markMonotonic);
        return node;
    }

    @Override
    public void onCounter(final int typeId, final DirectBuffer key, final String label, final long value) {
        final int code = SequencerCountersDescriptor.isType(typeId) ? SequencerCountersDescriptor.code(key) : 0;
        switch (typeId) {
            case AeronCounters.CLUSTER_CONSENSUS_MODULE_STATE_TYPE_ID ->
                node.put("state", ConsensusModule.State.get(value).name());
            case AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID ->
                node.put("election", ElectionState.get(value).name());
            case AeronCounters.CLUSTER_CLIENT_TIMEOUT_COUNT_TYPE_ID -> node.put("clientTimeouts", value);
            case SequencerCountersDescriptor.POSITION_APPLIED_TYPE_ID -> node.put("positionApplied", value);
            case SequencerCountersDescriptor.LEASES_TYPE_ID -> node.put("leases", value);
            case SequencerCountersDescriptor.WAITERS_TYPE_ID -> node.put("waiters", value);
            case SequencerCountersDescriptor.CLIENTS_TYPE_ID -> node.put("clients", value);
            case SequencerCountersDescriptor.WATCHES_TYPE_ID -> node.put("watches", value);
            case SequencerCountersDescriptor.WAITERS_PER_RESOURCE_TYPE_ID -> node.put("waitersPerResource", value);
            case SequencerCountersDescriptor.WATCHES_PER_SESSION_TYPE_ID -> node.put("watchesPerSession", value);
            case SequencerCountersDescriptor.ACCESS_RULES_TYPE_ID -> node.put("accessRules", value);
            case SequencerCountersDescriptor.JOURNALS_TYPE_ID -> node.put("journals", value);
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
            default -> {
                // RaftCounters reads some of the others. Those of the driver and the archive are not reported.
            }
        }
    }
}
