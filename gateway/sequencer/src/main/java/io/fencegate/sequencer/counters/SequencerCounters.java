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
 * Other processes read these values from the media driver's counters; see {@link SequencerCountersDescriptor}.
 *
 * <p>The service thread writes them, except where a method names another thread. Any thread may read them.
 */
public final class SequencerCounters implements LoginCounters {
    private static final int VERDICT_CODE_MAX = 63;

    private final AtomicLongArray refusals = new AtomicLongArray(VERDICT_CODE_MAX + 1);
    private final AtomicLong egressFailures = new AtomicLong();
    private final AtomicLong watchesDropped = new AtomicLong();
    private final LeaseTimes times = new LeaseTimes();
    private final ServiceProgress progress = new ServiceProgress();
    private final AtomicInteger featureLevel = new AtomicInteger(1);
    private final AtomicInteger featureLevelOfAll = new AtomicInteger(1);
    private final AtomicInteger featureLevelOfHeard = new AtomicInteger(1);
    private final AtomicLong grantDelayWantedMs = new AtomicLong();
    private final AtomicLong grantsWithheldMs = new AtomicLong();
    private final AtomicBoolean isRestoring = new AtomicBoolean();
    private final RuleReporter rules = new RuleReporter();
    private final AtomicReference<OperatorState> operatorState = new AtomicReference<>();
    private final AtomicLong leaseEvents = new AtomicLong();
    private final AtomicLong bootstrapped = new AtomicLong();
    private final AtomicLong bootstrapsIgnored = new AtomicLong();
    private final AtomicLong keysRevision = new AtomicLong();
    private final AtomicLongArray keys = new AtomicLongArray(2);
    private final AtomicReference<LeaseLimits> limits = new AtomicReference<>();
    private final AtomicLong leases = new AtomicLong();
    private final AtomicLong waiters = new AtomicLong();
    private final AtomicLong clients = new AtomicLong();
    private final AtomicLong watches = new AtomicLong();
    private final AtomicLong waitersPerResource = new AtomicLong();
    private final AtomicLong watchesPerSession = new AtomicLong();
    private final AtomicLong accessRules = new AtomicLong();
    private final AtomicLong journals = new AtomicLong();
    private final AtomicLong sessions = new AtomicLong();
    private final AtomicLong sessionsOpened = new AtomicLong();
    private final AtomicLong sessionsRefused = new AtomicLong();
    private final AtomicLong loginsRefused = new AtomicLong();

    /** Returns the number of commands refused, and waits ended without a grant, with this verdict. */
    public long refusals(final LeaseVerdict verdict) {
        return refusals.get(verdict.code());
    }

    /** Returns the number of responses that could not be sent. A client recovers one by repeating its command. */
    public long egressFailures() {
        return egressFailures.get();
    }

