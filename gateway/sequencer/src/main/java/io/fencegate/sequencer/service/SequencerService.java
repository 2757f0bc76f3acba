package io.fencegate.sequencer.service;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.Holders;
import io.fencegate.core.lease.LeaseMachineState;
import io.fencegate.core.lease.LeaseTable;
import io.fencegate.core.lease.command.Label;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.core.lease.order.LogClock;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Progress;
import io.fencegate.sequencer.bootstrap.BootstrapConfig;
import io.fencegate.sequencer.bootstrap.BootstrapTimer;
import io.fencegate.sequencer.bootstrap.BootstrapTracker;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.bootstrap.SealKeyState;
import io.fencegate.sequencer.bootstrap.SealKeyTracker;
import io.fencegate.sequencer.counters.CounterMirror;
import io.fencegate.sequencer.counters.SequencerCounter;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.sequencer.egress.ClientRoutes;
import io.fencegate.sequencer.egress.EgressPublisher;
import io.fencegate.sequencer.egress.EgressSessions;
import io.fencegate.sequencer.egress.EventPublisher;
import io.fencegate.sequencer.ingress.IngressAdapter;
import io.fencegate.sequencer.snapshot.RecordSink;
import io.fencegate.sequencer.snapshot.SnapshotAdapter;
import io.fencegate.sequencer.snapshot.SnapshotBytes;
import io.fencegate.sequencer.snapshot.SnapshotChannel;
import io.fencegate.sequencer.snapshot.SnapshotHandler;
import io.fencegate.sequencer.snapshot.SnapshotPublisher;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;

/**
 * The replicated state machine: applies the cluster's log to the lease table. All state comes from the log, so every
 * node reaches the same state. What differs between nodes, such as the role or whether a response could be sent, never
 * affects it.
 *
 * <p>Runs on the service thread.
 */
public final class SequencerService implements ClusteredService, SnapshotHandler {
    /** The budget of one tick for expiries and their watch notifications. The rest is left to the next tick. */
    static final int WORK_PER_TICK = 1000;

    private final SequencerCounters counters;
    private final BootstrapTracker bootstrap;
    private final SealKeyTracker keys;
    private final FeatureLevel features;
    private final AccessProcessor access;
    private final TickTimer timer;
    private final ClientRoutes routes;
    private final EgressSessions sessions = new EgressSessions();
    private final EgressPublisher egress;
    private final ResponseRouter responses;
    private final WatchRouter watches;
    private final CounterMirror mirror;
    private final LogClock clock = new LogClock();
    private final TokenSequence tokens = new TokenSequence();
    private final LeaseTable table;
    private final RegistryProcessor journals;
    private final RollbackDetector rollbacks;
    private final CommandProcessor processor;
    private final SessionPrincipals principals = new SessionPrincipals();
    private final SessionLabels labels = new SessionLabels();
    private final IngressAdapter ingress;
    private final Retirement retirement = new Retirement();
    private Supplier<Optional<byte[]>> origin = Optional::empty;

    /** Added to each Raft term, which starts again at 0 after a resize. */
    private long termBase;

    private boolean isLoadingOrigin;
    private Cluster cluster;
    private boolean isLeader;
    private Consumer<String> notices = notice -> {};
    private Consumer<RollbackEvidence> proofs = found -> {};
    private WaiterListener waiters = WaiterListener.NONE;
    private SealKeyState restoredKeys = SealKeyState.NONE;
    private boolean restoredBootstrapped;
    private long restoredDigest;
    private int restoredFeatureLevel = FeatureLevel.INITIAL;

