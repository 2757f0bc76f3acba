package io.fencegate.sequencer;

import io.fencegate.cluster.config.ClusterRole;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.Ranges;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.sequencer.bootstrap.BootstrapConfig;
import io.fencegate.sequencer.bootstrap.BootstrapPolicy;
import io.fencegate.sequencer.bootstrap.LeaseSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The configuration of a {@link SequencerNode}. The first leader fixes the cluster's initial lease limits, tick
 * interval and member count. A node stops if its values differ, or if it lacks a seal key that the cluster uses.
 *
 * @param node the addresses, directories, timings and threads. With a log budget, which all nodes need or none, the
 *     node also repairs itself.
 * @param tickMs the log time between checks for expired leases and waits, 10 to 1000
 * @param login the login settings and session limit
 * @param leases the initial lease limits and the seal keys
 * @param bootstrapPolicy may keep a new cluster from forming; the node still copies the log of an existing one
 */
public record SequencerConfig(
        NodeConfig node, long tickMs, LoginConfig login, LeaseSettings leases, BootstrapPolicy bootstrapPolicy) {
    /** The names of a node's threads and counters. */
    public static final ClusterRole ROLE = new ClusterRole("sequencer", "seq");

    private static final long TICK_DEFAULT_MS = 100;
    private static final long TICK_MIN_MS = 10;

    /** Well below the 5 s by which log time can advance in one step. */
    private static final long TICK_MAX_MS = 1000;

    /** Validates the tick interval, and shortens the log's segments to fit its budget. */
    public SequencerConfig {
        Ranges.check(
                tickMs >= TICK_MIN_MS && tickMs <= TICK_MAX_MS, "tickMs", tickMs, TICK_MIN_MS + " to " + TICK_MAX_MS);
        node = node.with(node.storage().fittedTo(node.maintenance().logBudget()));
    }

    /**
     * Returns the defaults for one node, without a login or a log budget.
     *
     * @param memberId this node's index in {@code members}, from 0
     * @param members the addresses of all 1, 3 or 5 nodes, ordered by member ID
     * @throws IllegalArgumentException if the member count or ID is invalid
     */
    public static SequencerConfig of(
            final int memberId,
            final List<MemberAddress> members,
            final StorageConfig storage,
            final ClusterTimings timings,
            final SealKey.Source keys) {
        final ThreadingConfig threading = ThreadingConfig.of(IdlePolicy.WAKE);
        return new SequencerConfig(
                new NodeConfig(ROLE, memberId, members, storage, timings, threading, MaintenanceConfig.DEFAULT),
                TICK_DEFAULT_MS,
                LoginConfig.ANONYMOUS,
                new LeaseSettings(LeaseLimits.DEFAULT, keys),
                () -> "");
    }

    /** Returns the defaults for a node on its own host, which syncs each command to disk. */
    public static SequencerConfig deployed(
            final int memberId,
            final List<MemberAddress> members,
            final Path directory,
            final Path aeronDirectory,
            final SealKey.Source keys) {
        return of(memberId, members, StorageConfig.of(directory, aeronDirectory, 1), ClusterTimings.deployed(), keys);
    }

    /**
     * Returns the defaults for all nodes of a cluster in one process. Its log survives a crash, but not power loss.
     *
     * @param directory the parent of the nodes' data directories
     * @param aeronDirectory the path prefix of the media driver directories; each node appends {@code -node} and its ID
     */
    public static List<SequencerConfig> embedded(
            final List<MemberAddress> members,
            final Path directory,
            final Path aeronDirectory,
            final SealKey.Source keys) {
        return IntStream.range(0, members.size())
                .mapToObj(member -> {
                    final Path driver = aeronDirectory.resolveSibling(aeronDirectory.getFileName() + "-node" + member);
                    final StorageConfig storage = StorageConfig.of(directory.resolve("node" + member), driver, 0);
                    return of(member, members, storage, ClusterTimings.embedded(), keys);
                })
                .toList();
    }

    /** Returns a copy with changed settings of the cluster node. */
    public SequencerConfig withNode(final UnaryOperator<NodeConfig> change) {
        return new SequencerConfig(change.apply(node), tickMs, login, leases, bootstrapPolicy);
    }

    /** Returns a copy with another tick interval, which must be that of the cluster's bootstrap. */
    public SequencerConfig withTickMs(final long other) {
        return new SequencerConfig(node, other, login, leases, bootstrapPolicy);
    }

    /** Returns a copy with other login settings. */
    public SequencerConfig with(final LoginConfig other) {
        return new SequencerConfig(node, tickMs, other, leases, bootstrapPolicy);
    }

    /** Returns a copy with other lease settings. */
    public SequencerConfig with(final LeaseSettings other) {
        return new SequencerConfig(node, tickMs, login, other, bootstrapPolicy);
    }

    /** Returns a copy with another bootstrap policy. */
    public SequencerConfig with(final BootstrapPolicy other) {
        return new SequencerConfig(node, tickMs, login, leases, other);
    }

    /** Returns a copy with another {@linkplain LeaseSettings#grantDelayMs() grant delay}. */
    public SequencerConfig withGrantDelayMs(final long delayMs) {
        return with(new LeaseSettings(leases.limits(), leases.keyFile(), delayMs, leases.featureLevelMax()));
    }

    /** Returns a copy that lets the cluster rise to this feature level at most. */
    public SequencerConfig withFeatureLevelMax(final int level) {
        return with(new LeaseSettings(leases.limits(), leases.keyFile(), leases.grantDelayMs(), level));
    }

    /** {@return the absolute path of the node's data directory} */
    public Path directory() {
        return node.storage().directory();
    }

    /** {@return the absolute path of the node's media driver directory} */
    public Path aeronDirectory() {
        return node.storage().aeronDirectory();
    }

    /** Returns the settings that must be identical on every node. */
    BootstrapConfig bootstrapConfig() {
        return new BootstrapConfig(node.members().size(), tickMs, leases.limits());
    }
}
