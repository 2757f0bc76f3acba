package io.fencegate.sequencer;

import io.aeron.Aeron;
import io.aeron.cluster.service.ClusteredService;
import io.fencegate.cluster.DirectoryInUseException;
import io.fencegate.cluster.NodeLauncher;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.Topology;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.membership.LogPositions;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.sequencer.integrity.DamagedFileException;
import io.fencegate.sequencer.muster.LogExtent;
import io.fencegate.sequencer.service.Retirement;
import io.fencegate.sequencer.service.StopListener;
import io.fencegate.sequencer.upkeep.Readiness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;

/**
 * One sequencer node running in this process. It starts its own media driver, archive, consensus module, lease state
 * machine and maintenance threads.
 *
 * <p>Launch and close it on one thread. Any thread may call the accessors.
 */
public final class SequencerNode implements AutoCloseable {
    private final SequencerRepairs runs;

    private SequencerNode(final SequencerRepairs runs) {
        this.runs = runs;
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
        return launch(config, config.members().get(config.memberId()).host(), SelfRepair.NONE, listener);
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
        return launch(config, bindHost, SelfRepair.NONE, listener);
    }

    /**
     * Internal: like {@link #launch(SequencerConfig, String, StopListener)}, with a log budget.
     *
     * @param config the node's configuration
     * @param bindHost the local address on which it binds its ports
     * @param repair the log budget
     * @param listener notified of a failure that the node cannot repair
     * @return the running node; the caller must close it
     */
    public static SequencerNode launch(
            final SequencerConfig config, final String bindHost, final SelfRepair repair, final StopListener listener) {
        return launch(config, bindHost, repair, () -> "", listener);
    }

    /**
     * Internal: like {@link #launch(SequencerConfig, String, SelfRepair, StopListener)}, for a node that may keep a new
     * cluster from forming. It still copies the log of an existing one.
     *
     * @param config the node's configuration
     * @param bindHost the local address on which it binds its ports
     * @param repair the log budget
     * @param bootstrapObstacle returns why no new cluster may form now, or an empty string; any thread calls it
     * @param listener notified of a failure that the node cannot repair
     * @return the running node; the caller must close it
     */
    public static SequencerNode launch(
            final SequencerConfig config,
            final String bindHost,
            final SelfRepair repair,
            final Supplier<String> bootstrapObstacle,
            final StopListener listener) {
        return launch(config, bindHost, repair, bootstrapObstacle, Topology.FIXED, listener);
    }

    /**
     * Internal: like {@link #launch(SequencerConfig, String, SelfRepair, Supplier, StopListener)}, for a node whose
     * cluster can change its members.
     *
     * @param config the node's configuration
     * @param bindHost the local address on which it binds its ports
     * @param repair the log budget
     * @param bootstrapObstacle returns why no new cluster may form now, or an empty string; any thread calls it
     * @param topology the cluster's epoch and current addresses
     * @param listener notified of a failure that the node cannot repair
     * @return the running node; the caller must close it
     */
    public static SequencerNode launch(
            final SequencerConfig config,
            final String bindHost,
            final SelfRepair repair,
            final Supplier<String> bootstrapObstacle,
            final Topology topology,
            final StopListener listener) {
        final NodeConfig node = config.toNodeConfig(UnaryOperator.identity(), repair.logBudget())
                .boundTo(bindHost)
                .with(topology);
        return launchAll(
                        List.of(config),
                        List.of(node),
                        own -> HostedSequencer.leaseTable(own, listener).withBootstrapObstacle(bootstrapObstacle),
                        repair,
                        listener)
                .get(0);
    }

    /** Starts a node that hosts the given service instead of the lease service. */
    static SequencerNode launch(
            final SequencerConfig config,
            final ClusteredService service,
            final SequencerCounters counters,
            final UnaryOperator<IdleStrategy> idleDecorator,
            final StopListener listener) {
        return launchAll(
                        List.of(config),
                        own -> new HostedSequencer(own, service, counters),
                        idleDecorator,
                        SelfRepair.NONE,
                        listener)
                .get(0);
    }

