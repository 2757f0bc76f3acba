package io.fencegate.sequencer;

import io.aeron.cluster.service.ClusteredService;
import io.fencegate.cluster.NodeLauncher;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.sequencer.service.StopListener;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * The sequencer nodes that one process runs: one member of a cluster, or all of them.
 *
 * <p>Launch and close it on one thread. Any thread may call the accessors.
 *
 * @param nodes the nodes, ordered by member ID
 * @param ingressEndpoints the endpoints that clients connect to, in the form {@code 0=host:port,1=host:port}
 */
public record SequencerCluster(List<SequencerNode> nodes, String ingressEndpoints) implements AutoCloseable {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /**
     * Starts a node for each configuration, without waiting for other members or for an election. It throws as
     * {@link io.fencegate.cluster.ClusterNode#launch} does.
     *
     * @param configs ordered by member ID
     * @param listener notified of a failure that a node cannot repair
     */
    public static SequencerCluster launch(final List<SequencerConfig> configs, final StopListener listener) {
        return launch(configs, config -> HostedSequencer.leaseTable(config, listener), listener);
    }

    /** Like {@link #launch}, with another service in place of the lease table, as a benchmark baseline. */
    public static SequencerCluster launchHosting(
            final List<SequencerConfig> configs,
            final Supplier<? extends ClusteredService> services,
            final StopListener listener) {
        return launch(
                configs,
                config -> {
                    final SequencerCounters counters = new SequencerCounters();
                    // Only the lease service has a bootstrap step.
                    counters.onFounded();
                    return new HostedSequencer(config, services.get(), counters);
                },
                listener);
    }

    /** Calls {@code services} for each launch and restart. */
    private static SequencerCluster launch(
            final List<SequencerConfig> configs,
            final Function<SequencerConfig, HostedSequencer> services,
            final StopListener listener) {
        // Nodes that start together exchange no statuses before the bootstrap.
        final long grantDelayMs = configs.stream()
                .mapToLong(config -> config.leases().grantDelayMs())
                .max()
                .orElseThrow();
        final List<SequencerNode> nodes = new ArrayList<>();
        try (NodeLauncher launcher =
                new NodeLauncher(configs.stream().map(SequencerConfig::node).toList())) {
            for (int i = 0; i < configs.size(); i++) {
                final SequencerConfig config = configs.get(i).withGrantDelayMs(grantDelayMs);
                nodes.add(new SequencerNode(config.node(), () -> services.apply(config), listener));
                nodes.getLast().start(launcher, i);
            }
        } catch (final Throwable t) {
            CloseHelper.quietCloseAll(nodes.reversed());
            throw t;
        }
        return new SequencerCluster(
                List.copyOf(nodes),
                MemberAddress.ingressEndpoints(configs.getFirst().node().members()));
    }

    /**
     * Blocks until one of these nodes leads a bootstrapped cluster, so that it can process commands.
     *
     * @return false on timeout or interruption, which leaves the interrupt status set
     */
    public boolean awaitLeader(final long timeoutMs) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (nodes.stream()
                .noneMatch(node -> node.isLeader() && node.counters().isFounded())) {
            if (System.nanoTime() - deadlineNs > 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return true;
    }

    /** Stops all nodes, ignoring errors while closing. Their data directories are kept. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(nodes.reversed());
    }
}