    /** Returns how often a watcher fell behind and had to watch again. */
    public long watchesDropped() {
        return watchesDropped.get();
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

    /** Returns the number of lease events in the log: grants, renewals, releases, expiries and revocations. */
    public long leaseEvents() {
        return leaseEvents.get();
    }

    /** Returns whether the cluster is bootstrapped at this node's log position. Commands are refused until then. */
    public boolean isFounded() {
        return bootstrapped.get() != 0;
    }

    /** Returns the number of bootstrap entries that were ignored because an earlier one was in the log. */
    public long foundingsIgnored() {
        return bootstrapsIgnored.get();
    }

    /** Returns the number of changes to the live keys; 0 if there has never been a key. */
    public long keysRevision() {
        return keysRevision.get();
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

    /** Returns the number of live leases. */
    public long leases() {
        return leases.get();
    }

    /** Returns the number of waiters in all queues. */
    public long waiters() {
        return waiters.get();
    }

    /** Returns the number of clients that the lease table tracks. */
    public long clients() {
        return clients.get();
    }

    /** Returns the number of active watches. */
    public long watches() {
        return watches.get();
    }

    /** Returns the length of the longest queue. */
    public long waitersPerResource() {
        return waitersPerResource.get();
    }

    /** Returns the number of watches in the session that has the most. */
    public long watchesPerSession() {
        return watchesPerSession.get();
    }

    /** Returns the number of access rules. */
    public long accessRules() {
        return accessRules.get();
    }

    /** Returns the number of journals in the registry. */
    public long journals() {
        return journals.get();
    }

    /** Records the number of journals in the registry. */
    public void onJournals(final int count) {
        journals.lazySet(count);
    }

    /** Returns the number of open sessions at the applied log position. */
    @Override
    public long sessions() {
        return sessions.get();
    }

    /** Returns the number of sessions opened since this node started, including those that have closed. */
    @Override
    public long sessionsOpened() {
        return sessionsOpened.get();
    }

    /** Returns the number of clients that this node refused because of the session limit. */
    public long sessionsRefused() {
        return sessionsRefused.get();
    }

    /** Returns the number of clients that this node refused because they did not log in or had the wrong secret. */
    public long loginsRefused() {
        return loginsRefused.get();
    }

    /** Sets the number of open sessions after a snapshot was loaded. */
    public void onSessionsRestored(final int open) {
        sessions.set(open);
    }

    public void onSessionOpened() {
        sessions.incrementAndGet(); // First, so a reader that sees the other count also sees this one.
        sessionsOpened.incrementAndGet();
    }

    public void onSessionClosed() {
        sessions.decrementAndGet();
    }

    /** Counts a client refused because of the session limit. Called by the consensus thread. */
    @Override
    public void onSessionRefused() {
        sessionsRefused.incrementAndGet();
    }

    /** Counts a failed login. Called by the consensus thread. */
    @Override
    public void onLoginRefused() {
        loginsRefused.incrementAndGet();
    }

    /** Counts a refused command, or a wait that ended without a grant. */
    public void onRefused(final LeaseVerdict verdict) {
        refusals.lazySet(verdict.code(), refusals.get(verdict.code()) + 1);
    }

    /** Counts an egress failure if the session did not accept a response. */
    public void onSent(final boolean isSent) {
        if (!isSent) {
            egressFailures.lazySet(egressFailures.get() + 1);
        }
    }

    /** Counts a watch whose session did not accept an event. */
    public void onWatchDropped() {
        watchesDropped.lazySet(watchesDropped.get() + 1);
    }

    /** Records that the cluster is bootstrapped. */
    public void onFounded() {
        bootstrapped.lazySet(1);
    }

    /** Counts a redundant bootstrap entry. */
    public void onFoundingIgnored() {
        bootstrapsIgnored.lazySet(bootstrapsIgnored.get() + 1);
    }

    /** Records the live keys: at most two fingerprints, newest first. */
    public void onKeys(final long revision, final List<Long> fingerprints) {
        for (int i = 0; i < keys.length(); i++) {
            keys.lazySet(i, i < fingerprints.size() ? fingerprints.get(i) : 0);
        }
        keysRevision.lazySet(revision);
    }

    /** Records the limits in effect. */
    public void onLimits(final LeaseLimits current) {
        limits.lazySet(current);
    }

    /** Records the log position after the entry that is being applied. */
    public void onApplied(final long position) {
        progress.onApplied(position);
    }

    /** Records the lease table's occupancy and its total number of lease events. */
    public void onTable(
            final int leasesNow,
            final int waitersNow,
            final int clientsNow,
            final int watchesNow,
            final long leaseEventsNow) {
        leases.lazySet(leasesNow);
        waiters.lazySet(waitersNow);
        clients.lazySet(clientsNow);
        watches.lazySet(watchesNow);
        leaseEvents.lazySet(leaseEventsNow);
    }

    /** Records the use of the limits that {@link #onTable} leaves out. */
    public void onUsage(final int longestQueue, final int mostWatches, final int rules) {
        waitersPerResource.lazySet(longestQueue);
        watchesPerSession.lazySet(mostWatches);
        accessRules.lazySet(rules);
    }

    /** Returns the cluster's feature level at this node's log position, at least 1. */
    public int featureLevel() {
        return featureLevel.get();
    }

    /** Records the feature level in effect. */
    public void onFeatureLevel(final int level) {
        featureLevel.set(level);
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

    /** Returns for how many more milliseconds of log time grants are withheld, or 0. */
    public long grantsWithheldMs() {
        return grantsWithheldMs.get();
    }

    /** Records for how much longer grants are withheld. */
    public void onGrantsWithheld(final long remainingMs) {
        grantsWithheldMs.lazySet(remainingMs);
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