    /**
     * Creates a sequencer with empty state.
     *
     * @param bootstrapConfig the bootstrap configuration, identical on every node
     * @param keyFile the source of this node's seal keys
     * @param mirror publishes the counters to other processes
     */
    public SequencerService(
            final BootstrapConfig bootstrapConfig,
            final SealKey.Source keyFile,
            final SequencerCounters counters,
            final CounterMirror mirror) {
        this.counters = counters;
        this.mirror = mirror;
        bootstrap = new BootstrapTracker(bootstrapConfig, counters);
        keys = new SealKeyTracker(keyFile, counters);
        features = new FeatureLevel(counters);
        timer = new TickTimer(bootstrapConfig.tickMs());
        final LiveLimits limits = new LiveLimits(bootstrapConfig.limits());
        routes = new ClientRoutes(limits);
        egress = new EgressPublisher(keys.sealer());
        final IdentityRouter identities = new IdentityRouter(labels, this::holders);
        responses = new ResponseRouter(routes, sessions, egress, identities, counters);
        watches = new WatchRouter(sessions, new EventPublisher(), identities, counters);
        table = new LeaseTable(limits, tokens, responses, watches, this::isConnected);
        table.reportTimesTo(counters.times());
        access = new AccessProcessor(table.access(), responses, watches, this::reportRules);
        journals = new RegistryProcessor(features, tokens, responses, keys.sealer(), clock);
        rollbacks = new RollbackDetector(
                tokens, journals.registry(), keys.sealer(), this::isRebuilding, found -> proofs.accept(found));
        processor = new CommandProcessor(
                table,
                new CommandProcessor.Administration(access, journals, rollbacks),
                responses,
                bootstrap,
                keys,
                labels,
                identities);
        ingress = new IngressAdapter(processor, features::wireVersion);
    }

    @Override
    public void onStart(final Cluster startedCluster, final Image snapshotImage) {
        cluster = startedCluster;
        sessions.onStart(startedCluster);
        mirror.start(startedCluster);
        if (snapshotImage != null) {
            SnapshotChannel.load(snapshotImage, cluster.idleStrategy(), restorer());
            counters.onApplied(cluster.logPosition());
            counters.onSessionsRestored(cluster.clientSessions().size());
        } else {
            origin.get().ifPresent(this::continueFrom);
        }
    }

    @Override
    public void onNewLeadershipTermEvent(
            final long leadershipTermId,
            final long logPosition,
            final long timestamp,
            final long termBaseLogPosition,
            final int leaderMemberId,
            final int logSessionId,
            final TimeUnit timeUnit,
            final int appVersion) {
        if (timeUnit != TimeUnit.MILLISECONDS) {
            throw new IllegalStateException("the cluster's time unit must be milliseconds: timeUnit=" + timeUnit);
        }
        retirement.onNewTerm(cluster);
        if (isRetired()) {
            return;
        }
        final long nextToken = tokens.peek();
        tokens.onTerm(termBase + leadershipTermId);
        rollbacks.onNewTerm(nextToken);
        table.onClock(timestamp, clock.advance(tokens.leadershipTermId(), timestamp));
        watches.onNewTerm();
        sessions.onNewTerm();
        journals.onNewTerm(table.revision() > 0);
        keys.onNewTerm(cluster, timestamp);
        features.onNewTerm();
        // Commands are refused until the bootstrap, so none of a new log precedes its feature level.
        if (!bootstrap.isBootstrapped() && !features.proposeForNewLog(cluster, timestamp)) {
            bootstrap.propose(cluster, timestamp);
        }
        timer.onNewTerm(cluster, timestamp);
        features.propose(cluster, timestamp);
        counters.onApplied(cluster.logPosition());
    }

