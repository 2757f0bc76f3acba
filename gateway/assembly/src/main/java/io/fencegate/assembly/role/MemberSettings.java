package io.fencegate.assembly.role;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.ThreadsMode;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.threads.PinnedThreads;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.journal.Floor;
import io.fencegate.replica.MemberConfig;
import io.fencegate.storage.GatewayConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/** The thread, timeout and log settings of a replicated gateway's members. */
final class MemberSettings {
    private final ThreadingConfig threading;
    private final MaintenanceConfig maintenance;
    private final ClusterTimings timings;

    /** Throws a {@link ConfigurationException} if the settings do not suit this host or the number of members here. */
    public MemberSettings(final Configuration configuration, final int membersHere) {
        requireSuitableMode(configuration);
        final IdlePolicy idle = configuration.get(Settings.GATEWAY_IDLE);
        if (idle == IdlePolicy.SPIN && membersHere > 1) {
            throw new ConfigurationException("members in one process share their cores and cannot spin:"
                    + " gateway.idle=spin; run one process for each member");
        }
        final PinnedThreads threads =
                PinnedThreads.ofRaftNode(configuration, Settings.GATEWAY_CORES, Settings.GATEWAY_IDLE);
        threading = new ThreadingConfig(idle, thread -> threads.named(thread.label()), UnaryOperator.identity());
        timings = ClusterTimings.deployed(configuration.get(Settings.CLUSTER_LEADER_TIMEOUT));
        maintenance = MemberConfig.MAINTENANCE
                .withSnapshotLength(configuration.get(Settings.GATEWAY_SNAPSHOT_LENGTH))
                .withLogBudget(configuration.get(Settings.GATEWAY_LOG_BUDGET));
    }

    /**
     * Returns the configuration of one member.
     *
     * @param directory the data directory, which contains the member's
     * @param gateway from {@link Gateways#config}, with the directory of the member's own media driver
     * @param floor the token floor if this member creates the journal
     */
    MemberConfig config(
            final int id,
            final List<MemberAddress> addresses,
            final Path directory,
            final GatewayConfig gateway,
            final Floor floor) {
        final Path own = GatewayDirectory.member(directory, id);
        return apply(MemberConfig.of(id, addresses, own, Path.of(gateway.aeronDirectory()))
                .withGateway(gateway)
                .withFloor(floor));
    }

    MemberConfig apply(final MemberConfig config) {
        return config.withNode(node -> node.with(node.storage().fittedTo(maintenance.logBudget()))
                .with(threading)
                .with(maintenance)
                .with(timings));
    }

    private static void requireSuitableMode(final Configuration configuration) {
        final ThreadsMode mode = configuration.get(Settings.THREADS_MODE);
        final String described = "threads.mode=" + configuration.text(Settings.THREADS_MODE) + " ("
                + configuration.origin(Settings.THREADS_MODE) + ")";
        if (mode == ThreadsMode.DEDICATED) {
            throw new ConfigurationException(described + " applies only to a single gateway; use --profile pinned,"
                    + " or use --profile laptop and place a member's threads with gateway.cores and gateway.idle");
        }
        final boolean isPlacedByHand =
                !configuration.get(Settings.GATEWAY_CORES).isEmpty()
                        || configuration.get(Settings.GATEWAY_IDLE) == IdlePolicy.SPIN;
        if (mode == ThreadsMode.PINNED && isPlacedByHand) {
            throw new ConfigurationException(described + " gives only a member's event loop a core, but gateway.cores="
                    + configuration.text(Settings.GATEWAY_CORES) + " gateway.idle="
                    + configuration.text(Settings.GATEWAY_IDLE)
                    + "; choose that core with threads.cores, or use --profile laptop to place each thread");
        }
    }
}
