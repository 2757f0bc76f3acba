package io.fencegate.sequencer;

import io.aeron.cluster.service.ClusteredService;
import io.fencegate.cluster.ClusterNode;
import io.fencegate.cluster.DirectoryInUseException;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.membership.LogPositions;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.sequencer.integrity.DamagedFileException;
import io.fencegate.sequencer.muster.LogExtent;
import io.fencegate.sequencer.service.StopListener;
import io.fencegate.sequencer.upkeep.Readiness;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.agrona.concurrent.IdleStrategy;

/**
 * One sequencer node running in this process. It starts its own media driver, archive, consensus module, lease state
 * machine and maintenance threads.
 *
 * <p>Launch and close it on one thread. Any thread may call the accessors.
 */
public final class SequencerNode implements AutoCloseable {
    private final ClusterNode node;
    private final SequencerCounters counters;

    private SequencerNode(final ClusterNode node, final SequencerCounters counters) {
        this.node = node;
        this.counters = counters;
    }

    /**
     * Starts a node without waiting for the other members or for an election. Use {@link #readiness()} to find out when
     * it is serving.
     *
     * @param config the node's configuration
     * @param listener notified when the node fails
     * @return the running node; the caller must close it
     * @throws SequencerInUseException if one of its directories is in use
     * @throws DamagedFileException if a stored file is corrupt or missing
     * @throws IllegalArgumentException if a directory belongs to another member, is incomplete or contains unrelated
     *     files
     * @throws RuntimeException if a component fails to start; those already started are closed
     */
    public static SequencerNode launch(final SequencerConfig config, final StopListener listener) {
        return launchAll(List.of(HostedSequencer.leaseTable(config, listener)), UnaryOperator.identity(), listener)
                .get(0);
    }

    /**
     * Like {@link #launch(SequencerConfig, StopListener)}, for a node that others reach on another address than it
     * binds, as behind NAT.
     *
     * @param config the node's configuration, with the addresses that others use
     * @param bindHost the local address on which it binds its ports, which may be the wildcard
     * @param listener notified when the node fails
     * @return the running node; the caller must close it
     */
    public static SequencerNode launch(
            final SequencerConfig config, final String bindHost, final StopListener listener) {
        final NodeConfig node = config.toNodeConfig(UnaryOperator.identity()).boundTo(bindHost);
        return launchAll(List.of(node), List.of(HostedSequencer.leaseTable(config, listener)), listener)
                .get(0);
    }

    /** Starts a node that hosts the given service instead of the lease service. */
    static SequencerNode launch(
            final SequencerConfig config,
            final ClusteredService service,
            final SequencerCounters counters,
            final UnaryOperator<IdleStrategy> idleDecorator,
            final StopListener listener) {
        return launchAll(List.of(new HostedSequencer(config, service, counters)), idleDecorator, listener)
                .get(0);
    }

    /** Starts a node for each service. */
    static List<SequencerNode> launchAll(
            final List<HostedSequencer> services,
            final UnaryOperator<IdleStrategy> idleDecorator,
            final StopListener listener) {
        final List<NodeConfig> configs = services.stream()
                .map(service -> service.config().toNodeConfig(idleDecorator))
                .toList();
        return launchAll(configs, services, listener);
    }

    private static List<SequencerNode> launchAll(
            final List<NodeConfig> configs, final List<HostedSequencer> services, final StopListener listener) {
        try {
            final List<ClusterNode> nodes = ClusterNode.launchAll(configs, services, new StopListenerAdapter(listener));
            return IntStream.range(0, nodes.size())
                    .mapToObj(
                            i -> new SequencerNode(nodes.get(i), services.get(i).counters()))
                    .toList();
        } catch (final CorruptFileException corrupt) {
            throw StopListenerAdapter.damaged(corrupt);
        } catch (final DirectoryInUseException inUse) {
            throw new SequencerInUseException(inUse.getMessage());
        }
    }

    /** {@return this node's member ID, counted from 0} */
    public int memberId() {
        return node.memberId();
    }

    /** {@return whether this node considers itself the leader, which may be out of date during a partition} */
    public boolean isLeader() {
        return node.isLeader();
    }

    /** {@return the current Raft leadership term, or a negative value before the first term and after closing} */
    public long leadershipTerm() {
        return node.leadershipTerm();
    }

    /** {@return the result of the node's latest readiness check} */
    public Readiness readiness() {
        return Readiness.ofCode(node.state().code());
    }

    /**
     * Internal: returns the positions of this node's log and snapshots.
     *
     * @return the latest sample, by default at most about a second old
     */
    public LogExtent log() {
        final LogPositions log = node.log();
        return new LogExtent(log.start(), log.end(), log.committed(), log.snapshotNewest(), log.snapshotSecond());
    }

    /**
     * Internal: returns the state machine's counters.
     *
     * @return the live counters
     */
    public SequencerCounters counters() {
        return counters;
    }

    /** {@return the number of errors in the node's components since launch, excluding warnings} */
    public long errors() {
        return node.errors();
    }

    /**
     * Stops the node and releases its directories. If it is the leader, the followers see its log stream end and start
     * an election without waiting for a timeout.
     */
    @Override
    public void close() {
        node.close();
    }
}