    @Override
    public void onSessionMessage(
            final ClientSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        if (isRetired()) {
            return;
        }
        final long logTimeMs = advance(timestamp);
        if (session == null) {
            // FeatureLevel logs this message only to stop older releases.
            return;
        }
        processor.setContext(sessions.of(session), principals.of(session), logTimeMs, cluster.logPosition());
        counters.times().onCommand(timestamp);
        ingress.onMessage(buffer, offset, length);
        sessions.flush();
        keepTicking(timestamp);
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {
        if (isRetired()) {
            return;
        }
        final long logTimeMs = advance(timestamp);
        final BootstrapTimer proposal = BootstrapTimer.of(correlationId);
        if (proposal == BootstrapTimer.CONFIG) {
            withholdGrants(bootstrap.onFired(cluster, correlationId), timestamp);
            features.onBootstrapped(cluster);
        } else if (proposal == BootstrapTimer.KEY) {
            keys.onFired(cluster, correlationId);
        } else if (Retirement.isTimer(correlationId)) {
            retirement.onFired(correlationId);
            cluster.forEachClientSession(this::forget);
            publishFinalState();
        } else if (FeatureLevel.isTimer(correlationId)) {
            final int levelBefore = features.level();
            features.onFired(cluster, correlationId);
            if (features.level() > levelBefore) {
                journals.onLevelRaised(levelBefore, table.revision() > 0);
                access.onLevelRaised(levelBefore, features.level());
                applyLevel();
            }
            bootstrap.propose(cluster, timestamp);
        } else if (timer.onFired(correlationId)) {
            if (table.sweep(logTimeMs, WORK_PER_TICK) >= WORK_PER_TICK) {
                timer.scheduleSoon(cluster, timestamp);
            }
            watches.onTick(table);
            sessions.flush();
            keepTicking(timestamp);
        }
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {
        if (!isRetired()) {
            advance(timestamp);
            principals.onOpen(session, table.access());
        }
        counters.onSessionOpened();
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason) {
        if (!isRetired()) {
            advance(timestamp);
            forget(session);
        }
        counters.onSessionClosed();
        waiters.onSessionClosed(session);
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
        takeSnapshot(SnapshotChannel.sink(snapshotPublication, cluster.idleStrategy()));
    }

    @Override
    public void onBegin(final long logPosition, final long timerId, final boolean timerIsRunning) {
        if (!isLoadingOrigin && logPosition != cluster.logPosition()) {
            throw new IllegalStateException("snapshot was taken at an unexpected log position: logPosition="
                    + logPosition + " expected=" + cluster.logPosition());
        }
        timer.restore(timerId, timerIsRunning);
    }

    @Override
    public void onBootstrap(final boolean wasBootstrapped, final long digest) {
        restoredBootstrapped = wasBootstrapped;
        restoredDigest = digest;
    }

    @Override
    public void onKeys(final SealKeyState snapshotKeys) {
        // The position is one of the old log, and this one never needs a key that was retired there.
        restoredKeys = isLoadingOrigin
                ? new SealKeyState(snapshotKeys.revision(), snapshotKeys.fingerprints(), 0, snapshotKeys.last())
                : snapshotKeys;
    }

    @Override
    public void onComplete() {
        // Only after the CRC check, so that a corrupt digest is reported as damage and not as a configuration mismatch.
        bootstrap.restore(restoredBootstrapped, isLoadingOrigin ? bootstrap.resized(restoredDigest) : restoredDigest);
        keys.restore(restoredKeys);
        features.raise(restoredFeatureLevel);
        journals.applyLevel();
        applyLevel();
        if (retirement.isRetired()) {
            publishFinalState();
        }
    }

    @Override
    public void onFeatureLevel(final int level) {
        restoredFeatureLevel = level;
    }

    @Override
    public void onRoute(final long clientId, final long sessionId) {
        routes.restore(clientId, sessionId);
    }

    @Override
    public void onClientLabel(final long clientId, final Label label) {
        holders().restore(clientId, label);
    }

    @Override
    public void onSessionLabel(final long sessionId, final long clientId, final Label label) {
        labels.put(sessionId, clientId, label);
    }

    @Override
    public void onRegistry(final long revision, final boolean hasGaps) {
        journals.registry().restore(revision, hasGaps);
    }

    @Override
    public void onJournal(final JournalEntry entry) {
        journals.registry().restore(entry);
    }

    @Override
    public void onProgress(final Partition partition, final Progress progress) {
        journals.registry().restoreProgress(partition, progress);
    }

    @Override
    public void onForgotten() {
        journals.registry().restoreForgotten();
    }

    @Override
    public void onEpoch(final long storedTermBase, final long retiredFor) {
        termBase = storedTermBase;
        retirement.restore(retiredFor);
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {
        // The role only selects which node logs notices and records times.
        isLeader = newRole == Cluster.Role.LEADER;
        counters.times().onRole(isLeader);
        notices.accept("changed its role: role=" + newRole);
    }

    @Override
    public int doBackgroundWork(final long nowNs) {
        counters.set(SequencerCounter.LEASES, table.leases());
        counters.set(SequencerCounter.WAITERS, table.waiters() + table.firstWaiters());
        counters.set(SequencerCounter.CLIENTS, table.clientsCounted());
        counters.set(SequencerCounter.WATCHES, table.watches());
        counters.set(SequencerCounter.LEASE_EVENTS, table.revision());
        counters.set(SequencerCounter.WAITERS_PER_RESOURCE, table.waitersPerResource());
        counters.set(SequencerCounter.WATCHES_PER_SESSION, table.watchesPerSession());
        counters.set(SequencerCounter.ACCESS_RULES, table.access().rules().size());
        counters.set(SequencerCounter.JOURNALS, journals.registry().entries().size());
        counters.onLimits(table.limits().current());
        counters.onOperatorState(table.access(), table.limits());
        reportRules();
        counters.set(SequencerCounter.GRANTS_WITHHELD, table.withheldMs(clock.logTimeMs()));
        return mirror.poll();
    }

    @Override
    public void onTerminate(final Cluster terminatedCluster) {
        waiters.onTerminate();
    }

    /**
     * Takes the snapshot that the log requests. Below {@link FeatureLevel#HOLDER_LABELS} a snapshot cannot store
     * labels, so every node drops them here, and stays equal to one that restarts from this snapshot.
     */
    public void takeSnapshot(final RecordSink sink) {
        if (features.level() < FeatureLevel.HOLDER_LABELS) {
            holders().clearLabels();
            labels.clear();
        }
        writeState(sink);
    }

    /** Writes the whole state as snapshot records, without changing it. */
    public void writeState(final RecordSink sink) {
        writeState(sink, cluster.logPosition(), termBase, retirement.plan());
    }

    private void writeState(final RecordSink sink, final long logPosition, final long base, final long retiredFor) {
        final SnapshotPublisher snapshot = new SnapshotPublisher(sink);
        snapshot.begin(logPosition, timer.timerId(), timer.isRunning());
        snapshot.bootstrap(bootstrap.isBootstrapped(), bootstrap.storedDigest());
        snapshot.keys(keys.live());
        state().visit(snapshot);
        routes.forEach(snapshot::onRoute);
        if (features.level() > FeatureLevel.INITIAL) {
            snapshot.featureLevel(features.level());
        }
        if (features.level() >= FeatureLevel.HOLDER_LABELS) {
            holders().forEachLabel((label, clientId) -> snapshot.onClientLabel(clientId, label));
            labels.writeTo(snapshot);
        }
        if (journals.isEnabled()) {
            snapshot.registry(journals.registry());
        }
        snapshot.epoch(base, retiredFor);
        snapshot.end();
    }

    /** Returns an adapter that restores the state from snapshot records. Use it before any log entry is applied. */
    public SnapshotAdapter restorer() {
        return new SnapshotAdapter(this, state().restorer());
    }

    /** Returns a value that is equal on nodes that have applied the same log, and almost certainly differs otherwise. */
    public long fingerprint() {
        final long prime = 0x9E37_79B9_7F4A_7C15L;
        return (clock.logTimeMs() * prime + table.revision()) * prime + timer.timerId() + retirement.plan();
    }

    /** Returns the means to end this log for a resize. */
    public Retirement retirement() {
        return retirement;
    }

    /**
     * Sets where a log that continues a retired one finds its first state. Call it before the service starts.
     *
     * @param state returns that of a {@link Retirement.Outcome}, or nothing; called only if there is no snapshot
     */
    public void origin(final Supplier<Optional<byte[]>> state) {
        origin = state;
    }

    private void continueFrom(final byte[] state) {
        isLoadingOrigin = true;
        SnapshotBytes.load(state, cluster.idleStrategy(), restorer());
        journals.registry().onServersStopped();
    }

    /** The next log's first term is above every term that has issued a token. */
    private void publishFinalState() {
        final long nextBase = tokens.leadershipTermId() + 1;
        retirement.publish(
                cluster.logPosition(),
                SnapshotBytes.write(cluster.idleStrategy(), sink -> writeState(sink, 0, nextBase, 0)));
    }

    /** Returns whether the current entry is ignored, and then records it as applied. */
    private boolean isRetired() {
        if (retirement.isRetired()) {
            counters.onApplied(cluster.logPosition());
        }
        return retirement.isRetired();
    }

    private void forget(final ClientSession session) {
        routes.onSessionClosed(session.id());
        sessions.onSessionClosed(session.id());
        principals.onClose(session);
        access.onSessionClosed(session.id());
        labels.remove(session.id());
        table.endSession(session.id());
    }

    /** Advances log time, as every log entry must, and returns it. */
    private long advance(final long timestamp) {
        counters.onApplied(cluster.logPosition());
        tokens.onClock(timestamp);
        table.onClock(timestamp, clock.advance(tokens.leadershipTermId(), timestamp));
        return clock.logTimeMs();
    }

    private void applyLevel() {
        if (features.level() >= FeatureLevel.SHARED_SESSIONS) {
            table.enableSharedSessions();
            responses.routeOnlyWaiters(holders());
        }
        if (features.level() >= FeatureLevel.CLOCK_TOKENS) {
            tokens.enableClockRange();
        }
        if (features.level() >= FeatureLevel.GATEWAY_RULES) {
            table.access().governGateways();
        }
        if (features.level() >= FeatureLevel.SETTLED_RELEASES) {
            egress.sendMarksOf(table);
        }
    }

    /** During a restore some rules may still be missing, so gateways admit nobody yet. */
    private void reportRules() {
        if (bootstrap.isBootstrapped() && !bootstrap.isRestoring()) {
            counters.rules().onRules(table.access().forGateways());
        }
    }

    private boolean isRebuilding() {
        return !bootstrap.isBootstrapped()
                || bootstrap.isRestoring()
                || table.withheldMs(clock.logTimeMs()) > 0
                || mayBeBelowLostSequencer();
    }

    /** A log that began with a grant delay has the tokens of a new one, until a gateway or the operator raises them. */
    private boolean mayBeBelowLostSequencer() {
        return table.withheldMs(0) > 0
                && tokens.termOffset() == 0
                && journals.registry().entries().isEmpty();
    }

    private boolean isConnected(final long clientId) {
        return features.level() < FeatureLevel.CONNECTED_WAITERS_FIRST
                || routes.sessionOf(clientId) != ClientRoutes.NO_SESSION;
    }

    /** The ticks keep log time running until the delay ends, also without a client. */
    private void withholdGrants(final long delayMs, final long timestamp) {
        if (delayMs > 0) {
            table.withholdUntil(clock.logTimeMs() + delayMs);
            timer.start(cluster, timestamp);
            if (isLeader) {
                notices.accept(
                        "withholds grants until the leases of an earlier sequencer have ended: delayMs=" + delayMs);
            }
        }
    }

    private void keepTicking(final long timestamp) {
        features.propose(cluster, timestamp);
        if (features.level() >= FeatureLevel.HOST_CHANGES) {
            retirement.propose(cluster, timestamp);
        }
        if (table.leases() > 0
                || table.waiters() > 0
                || table.watches() > 0
                || table.withheldMs(clock.logTimeMs()) > 0) {
            timer.start(cluster, timestamp);
        }
    }

    private Holders holders() {
        return table.holders();
    }

    private LeaseMachineState state() {
        return new LeaseMachineState(clock, tokens, table);
    }

    /** Sets the listener for proofs of a rollback, which a replay finds again. Call it before the service starts. */
    public void proofs(final Consumer<RollbackEvidence> listener) {
        proofs = listener;
    }

    /** Sets the listener for grants from a queue. Call it before the service starts. */
    public void waiters(final WaiterListener listener) {
        waiters = listener;
        responses.waiters(listener);
    }

    /**
     * Sets the listener for role changes and revokes. Call it before the service starts.
     *
     * @param listener called on the service's thread; must not block
     */
    public void notices(final Consumer<String> listener) {
        notices = listener;
        // Otherwise followers, and a node that replays its log, would repeat the notice.
        responses.notices(listener, notice -> {
            if (isLeader) {
                listener.accept(notice);
            }
        });
    }
}
