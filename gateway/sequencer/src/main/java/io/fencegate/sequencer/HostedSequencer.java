package io.fencegate.sequencer;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.security.AuthenticatorSupplier;
import io.fencegate.cluster.HostedService;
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
record HostedSequencer(SequencerConfig config, ClusteredService service, SequencerCounters counters)
        implements HostedService {
    static HostedSequencer leaseTable(final SequencerConfig config, final StopListener listener) {
        final SequencerCounters counters = new SequencerCounters();
        final CounterMirror mirror =
                new CounterMirror(config.memberId(), config.load().sessionsMax(), counters);
        final SequencerService service =
                new SequencerService(config.bootstrapConfig(), config.leases().keyFile(), counters, mirror);
        service.notices(notice -> listener.onProgress(config.memberId(), "member " + config.memberId() + " " + notice));
        service.waiters(new WaiterWakeUps(config.aeronDirectory().toString()));
        return new HostedSequencer(config, service, counters);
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
        return FeatureLevel.SUPPORTED;
    }

    @Override
    public void onFeatureLevelOfAll(final int level) {
        counters.onFeatureLevelOfAll(level);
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
}
