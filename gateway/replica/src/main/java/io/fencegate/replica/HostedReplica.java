package io.fencegate.replica;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.security.AuthenticatorSupplier;
import io.fencegate.cluster.ClusterNode;
import io.fencegate.cluster.HostedService;
import io.fencegate.cluster.NodeListener;
import io.fencegate.cluster.NodeSupervisor;
import io.fencegate.cluster.aeron.ConsensusSessions;
import io.fencegate.cluster.aeron.election.StaleLeaderFilter;
import io.fencegate.cluster.membership.StatusExchange;
import io.fencegate.cluster.quorum.Confirmations;
import io.fencegate.cluster.quorum.QuorumState;
import io.fencegate.cluster.quorum.RoundSender;
import io.fencegate.replica.service.DiskWatch;
import io.fencegate.replica.service.LimitsFile;
import io.fencegate.replica.service.LogAuthenticator;
import io.fencegate.replica.service.MemberContext;
import io.fencegate.replica.service.ReplicaService;
import io.fencegate.replica.transfer.JournalSeeding;
import io.fencegate.replica.transfer.Peers;
import io.fencegate.transport.idle.WakeSignal;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import io.fencegate.transport.link.Sealing;
import io.fencegate.transport.wakeup.Doorbell;
import io.fencegate.transport.wakeup.DoorbellAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableReference;
import org.agrona.concurrent.IdleStrategy;

/** One run of a member, from its launch until it is closed: the cluster node, and the service that it hosts. */
final class HostedReplica implements HostedService, NodeSupervisor.Run {
    /** Half a term can await its commit, which limits the rate on a slow disk. A log that exists keeps its length. */
    static final int LOG_TERM_LENGTH = 4 << 20;

    /** The level that a member reports if it can seal its traffic, and may. Release 0.5.0 reports 1. */
    private static final int SEALED_LEVEL = 2;

    private final Doorbell doorbell = new Doorbell();
    private final MemberConfig config;
    private final MemberContext memberContext;
    private final ReplicaService service;
    private volatile ClusterNode node;

    private HostedReplica(final MemberConfig config, final NodeListener listener, final String journalDefect) {
        this.config = config;
        final int memberId = config.node().memberId();
        final QuorumState quorum = new QuorumState();
        memberContext = new MemberContext(
                config.gateway(),
                quorum,
                aeron -> new RoundSender(
                        aeron,
                        node.consensusEndpoints(),
                        memberId,
                        config.node().consensusStreamId(),
                        quorum),
                new LogAuthenticator(),
                new DiskWatch(config.gateway().journal()),
                new LimitsFile(
                        config.gateway(), memberId, config.node().members().size()),
                doorbell::wake,
                () -> node.wakeDriver(),
                () -> node.flush(),
                (agent, cause) -> listener.onStopped(
                        memberId,
                        NodeListener.Reason.SERVICE_FAILED,
                        "a gateway agent failed: member=" + memberId + " agent=" + agent + " cause=" + cause,
                        cause));
        service = new ReplicaService(
                memberContext,
                () -> peersOf(config, node.clusterId()),
                () -> node.origin(),
                new JournalSeeding.Start(
                        config.floor(), config.gateway().scope().partition(), journalDefect),
                notice -> listener.onProgress(memberId, "member " + memberId + " " + notice));
    }

    /** With a {@code journalDefect}, the journal is not opened, but replaced by a peer's. */
    static HostedReplica launch(final MemberConfig config, final NodeListener listener, final String journalDefect) {
        final HostedReplica replica = new HostedReplica(config, listener, journalDefect);
        try {
            ClusterNode.launch(config.node(), replica, listener);
            return replica;
        } catch (final Throwable cause) {
            CloseHelper.quietCloseAll(replica.service, replica.doorbell);
            throw cause;
        }
    }

    @Override
    public ClusterNode node() {
        return node;
    }

    ReplicaService replicaService() {
        return service;
    }

    @Override
    public ClusteredService service() {
        return service;
    }

    @Override
    public AuthenticatorSupplier authenticators() {
        return memberContext::authenticator;
    }