    /** Starts a node for each configuration. {@code services} is called for each launch and restart. */
    static List<SequencerNode> launchAll(
            final List<SequencerConfig> configs,
            final Function<SequencerConfig, HostedSequencer> services,
            final UnaryOperator<IdleStrategy> idleDecorator,
            final SelfRepair repair,
            final StopListener listener) {
        final List<NodeConfig> nodeConfigs = configs.stream()
                .map(config -> config.toNodeConfig(idleDecorator, repair.logBudget()))
                .toList();
        return launchAll(configs, nodeConfigs, services, repair, listener);
    }

    private static List<SequencerNode> launchAll(
            final List<SequencerConfig> configs,
            final List<NodeConfig> nodeConfigs,
            final Function<SequencerConfig, HostedSequencer> services,
            final SelfRepair repair,
            final StopListener listener) {
        final List<SequencerNode> nodes = new ArrayList<>();
        // Nodes that start together exchange no statuses before the bootstrap.
        final long grantDelayMs = configs.stream()
                .mapToLong(config -> config.leases().grantDelayMs())
                .max()
                .orElse(0);
        try (NodeLauncher launcher = open(nodeConfigs)) {
            for (int i = 0; i < configs.size(); i++) {
                final SequencerConfig config = configs.get(i).withGrantDelayMs(grantDelayMs);
                final SequencerRepairs runs = new SequencerRepairs(
                        nodeConfigs.get(i), () -> services.apply(config), repair, new StopListenerAdapter(listener));
                nodes.add(new SequencerNode(runs));
                runs.start(launcher, i);
            }
            return List.copyOf(nodes);
        } catch (final Throwable t) {
            Collections.reverse(nodes);
            CloseHelper.quietCloseAll(nodes);
            if (t instanceof CorruptFileException corrupt) {
                throw StopListenerAdapter.damaged(corrupt);
            }
            throw t;
        }
    }

    private static NodeLauncher open(final List<NodeConfig> configs) {
        try {
            return new NodeLauncher(configs);
        } catch (final DirectoryInUseException inUse) {
            throw new SequencerInUseException(inUse.getMessage());
        }
    }

    /** {@return this node's member ID, counted from 0} */
    public int memberId() {
        return runs.latest().node().memberId();
    }

    /** {@return whether this node considers itself the leader, which may be out of date during a partition} */
    public boolean isLeader() {
        final HostedSequencer running = runs.supervisor().running();
        return running != null && running.node().isLeader();
    }

    /** {@return the current Raft leadership term, or a negative value before the first term and after closing} */
    public long leadershipTerm() {
        final HostedSequencer running = runs.supervisor().running();
        return running == null ? Aeron.NULL_VALUE : running.node().leadershipTerm();
    }

    /** {@return the result of the node's latest readiness check} */
    public Readiness readiness() {
        final HostedSequencer running = runs.supervisor().running();
        return running == null
                ? Readiness.WAITING
                : Readiness.ofCode(running.node().state().code());
    }

    /**
     * Internal: returns whether the node's media driver is up.
     *
     * @return false while the node restarts, and after closing
     */
    public boolean isRunning() {
        return runs.supervisor().running() != null;
    }

    /**
     * Internal: returns the positions of this node's log and snapshots.
     *
     * @return the latest sample, by default at most about a second old
     */
    public LogExtent log() {
        final LogPositions log = runs.latest().node().log();
        return new LogExtent(log.start(), log.end(), log.committed(), log.snapshotNewest(), log.snapshotSecond());
    }

    /**
     * Internal: returns the state machine's counters.
     *
     * @return the live counters
     */
    public SequencerCounters counters() {
        return runs.latest().counters();
    }

    /**
     * Internal: returns the means to end the log for a resize.
     *
     * @return that of the node's latest run
     */
    public Retirement retirement() {
        return runs.latest().retirement();
    }

    /**
     * Internal: returns what the retired sequencer leaves, if this node leads and a majority has confirmed it.
     *
     * @return empty until then
     */
    public Optional<Retirement.Outcome> finalState() {
        final HostedSequencer run = runs.latest();
        return Optional.ofNullable(run.retirement().outcome())
                .filter(outcome -> run.isPermanent(outcome.logPosition()));
    }

    /** {@return the number of errors in the node's components since launch, excluding warnings} */
    public long errors() {
        return runs.latest().node().errors();
    }

    /**
     * Stops the node and releases its directories. If it is the leader, the followers see its log stream end and start
     * an election without waiting for a timeout.
     */
    @Override
    public void close() {
        runs.supervisor().close();
    }
}
