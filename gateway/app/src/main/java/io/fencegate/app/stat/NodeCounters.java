package io.fencegate.app.stat;

import io.aeron.AeronCounters;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.sequencer.counters.SequencerCounter;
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
        final int code = key.getInt(SequencerCounter.CODE_OFFSET);
        switch (typeId) {
            case AeronCounters.CLUSTER_CONSENSUS_MODULE_STATE_TYPE_ID ->
                node.put("state", ConsensusModule.State.get(value).name());
            case AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID ->
                node.put("election", ElectionState.get(value).name());
            case AeronCounters.CLUSTER_CLIENT_TIMEOUT_COUNT_TYPE_ID -> node.put("clientTimeouts", value);
            case SequencerCounter.REFUSALS_TYPE_ID -> {
                final LeaseVerdict verdict = LeaseVerdict.ofCode(code);
                node.put("refusals", verdict == null ? "code" + code : verdict.name(), value);
            }
            case SequencerCounter.LIMIT_TYPE_ID -> {
                final LeaseLimit limit = LeaseLimit.ofCode(code);
                final String other = code == SequencerCounter.SESSIONS_LIMIT_CODE ? "sessions" : "code" + code;
                node.put("limits", limit == null ? other : limit.label(), value);
            }
            case SequencerCounter.KEY_FINGERPRINT_TYPE_ID -> {
                if (value != 0) {
                    keys.add(Math.min(code, keys.size()), String.format("%016x", value));
                }
            }
            // RaftCounters reads some of the others. Those of the driver and the archive are not reported.
            default -> SequencerCounter.ofType(typeId).ifPresent(counter -> node.put(counter.field(), value));
        }
    }
}