    @Override
    public void onDriverLaunched(final ClusterNode launched) {
        node = launched;
        // If the doorbell cannot listen, requests wait for the service thread's timeout.
        doorbell.listen(DoorbellAddress.ofGateway(config.gateway().aeronDirectory()));
    }

    @Override
    public WakeSignal serviceSignal() {
        return doorbell;
    }

    @Override
    public boolean runsDriver() {
        return false;
    }

    @Override
    public boolean awaitsRound() {
        return service.awaitsRound();
    }

    @Override
    public boolean stepsDownAtLaterVote() {
        return true;
    }

    @Override
    public boolean isPermanent(final long logPosition) {
        return logPosition <= memberContext.quorum().confirmedPosition();
    }

    @Override
    public void configure(final ConsensusModule.Context context) {
        final List<String> endpoints = node.consensusEndpoints();
        final StaleLeaderFilter staleLeaders = new StaleLeaderFilter(context, endpoints.size());
        // Aeron requires a UDP ingress, but only the member's own IPC session is admitted.
        context.ingressChannel("aeron:udp?term-length=64k|endpoint=localhost:0")
                .isIpcIngressAllowed(true)
                .egressChannel("aeron:ipc?term-length=64k")
                .clusterTimeConsumerSupplier(consensus -> new Confirmations(
                                consensus,
                                endpoints,
                                staleLeaders,
                                memberContext.disk()::isLow,
                                memberContext.quorum(),
                                node.newHandOver(),
                                doorbell::wake)
                        .withSpareLength(memberContext.disk()::spareLength)
                        .withLimits(memberContext.limits().agreement()));
        staleLeaders.install();
        ConsensusSessions.ignoreUdpIngress(context);
        if (config.node().storage().segmentLength() >= LOG_TERM_LENGTH) {
            final ChannelUri log = ChannelUri.parse(context.logChannel());
            log.put(CommonContext.TERM_LENGTH_PARAM_NAME, Integer.toString(LOG_TERM_LENGTH));
            context.logChannel(log.toString());
        }
    }

    @Override
    public void configure(final ClusteredServiceContainer.Context context) {
        if (config.eventLoop() == EventLoopSetup.NONE) {
            return;
        }
        final IdleStrategy idle = switchingOnOpen(context.idleStrategy());
        context.idleStrategySupplier(() -> idle);
    }

    @Override
    public boolean isBootstrapped() {
        return service.isOpen() && (service.isServing() || !node.isLeader());
    }

    @Override
    public boolean isLoginRequired() {
        return !config.gateway().credentials().book().isEmpty();
    }

    @Override
    public int featureLevel() {
        return switch (config.node().topology().sealing().state()) {
            case OFF, HELD -> StatusExchange.FEATURE_LEVEL_INITIAL;
            case PENDING, ASSUMED, SEALED -> SEALED_LEVEL;
        };
    }

    @Override
    public void onFeatureLevelOfAll(final int level) {
        final Sealing sealing = config.node().topology().sealing();
        if (level >= SEALED_LEVEL || sealing.state() == Sealing.State.SEALED) {
            sealing.seal();
        }
    }

    @Override
    public void onMaintenanceTick() {
        service.refreshPeersFile();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(service::cancelSeeding, node, service, doorbell);
    }

    static Peers peersOf(final MemberConfig config, final long clusterId) {
        final List<InetSocketAddress> addresses = config.node().current().stream()
                .map(member -> InetSocketAddress.createUnresolved(member.bindHost(), member.archivePort()))
                .toList();
        return new Peers(
                clusterId,
                config.node().memberId(),
                addresses,
                config.node().topology().sealing());
    }

    /** The service thread waits as the node's other threads do until the journal is open, and then as its setup decides. */
    private IdleStrategy switchingOnOpen(final IdleStrategy initial) {
        final MutableReference<IdleStrategy> chosen = new MutableReference<>();
        return new WorkCountIdleStrategy(workCount -> {
            if (chosen.get() == null && service.isOpen()) {
                // Disarms the doorbell, so that nobody wakes a thread that polls.
                initial.reset();
                chosen.set(config.eventLoop().onOpen(initial));
            }
            Objects.requireNonNullElse(chosen.get(), initial).idle(workCount);
        });
    }
}
