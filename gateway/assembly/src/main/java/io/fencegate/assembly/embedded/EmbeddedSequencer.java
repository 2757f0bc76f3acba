package io.fencegate.assembly.embedded;

import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.sequencer.SequencerCluster;
import io.fencegate.sequencer.SequencerConfig;
import io.fencegate.sequencer.SequencerNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.agrona.CloseHelper;

/** The nodes of an embedded sequencer. Not thread-safe. */
public final class EmbeddedSequencer {
    private final List<SequencerNode> running = new ArrayList<>();
    private final List<SequencerConfig> configs;
    private final ServerFailures failures;

    /** Starts nothing. */
    public EmbeddedSequencer(final List<SequencerConfig> configs, final ServerFailures failures) {
        this.configs = configs;
        this.failures = failures;
    }

    /** Starts all nodes, and does not wait for the election. None may be running. */
    public void launch() {
        if (configs.isEmpty()) {
            throw new IllegalStateException("A gateway for external tokens has no sequencer.");
        }
        final SequencerCluster cluster = SequencerCluster.launch(
                configs, (node, reason, details, cause) -> failures.onFailure("sequencer failed: " + details, cause));
        running.addAll(cluster.nodes());
    }

    /**
     * Waits for a leader that is ready, and returns it.
     *
     * @throws IllegalStateException if no majority is running, a server has failed, or the wait times out
     */
    public SequencerNode awaitLeader() {
        final boolean hasMajority = running.size() > configs.size() / 2;
        final Optional<SequencerNode> leader = hasMajority ? failures.await(this::leader) : Optional.empty();
        return leader.orElseThrow(() -> new IllegalStateException(
                "The embedded sequencer has no leader: " + running.size() + " of " + configs.size()
                        + " nodes are running.",
                failures.first()));
    }

    /** Stops the running nodes, starts all of them, and waits for a leader. */
    public void restart() {
        stop();
        launch();
        awaitLeader();
    }

    /** Waits for a leader, and stops it. */
    public void stopLeader() {
        final SequencerNode leader = awaitLeader();
        running.remove(leader);
        leader.close();
    }

    /** Stops the running nodes, and keeps their logs. */
    public void stop() {
        try {
            CloseHelper.closeAll(running);
        } finally {
            running.clear();
        }
    }

    private Optional<SequencerNode> leader() {
        return running.stream()
                .filter(node -> node.isLeader() && node.readiness() == NodeState.READY)
                .findFirst();
    }
}
