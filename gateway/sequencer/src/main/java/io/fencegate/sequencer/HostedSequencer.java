package io.fencegate.sequencer;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.security.AuthenticatorSupplier;
import io.fencegate.cluster.ClusterNode;
import io.fencegate.cluster.HostedService;
import io.fencegate.cluster.NodeSupervisor;
import io.fencegate.cluster.login.LoginAuthenticator;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.cluster.login.SessionLimit;
import io.fencegate.cluster.maintenance.ServiceProgress;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.counters.CounterMirror;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.sequencer.login.Admission;
import io.fencegate.sequencer.service.SequencerService;
import io.fencegate.sequencer.service.StopListener;

/** Presents the lease service, its login settings and its counters to a cluster node. */
final class HostedSequencer implements HostedService, NodeSupervisor.Run {
    private final SequencerConfig config;
    private final ClusteredService service;
    private final SequencerCounters counters;
    private final int featureLevel;
    private volatile ClusterNode node;
    private volatile int featureLevelReported = FeatureLevel.INITIAL;

    /** Hosts another service than the lease table. */
    HostedSequencer(final SequencerConfig config, final ClusteredService service, final SequencerCounters counters) {
        this(config, service, counters, FeatureLevel.INITIAL);
    }

    private HostedSequencer(
            final SequencerConfig config,
            final ClusteredService service,
            final SequencerCounters counters,
            final int featureLevel) {
        this.featureLevel = featureLevel;
        this.config = config;
        this.service = service;
        this.counters = counters;
    }

    static HostedSequencer leaseTable(final SequencerConfig config, final StopListener listener) {
        return leaseTable(config, FeatureLevel.SUPPORTED, listener);
    }

    /** With a lower {@code featureLevel}, the node behaves towards the others as one of an earlier release. */
    static HostedSequencer leaseTable(
            final SequencerConfig config, final int featureLevel, final StopListener listener) {
        final SequencerCounters counters = new SequencerCounters();
        final CounterMirror mirror =
                new CounterMirror(config.memberId(), config.load().sessionsMax(), counters);
        final SequencerService service =
                new SequencerService(config.bootstrapConfig(), config.leases().keyFile(), counters, mirror);
        service.notices(notice -> listener.onProgress(config.memberId(), "member " + config.memberId() + " " + notice));
        service.waiters(new WaiterWakeUps(config.aeronDirectory().toString()));
        return new HostedSequencer(config, service, counters, featureLevel);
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
        return service;
    }

    @Override
    public void onDriverLaunched(final ClusterNode launched) {
        node = launched;
    }

    @Override
    public AuthenticatorSupplier authenticators() {
        final Admission admission = config.load().admission();
        final LoginConfig login =
                new LoginConfig(admission.sessionsMax(), admission.credentials(), admission.operator());
        return () -> new LoginAuthenticator(LoginPlace.SEQUENCER, login, counters);
    }

    @Override
    public void configure(final ConsensusModule.Context context) {
        context.maxConcurrentSessions(config.load().sessionsMax() + SessionLimit.CONNECTING_MAX)
                .isIpcIngressAllowed(config.members().size() == 1);
    }

    @Override
    public boolean mayShareThread() {
        return true;
    }

    @Override
    public ServiceProgress progress() {
        return counters.progress();
    }

    @Override
    public int featureLevel() {
        return featureLevel;
    }

    @Override
    public void onFeatureLevelOfAll(final int level) {
        counters.onFeatureLevelOfAll(level);
    }

    @Override
    public void onFeatureLevelReported(final int level) {
        featureLevelReported = level;
    }

    @Override
    public boolean canAllReseed() {
        return areAllUpgraded();
    }

    @Override
    public boolean isBootstrapped() {
        return counters.isFounded();
    }

    @Override
    public boolean isLoginRequired() {
        return !config.load().admission().isAnonymous();
    }

    @Override
    public void onMaintenanceTick() {
        config.load().admission().credentials().look();
    }

    @Override
    public void close() {
        node.close();
    }

    /**
     * The level in the log covers a node that has been silent since this one started. The statuses cover a node that
     * has no log yet, and a cluster that lost a node before it could raise the level.
     */
    private boolean areAllUpgraded() {
        return Math.max(counters.featureLevel(), featureLevelReported) >= FeatureLevel.CONFIRMATIONS;
    }
}
