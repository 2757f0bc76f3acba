package io.fencegate.sequencer;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.security.AuthenticatorSupplier;
import io.fencegate.cluster.ClusterNode;
import io.fencegate.cluster.HostedService;
import io.fencegate.cluster.NodeSupervisor;
import io.fencegate.cluster.aeron.ClusterInternals;
import io.fencegate.cluster.aeron.ConsensusSessions;
import io.fencegate.cluster.aeron.SessionBindings;
import io.fencegate.cluster.aeron.election.StaleLeaderFilter;
import io.fencegate.cluster.login.LoginAuthenticator;
import io.fencegate.cluster.login.SessionLimit;
import io.fencegate.cluster.login.WithdrawnLogins;
import io.fencegate.cluster.maintenance.ServiceProgress;
import io.fencegate.cluster.quorum.Confirmations;
import io.fencegate.cluster.quorum.ConfirmedService;
import io.fencegate.cluster.quorum.QuorumState;
import io.fencegate.core.access.AuditLog;
import io.fencegate.core.login.Credentials;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.sequencer.bootstrap.BootstrapPolicy;
import io.fencegate.sequencer.bootstrap.BootstrapTracker;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.bootstrap.LeaseSettings;
import io.fencegate.sequencer.counters.CounterMirror;
import io.fencegate.sequencer.counters.RuleReporter;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.sequencer.service.Retirement;
import io.fencegate.sequencer.service.SequencerService;
import io.fencegate.sequencer.service.StopListener;
import io.fencegate.transport.idle.ParkSignal;
import io.fencegate.transport.idle.WakeSignal;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Presents the lease service, its login settings and its counters to a cluster node. */
final class HostedSequencer implements HostedService, NodeSupervisor.Run, ConfirmedService.Host {
    private final ParkSignal serviceSignal = new ParkSignal();
    private final QuorumState quorum = new QuorumState();
    private final SequencerConfig config;
    private final ClusteredService service;
    private final SequencerCounters counters;
    private final UpgradeGuard upgrade;
    private Consumer<String> notices = notice -> {};
    private volatile ClusterNode node;
    private volatile ProofMark proofs;

    /** Hosts any service. Only the lease table has confirmations. */
    HostedSequencer(final SequencerConfig config, final ClusteredService service, final SequencerCounters counters) {
        this.config = config;
        this.service = service;
        this.counters = counters;
        upgrade = new UpgradeGuard(config.login().credentials(), counters);
    }

    static HostedSequencer leaseTable(final SequencerConfig config, final StopListener listener) {
        final SequencerCounters counters = new SequencerCounters();
        counters.onGrantDelayWanted(config.leases().grantDelayMs());
        counters.onFeatureLevelOfHeard(config.leases().featureLevelMax());
        final CounterMirror mirror =
                new CounterMirror(config.node().memberId(), config.login().sessionsMax(), counters);
        final SequencerService service =
                new SequencerService(config.bootstrapConfig(), config.leases().keyFile(), counters, mirror);
        final Consumer<String> notices = notice -> listener.onProgress(
                config.node().memberId(), "member " + config.node().memberId() + " " + notice);
        service.notices(notices);
        service.waiters(new WaiterWakeUps(config.aeronDirectory().toString()));
        final HostedSequencer hosted = new HostedSequencer(config, service, counters);
        hosted.notices = notices;
        service.proofs(found -> hosted.proofs.onEvidence(counters.positionApplied(), found, listener));
        return hosted;
    }

    @Override
    public String bootstrapObstacle() {
        return config.bootstrapPolicy().get();
    }

    SequencerCounters counters() {
        return counters;
    }

    @Override
    public ClusterNode node() {
        return node;
    }

    @Override
    public ClusteredService service() {
        return confirms() && service instanceof SequencerService leases
                ? new ConfirmedService(leases, leases::fingerprint, quorum, this)
                : service;
    }

    @Override
    public void onDriverLaunched(final ClusterNode launched) {
        node = launched;
        if (service instanceof SequencerService leases) {
            leases.origin(launched::origin);
        }
    }

    Retirement retirement() {
        return ((SequencerService) service).retirement();
    }

