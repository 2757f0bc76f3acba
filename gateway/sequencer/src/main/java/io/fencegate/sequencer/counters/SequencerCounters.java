package io.fencegate.sequencer.counters;

import io.fencegate.cluster.login.LoginCounters;
import io.fencegate.cluster.maintenance.ServiceProgress;
import io.fencegate.core.access.AccessTable;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.core.lease.command.LiveLimits;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A node's event counts since it started, and the occupancy of its lease table. Replayed log entries are counted again.
 * Other processes read these values from the media driver's counters; see {@link SequencerCounter}.
 *
 * <p>The service thread writes them, except where a method names another thread. Any thread may read them.
 */
public final class SequencerCounters implements LoginCounters {
    private static final int VERDICT_CODE_MAX = 63;

    private final AtomicLongArray values = new AtomicLongArray(SequencerCounter.values().length);
    private final AtomicLongArray refusals = new AtomicLongArray(VERDICT_CODE_MAX + 1);
    private final LeaseTimes times = new LeaseTimes();
    private final ServiceProgress progress = new ServiceProgress();
    private final AtomicInteger featureLevelOfAll = new AtomicInteger(1);
    private final AtomicInteger featureLevelOfHeard = new AtomicInteger(1);
    private final AtomicLong grantDelayWantedMs = new AtomicLong();
    private final AtomicBoolean isRestoring = new AtomicBoolean();
    private final RuleReporter rules = new RuleReporter();
    private final AtomicReference<OperatorState> operatorState = new AtomicReference<>();
    private final AtomicLongArray keys = new AtomicLongArray(2);
    private final AtomicReference<LeaseLimits> limits = new AtomicReference<>();
    private final AtomicLong sessionsOpened = new AtomicLong();

    /** Starts at the first feature level. */
    public SequencerCounters() {
        onFeatureLevel(1);
    }

    /** Returns a counter's value. */
    public long get(final SequencerCounter counter) {
        return counter == SequencerCounter.POSITION_APPLIED ? positionApplied() : values.get(counter.ordinal());
    }

    /** Sets a counter's value. */
    public void set(final SequencerCounter counter, final long value) {
        values.setRelease(counter.ordinal(), value);
    }

    /** Counts an event. Any thread may call it. */
    public void increment(final SequencerCounter counter) {
        values.incrementAndGet(counter.ordinal());
    }

    /** Returns the number of commands refused, and waits ended without a grant, with this verdict. */
    public long refusals(final LeaseVerdict verdict) {
        return refusals.get(verdict.code());
    }

    /** Returns the log position, in bytes, up to which this node has applied entries. */
    public long positionApplied() {
        return progress.positionApplied();
    }

    /** {@return the duty cycles and applied position, which the node's readiness check reads} */
    public ServiceProgress progress() {
        return progress;
    }

    /** Returns the histograms, which only the service thread may use. */
    public LeaseTimes times() {
        return times;
    }

    /** Returns whether the cluster is bootstrapped at this node's log position. Commands are refused until then. */
    public boolean isFounded() {
        return get(SequencerCounter.BOOTSTRAPPED) != 0;
    }

    /**
     * Returns the fingerprint of a live key, or 0 if there is no such key.
     *
     * @param index 0 for the newest key, 1 for the older one
     */
    public long keyFingerprint(final int index) {
        return keys.get(index);
    }

    /** Returns the current value of a lease table limit, or 0 before the service's first duty cycle. */
    public long limit(final LeaseLimit limit) {
        final LeaseLimits current = limits.get();
        return current == null ? 0 : current.valueOf(limit);
    }

    /** Returns the number of open sessions at the applied log position. */
    @Override
    public long sessions() {
        return get(SequencerCounter.SESSIONS);
    }

    /** Returns the number of sessions opened since this node started, including those that have closed. */
    @Override
    public long sessionsOpened() {
        return sessionsOpened.get();
    }

    /** Sets the number of open sessions after a snapshot was loaded. */
    public void onSessionsRestored(final int open) {
        set(SequencerCounter.SESSIONS, open);
    }

    public void onSessionOpened() {
        increment(SequencerCounter.SESSIONS); // First, so a reader that sees the other count also sees this one.
        sessionsOpened.incrementAndGet();
    }

