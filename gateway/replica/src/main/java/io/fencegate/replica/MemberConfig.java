package io.fencegate.replica;

import io.fencegate.cluster.config.ClusterRole;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.storage.admission.Endpoints;
import io.fencegate.storage.durability.Durability;
import io.fencegate.transport.link.Sealing;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The configuration of a {@link GatewayMember}. Immutable; creating it opens nothing.
 *
 * @param node its cluster settings; a member's ingress port takes requests, and the next port sends responses
 * @param gateway its limits, keys, credentials and journal settings; the directories, endpoints, durability and the
 *     number of response slots are replaced by the member's
 * @param floor the token floor if this member creates the cluster's journal, else ignored
 * @param eventLoop prepares the thread that runs the event loop
 */
public record MemberConfig(NodeConfig node, GatewayConfig gateway, Floor floor, EventLoopSetup eventLoop) {
    /** The number of consecutive ports of a member: requests, responses, consensus, log, catch-up and archive. */
    public static final int PORTS = 6;

    /** A response waits for a replication round, so a session needs more in flight than at a single gateway. */
    static final int RESPONSE_SLOTS = 1024;

    /** The names of a member's threads, counters and messages. */
    public static final ClusterRole ROLE = new ClusterRole("gateway", "gw");

    /** A snapshot per 64 MiB of log, and at most 1 GiB of log kept for a member that is down. */
    public static final MaintenanceConfig MAINTENANCE = MaintenanceConfig.DEFAULT
            .withSnapshotLength(64L << 20)
            .withLogBudget(1L << 30)
            .withLagLengthMax(HostedReplica.LOG_TERM_LENGTH);

    /** Fits the gateway's settings to the node. An only member always leads, so it takes IPC sessions too. */
    public MemberConfig {
        final MemberAddress self = node.self();
        final JournalConfig journal = gateway.journal();
        gateway = new GatewayConfig(
                node.storage().aeronDirectory().toString(),
                new Endpoints(
                        node.members().size() == 1,
                        self.endpoint(self.ingressPort()),
                        self.endpoint(self.ingressPort() + 1)),
                new JournalConfig(
                                journalOf(node.storage().directory()),
                                journal.segmentLength(),
                                journal.freeFloorBytes(),
                                journal.fenceLogReserveLength())
                        .withRetained(journal.retainedBytes(), journal.retainedNs()),
                Durability.DISK,
                gateway.fences(),
                gateway.sessions().withResponseSlots(RESPONSE_SLOTS),
                gateway.threading(),
                gateway.keys(),
                gateway.credentials(),
                gateway.scope());
    }

    /**
     * Creates the default configuration: a synced log, no key, no login and no floor.
     *
     * @param memberId this member's index in {@code members}
     * @param members the addresses of all members, from {@link #address}
     * @param directory the member's data directory
     * @param aeronDirectory its media driver's directory, emptied at start-up
     * @return the configuration
     */
    public static MemberConfig of(
            final int memberId, final List<MemberAddress> members, final Path directory, final Path aeronDirectory) {
        final NodeConfig node = new NodeConfig(
                ROLE,
                memberId,
                members,
                StorageConfig.of(directory, aeronDirectory, 1),
                ClusterTimings.deployed(),
                ThreadingConfig.of(IdlePolicy.WAKE),
                MAINTENANCE);
        return new MemberConfig(
                node,
                GatewayConfig.of(aeronDirectory.toString(), JournalConfig.of(directory)),
                Floor.NOT_GIVEN,
                EventLoopSetup.NONE);
    }

    /**
     * Returns the address of a member that uses {@link #PORTS} consecutive ports from {@code port}. All members and
     * clients must be able to resolve the host.
     */
    public static MemberAddress address(final String host, final int port) {
        return new MemberAddress(host, port, port + 2, port + 3, port + 4, port + 5);
    }

    /** Returns the gateway channel for clients: the channels of all members, joined by commas. */
    public static String clientChannel(final List<MemberAddress> members) {
        return members.stream()
                .map(member -> "aeron:udp?endpoint=" + member.endpoint(member.ingressPort()) + "|control="
                        + member.endpoint(member.ingressPort() + 1))
                .collect(Collectors.joining(","));
    }

    /** Returns the journal directory within a member's data directory. */
    public static Path journalOf(final Path directory) {
        return directory.resolve("journal");
    }

    /** Returns a copy with other limits, keys, credentials and journal settings. */
    public MemberConfig withGateway(final GatewayConfig other) {
        return new MemberConfig(node, other, floor, eventLoop);
    }

    /** Returns a copy with another token floor for a new journal. */
    public MemberConfig withFloor(final Floor other) {
        return new MemberConfig(node, gateway, other, eventLoop);
    }

    /** Returns a copy that prepares its event loop's thread in another way. */
    public MemberConfig withEventLoop(final EventLoopSetup other) {
        return new MemberConfig(node, gateway, floor, other);
    }

    /** Returns a copy that seals its traffic with the other members. */
    public MemberConfig withSealing(final Sealing sealing) {
        return withNode(base -> base.with(node.topology().with(sealing)));
    }

    /** Returns a copy with changed settings of the cluster node. */
    public MemberConfig withNode(final UnaryOperator<NodeConfig> change) {
        return new MemberConfig(change.apply(node), gateway, floor, eventLoop);
    }
}