    @Override
    public AuthenticatorSupplier authenticators() {
        return () -> new LoginAuthenticator(
                LoginPlace.SEQUENCER, config.login(), counters, new AuditLog(notices), ClusterInternals::addressOf);
    }

    @Override
    public void configure(final ConsensusModule.Context context) {
        proofs = new ProofMark(context.clusterDir().toPath(), node.log().end());
        context.maxConcurrentSessions(config.login().sessionsMax() + SessionLimit.CONNECTING_MAX)
                .isIpcIngressAllowed(config.node().members().size() == 1);
        if (confirms()) {
            final List<String> endpoints = node.consensusEndpoints();
            final StaleLeaderFilter staleLeaders = new StaleLeaderFilter(context, endpoints.size());
            context.clusterTimeConsumerSupplier(consensus -> new Confirmations(
                    consensus, endpoints, staleLeaders, () -> false, quorum, node.newHandOver(), serviceSignal::wake));
            staleLeaders.install();
        }
        if (isLoginRequired()) {
            ConsensusSessions.install(context, this::guard);
        }
    }

    private LongConsumer guard(final ConsensusSessions sessions) {
        final Credentials credentials = config.login().credentials();
        final RuleReporter rules = counters.rules();
        return new SessionBindings(sessions, node::wakeDriver)
                .andThen(nowMs -> rules.startAt(sessions.committedPosition(), progress(), credentials))
                .andThen(new WithdrawnLogins(sessions, progress().principals(), credentials));
    }

    @Override
    public WakeSignal serviceSignal() {
        return serviceSignal;
    }

    @Override
    public boolean stepsDownAtLaterVote() {
        return confirms();
    }

    @Override
    public boolean isPermanent(final long logPosition) {
        return !confirms() || logPosition <= quorum.confirmedPosition();
    }

    @Override
    public boolean isStopped() {
        return node.isStopped();
    }

    @Override
    public void wakeConsensus() {
        node.wakeConsensus();
    }

    @Override
    public boolean mayShareThread() {
        return true;
    }

    @Override
    public boolean canApplyAtOnce(final long commitPosition) {
        return !quorum.isUnconfirmed(commitPosition);
    }

    @Override
    public ServiceProgress progress() {
        return counters.progress();
    }

    @Override
    public int featureLevel() {
        return config.leases().featureLevelMax();
    }

    @Override
    public int featureLevelMin() {
        return FeatureLevel.HELD_MIN;
    }

    @Override
    public void onFeatureLevelOfAll(final int level) {
        counters.onFeatureLevelOfAll(upgrade.limit(level));
    }

    @Override
    public void onFeatureLevelOfHeard(final int level) {
        counters.onFeatureLevelOfHeard(level);
    }

    @Override
    public int bootstrapValue() {
        final long restoreDelayMs = config.bootstrapPolicy().restoreDelayMs();
        return Math.toIntExact(
                restoreDelayMs == BootstrapPolicy.NO_RESTORE
                        ? config.leases().grantDelayMs()
                        : restoreDelayMs | BootstrapTracker.RESTORING);
    }

    @Override
    public void onBootstrapValueOfAll(final int value) {
        final int restoring = value & BootstrapTracker.RESTORING;
        final long delayMs = Math.min(value - restoring, LeaseSettings.GRANT_DELAY_MAX_MS);
        config.bootstrapPolicy().onRestoreDelayOfAll(restoring == 0 ? BootstrapPolicy.NO_RESTORE : delayMs);
        counters.onGrantDelayWanted(delayMs | restoring);
    }

    @Override
    public boolean isBootstrapped() {
        return counters.isFounded();
    }

    @Override
    public boolean isLoginRequired() {
        return !config.login().isAnonymous();
    }

    @Override
    public void onMaintenanceTick() {
        config.login().credentials().look();
        if (counters.featureLevel() >= FeatureLevel.SEALED) {
            config.node().topology().sealing().seal();
        }
    }

    @Override
    public void close() {
        node.close();
    }

    /** A cluster of one cannot lose a commit. */
    private boolean confirms() {
        return config.node().members().size() > 1 && service instanceof SequencerService;
    }
}