    public void onSessionClosed() {
        values.decrementAndGet(SequencerCounter.SESSIONS.ordinal());
    }

    /** Counts a client refused because of the session limit. Called by the consensus thread. */
    @Override
    public void onSessionRefused() {
        increment(SequencerCounter.SESSIONS_REFUSED);
    }

    /** Counts a failed login. Called by the consensus thread. */
    @Override
    public void onLoginRefused() {
        increment(SequencerCounter.LOGINS_REFUSED);
    }

    /** Counts a refused command, or a wait that ended without a grant. */
    public void onRefused(final LeaseVerdict verdict) {
        refusals.lazySet(verdict.code(), refusals.get(verdict.code()) + 1);
    }

    /** Counts an egress failure if the session did not accept a response. */
    public void onSent(final boolean isSent) {
        if (!isSent) {
            increment(SequencerCounter.EGRESS_FAILURES);
        }
    }

    /** Records that the cluster is bootstrapped. */
    public void onFounded() {
        set(SequencerCounter.BOOTSTRAPPED, 1);
    }

    /** Records the live keys: at most two fingerprints, newest first. */
    public void onKeys(final long revision, final List<Long> fingerprints) {
        for (int i = 0; i < keys.length(); i++) {
            keys.lazySet(i, i < fingerprints.size() ? fingerprints.get(i) : 0);
        }
        set(SequencerCounter.KEYS_REVISION, revision);
    }

    /** Records the limits in effect. */
    public void onLimits(final LeaseLimits current) {
        limits.lazySet(current);
    }

    /** Records the log position after the entry that is being applied. */
    public void onApplied(final long position) {
        progress.onApplied(position);
    }

    /** Returns the cluster's feature level at this node's log position, at least 1. */
    public int featureLevel() {
        return (int) get(SequencerCounter.FEATURE_LEVEL);
    }

    /** Records the feature level in effect. */
    public void onFeatureLevel(final int level) {
        set(SequencerCounter.FEATURE_LEVEL, level);
    }

    /** Returns the highest feature level that every member supports, or 1 while a member is silent. */
    public int featureLevelOfAll() {
        return featureLevelOfAll.get();
    }

    /** Records the highest feature level that every member supports. Called by the maintenance thread. */
    public void onFeatureLevelOfAll(final int level) {
        featureLevelOfAll.set(level);
    }

    /** Returns the feature level at which this node would start a new log. */
    public int featureLevelOfHeard() {
        return featureLevelOfHeard.get();
    }

    /** Records the lowest feature level that any member has reported. Called at start-up, and by the maintenance thread. */
    public void onFeatureLevelOfHeard(final int level) {
        featureLevelOfHeard.set(level);
    }

    /** Returns the grant delay that this node proposes if it bootstraps the cluster, in milliseconds. */
    public long grantDelayWantedMs() {
        return grantDelayWantedMs.get();
    }

    /** Records the longest grant delay that any member was given. Called at start-up, and by the maintenance thread. */
    public void onGrantDelayWanted(final long delayMs) {
        grantDelayWantedMs.set(delayMs);
    }

    /** Returns whether the cluster grants nothing, because its restore is unfinished. */
    public boolean isRestoring() {
        return isRestoring.get();
    }

    /** Records whether a restore is unfinished. */
    public void onRestoring(final boolean value) {
        isRestoring.set(value);
    }

    /** Returns the access rules and limits, or null before the service has started. */
    public OperatorState operatorState() {
        return operatorState.get();
    }

    /** Returns what passes the access rules to the gateways of this process. */
    public RuleReporter rules() {
        return rules;
    }

    @Override
    public boolean logsSecretIds() {
        return rules.areEnforced();
    }

    /** Records the access rules and limits. It allocates only if they have changed. */
    public void onOperatorState(final AccessTable access, final LiveLimits live) {
        final OperatorState last = operatorState.get();
        if (last == null || last.accessRevision() != access.revision() || last.limitsRevision() != live.revision()) {
            operatorState.set(new OperatorState(
                    access.revision(),
                    List.copyOf(access.rules()),
                    access.governsGateways(),
                    live.revision(),
                    live.current()));
        }
    }
}
