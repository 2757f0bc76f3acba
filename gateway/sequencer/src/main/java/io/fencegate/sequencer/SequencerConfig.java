package io.fencegate.sequencer;

import io.fencegate.cluster.config.ClusterRole;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.sequencer.bootstrap.BootstrapConfig;
import io.fencegate.sequencer.charter.LeaseSettings;
import io.fencegate.sequencer.login.Admission;
import io.fencegate.sequencer.upkeep.UpkeepConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/**
 * The configuration of a {@link SequencerNode}. The first leader fixes the cluster's initial lease limits, tick
 * interval and member count. A node stops if its values differ, or if it lacks a seal key that the cluster uses.
 *
 * <p>Immutable.
 *
 * @param memberId this node's index in {@code members}, from 0
 * @param members the endpoints of all 1, 3 or 5 nodes, ordered by member ID
 * @param storage the node's directories and durability
 * @param timings the heartbeat, election, session and tick timings
 * @param load the threading, login settings and session limit
 * @param leases the initial lease limits and the seal keys
 * @param upkeep the snapshot interval and readiness thresholds
 */
public record SequencerConfig(
        int memberId,
        List<MemberEndpoints> members,
        NodeStorage storage,
        SequencerTimings timings,
        Load load,
        LeaseSettings leases,
        UpkeepConfig upkeep) {
    static final ClusterRole ROLE = new ClusterRole("sequencer", "seq");

    /**
     * The threading, login settings and session limit of a node.
     *
     * <p>Immutable.
     *
     * @param idleMode how the threads wait for work
     * @param admission the login settings and session limit
     * @param threads supplies a factory for each thread, for example to pin it to a core
     */
    public record Load(IdleMode idleMode, Admission admission, Function<NodeThread, ThreadFactory> threads) {
        /**
         * Creates settings with unpinned threads and no login.
         *
         * @param idleMode how the threads wait for work
         * @param sessionsMax the maximum number of concurrent sessions, 1 to 10,000
         * @throws IllegalArgumentException if a value is out of range
         */
        public Load(final IdleMode idleMode, final int sessionsMax) {
            this(idleMode, Admission.anonymous(sessionsMax), thread -> Thread::new);
        }

        /** {@return the maximum number of concurrent sessions} */
        public int sessionsMax() {
            return admission.sessionsMax();
        }
    }

    /**
     * Creates a configuration and copies the member list.
     *
     * @param memberId this node's index in {@code members}, from 0
     * @param members the endpoints of all 1, 3 or 5 nodes, ordered by member ID
     * @param storage the node's directories and durability
     * @param timings the heartbeat, election, session and tick timings
     * @param load the threading, login settings and session limit
     * @param leases the initial lease limits and the seal keys
     * @param upkeep the snapshot interval and readiness thresholds
     * @throws IllegalArgumentException if there are not 1, 3 or 5 members, or the member ID is out of range
     */
    public SequencerConfig {
        members = List.copyOf(members);
        NodeConfig.checkMembers(memberId, members.size());
    }

    /**
     * Creates the configuration for a node on its own host. When all nodes use it, each command is synced to disk on a
     * majority before the response is sent.
     *
     * @param memberId this node's index in {@code members}, from 0
     * @param members the endpoints of all 1, 3 or 5 nodes, ordered by member ID
     * @param directory the node's data directory
     * @param aeronDirectory the media driver's directory, emptied at start-up
     * @param keyFile the source of the seal keys
     * @return the configuration
     * @throws IllegalArgumentException if the member count or ID is invalid, or the directories overlap
     */
    public static SequencerConfig deployed(
            final int memberId,
            final List<MemberEndpoints> members,
            final Path directory,
            final Path aeronDirectory,
            final SealKey.Source keyFile) {
        return new SequencerConfig(
                memberId,
                members,
                NodeStorage.of(directory, aeronDirectory, 1),
                SequencerTimings.deployed(),
                new Load(IdleMode.WAKE, Admission.SESSIONS_MAX_DEFAULT),
                new LeaseSettings(LeaseLimits.DEFAULT, keyFile),
                UpkeepConfig.DEFAULT);
    }

    /**
     * Creates the configurations for a cluster in one process. Its log survives a process crash, but not power loss.
     *
     * @param members the endpoints of all 1, 3 or 5 nodes, ordered by member ID
     * @param directory the parent of the nodes' data directories
     * @param aeronDirectory the path prefix of the media driver directories; each node appends {@code -node} and its ID
     * @param keyFile the source of the seal keys
     * @return one configuration per node, ordered by member ID
     * @throws IllegalArgumentException if the member count is invalid or the directories overlap
     */
    public static List<SequencerConfig> embedded(
            final List<MemberEndpoints> members,
            final Path directory,
            final Path aeronDirectory,
            final SealKey.Source keyFile) {
        final List<SequencerConfig> configs = new ArrayList<>(members.size());
        for (int i = 0; i < members.size(); i++) {
            configs.add(new SequencerConfig(
                    i,
                    members,
                    NodeStorage.of(
                            directory.resolve("node" + i),
                            aeronDirectory.resolveSibling(aeronDirectory.getFileName() + "-node" + i),
                            0),
                    SequencerTimings.embedded(),
                    new Load(IdleMode.WAKE, Admission.SESSIONS_MAX_DEFAULT),
                    new LeaseSettings(LeaseLimits.DEFAULT, keyFile),
                    UpkeepConfig.DEFAULT));
        }
        return configs;
    }

    /**
     * Returns a copy with different timeouts.
     *
     * @param other the new timings
     * @return the modified copy
     */
    public SequencerConfig withTimings(final SequencerTimings other) {
        return new SequencerConfig(memberId, members, storage, other, load, leases, upkeep);
    }

    /**
     * Returns a copy with different storage settings.
     *
     * @param other the new storage settings
     * @return the modified copy
     */
    public SequencerConfig withStorage(final NodeStorage other) {
        return new SequencerConfig(memberId, members, other, timings, load, leases, upkeep);
    }

    /**
     * Returns a copy with different thread factories.
     *
     * @param other supplies a factory for each thread; the node names the threads
     * @return the modified copy
     */
    public SequencerConfig withThreads(final Function<NodeThread, ThreadFactory> other) {
        final Load otherLoad = new Load(load.idleMode(), load.admission(), other);
        return new SequencerConfig(memberId, members, storage, timings, otherLoad, leases, upkeep);
    }

    /**
     * Returns a copy with a different idle mode.
     *
     * @param other the new idle mode
     * @return the modified copy
     */
    public SequencerConfig withIdleMode(final IdleMode other) {
        final Load otherLoad = new Load(other, load.admission(), load.threads());
        return new SequencerConfig(memberId, members, storage, timings, otherLoad, leases, upkeep);
    }

    /**
     * Returns a copy with different initial lease limits. They must equal those that the cluster was bootstrapped with,
     * even after a command has changed the limits in effect.
     *
     * @param other the initial limits, identical on every node
     * @return the modified copy
     */
    public SequencerConfig withLimits(final LeaseLimits other) {
        final LeaseSettings otherLeases =
                new LeaseSettings(other, leases.keyFile(), leases.grantDelayMs(), leases.featureLevelMax());
        return new SequencerConfig(memberId, members, storage, timings, load, otherLeases, upkeep);
    }

    /**
     * Returns a copy with a different grant delay, which only a cluster that starts without a log applies.
     *
     * @param delayMs how long a new cluster withholds grants, 0 to 48 hours
     * @return the modified copy
     * @throws IllegalArgumentException if the delay is out of range
     */
    public SequencerConfig withGrantDelayMs(final long delayMs) {
        final LeaseSettings otherLeases =
                new LeaseSettings(leases.limits(), leases.keyFile(), delayMs, leases.featureLevelMax());
        return new SequencerConfig(memberId, members, storage, timings, load, otherLeases, upkeep);
    }

    /**
     * Internal: returns a copy that holds back the cluster's feature level.
     *
     * @param level the highest level to which this node lets the cluster rise
     * @return the modified copy
     */
    public SequencerConfig withFeatureLevelMax(final int level) {
        final LeaseSettings otherLeases =
                new LeaseSettings(leases.limits(), leases.keyFile(), leases.grantDelayMs(), level);
        return new SequencerConfig(memberId, members, storage, timings, load, otherLeases, upkeep);
    }

    /**
     * Returns a copy with different admission settings.
     *
     * @param other the new login settings and session limit
     * @return the modified copy
     */
    public SequencerConfig withAdmission(final Admission other) {
        final Load otherLoad = new Load(load.idleMode(), other, load.threads());
        return new SequencerConfig(memberId, members, storage, timings, otherLoad, leases, upkeep);
    }

    /**
     * Returns a copy with different maintenance settings.
     *
     * @param other the new snapshot interval and readiness thresholds
     * @return the modified copy
     */
    public SequencerConfig withUpkeep(final UpkeepConfig other) {
        return new SequencerConfig(memberId, members, storage, timings, load, leases, other);
    }

    /** {@return the absolute path of the node's data directory} */
    public Path directory() {
        return storage.directory();
    }

    /** {@return the absolute path of the node's media driver directory} */
    public Path aeronDirectory() {
        return storage.aeronDirectory();
    }

    /** Returns the settings that must be identical on every node. */
    BootstrapConfig bootstrapConfig() {
        return new BootstrapConfig(members.size(), timings.tickMs(), leases.limits());
    }

    /** The settings of the cluster node that hosts the sequencer. */
    NodeConfig toNodeConfig(final UnaryOperator<IdleStrategy> idleDecorator, final long logBudget) {
        return new NodeConfig(
                ROLE,
                memberId,
                MemberEndpoints.addresses(members),
                new StorageConfig(directory(), aeronDirectory(), storage.fileSyncLevel(), storage.segmentLength())
                        .fittedTo(logBudget),
                timings.toCluster(),
                new ThreadingConfig(load.idleMode().policy(), load.threads().compose(NodeThread::of), idleDecorator),
                new MaintenanceConfig(
                        upkeep.snapshotLength(),
                        upkeep.lagLengthMax(),
                        upkeep.lagMs(),
                        upkeep.stuckMs(),
                        upkeep.silenceMs(),
                        logBudget));
    }
}
