package io.fencegate.client.session.lease;

import io.fencegate.client.session.Jitter;
import io.fencegate.client.session.RequestIds;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The renewal phase of a lease: decides when to renew it, and which events to report.
 * <pre>
 *   confirmed         renewal due       danger            unconfirmed
 *   |----- ttl/3 -----|----- ttl/3 -----|----- ttl/3 -----|----->  local clock
 *   first send of the confirmed renewal
 * </pre>
 *
 * <p>The TTL restarts when the sequencer receives a renewal, so the lease lasts at least one TTL from the first send,
 * as long as both clocks run at the same rate. The local clock only causes warnings; the sequencer decides whether the
 * lease is lost. A lost lease is never acquired again.
 *
 * <p>Times are those of the monotonic clock, in which a pause counts in full. Renewals after the first do not allocate.
 * Not thread-safe.
 */
public final class KeeperSession {
    /** The shortest time between two renewals, in nanoseconds, however short the TTL is. */
    public static final long RENEW_INTERVAL_MIN_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final int JITTER_PARTS = 10;

    private final Jitter jitter;
    private final long ttlNs;
    private List<LeaseCommand> observed = List.of();
    private Grant grant;
    private long remainingMs;
    private long firstSentNs;
    private LeaseCommand renew;

    /** The last renewal that has finished, which becomes the next one; or null. */
    private LeaseCommand finished;

    private long confirmations;
    private long confirmedUntilNs;
    private long renewAtNs;
    private boolean isRenewalOvertaken;
    private boolean isRenewalUnreported;
    private boolean isDangerReported;
    private boolean isUnconfirmedReported;
    private LeaseLoss loss;
    private boolean isLossReported;

    /**
     * Starts to keep a lease. The first renewal is due at once.
     *
     * @param remainingMs the time that was left when the lease was granted or last renewed
     * @param firstSentNs when that command was first sent
     */
    public KeeperSession(
            final Grant grant, final long remainingMs, final long firstSentNs, final long nowNs, final Jitter jitter) {
        this.grant = grant;
        this.remainingMs = remainingMs;
        this.firstSentNs = firstSentNs;
        this.jitter = jitter;
        this.ttlNs = TimeUnit.MILLISECONDS.toNanos(grant.ttlMs());
        // The sequencer cannot have responded before the command was sent.
        this.confirmedUntilNs = firstSentNs + Math.min(ttlNs, leftNs());
        this.renewAtNs = nowNs;
    }

    /** Returns the renewal to start now, or null if none is due or one is in flight. */
    public LeaseCommand next(final long nowNs, final RequestIds requestIds) {
        if (!isRenewalDue(nowNs)) {
            return null;
        }
        isRenewalOvertaken = isShortening();
        renew = finished == null
                ? LeaseCommand.renew(requestIds.next(), grant, grant.ttlMs())
                : finished.nextRenewal(requestIds.next(), grant);
        return renew;
    }

    /** Applies the responses so far, and returns whether {@link #next} would return a renewal. */
    public boolean isRenewalDue(final long nowNs) {
        takeResponses(nowNs);
        return loss == null && renew == null && nowNs - renewAtNs >= 0;
    }

    /** Makes the first renewal due after a third of the TTL, like the later ones. */
    public void deferFirstRenewal() {
        renewAtNs = regularRenewalNs();
    }

    private long regularRenewalNs() {
        return confirmedUntilNs - ttlNs + ttlNs / 3 - jitter.draw(ttlNs / 3 / JITTER_PARTS);
    }

    /** Returns the time until the clock alone brings a renewal or an event, at most a TTL. */
    public long quietNs(final long nowNs) {
        long quietNs = ttlNs;
        if (renew == null && renewAtNs - nowNs > 0) {
            quietNs = Math.min(quietNs, renewAtNs - nowNs);
        }
        if (!isUnconfirmedReported) {
            quietNs = Math.min(quietNs, confirmedUntilNs - nowNs - (isDangerReported ? 0 : ttlNs / 3));
        }
        return quietNs;
    }

    /**
     * Takes account of another command of this client, for any lease. One that may end or shorten this lease limits the
     * confirmed time at once, because the sequencer may apply it long before its response arrives.
     */
    public void observe(final LeaseCommand command, final long nowNs) {
        if (command == renew || !concernsLease(command)) {
            return;
        }
        if (observed.isEmpty()) {
            observed = new ArrayList<>();
        }
        observed.add(command);
        if (shortens(command)) {
            final long sentNs = command.pace().isSent() ? command.pace().firstSentNs() : nowNs;
            final long untilNs = sentNs + TimeUnit.MILLISECONDS.toNanos(Math.max(0, command.ttlMs()));
            confirmedUntilNs += Math.min(0, untilNs - confirmedUntilNs);
            isRenewalOvertaken = true;
            isRenewalUnreported = false;
        }
    }

    private boolean concernsLease(final LeaseCommand command) {
        final boolean isSameHolder = command.clientId() == grant.clientId();
        final boolean isSameGrant = switch (command.kind()) {
            case ACQUIRE -> isSameHolder;
            case RENEW, RELEASE -> isSameHolder && command.token() == grant.token();
            case REVOKE -> command.token() == grant.token();
            default -> false;
        };
        return isSameGrant && command.resource().equals(grant.resource());
    }

    /** The TTL of a release or a revoke is 0. */
    private boolean shortens(final LeaseCommand command) {
        return command.ttlMs() < grant.ttlMs();
    }

    private boolean isShortening() {
        for (int i = 0; i < observed.size(); i++) {
            if (shortens(observed.get(i))) {
                return true;
            }
        }
        return false;
    }

    private void takeObservedResponses(final long nowNs) {
        for (int i = observed.size() - 1; i >= 0 && loss == null; i--) {
            if (!observed.get(i).isInFlight()) {
                onObservedEnded(observed.remove(i), nowNs);
            }
        }
    }

    private void onObservedEnded(final LeaseCommand command, final long nowNs) {
        final LeaseVerdict verdict = command.answer().verdict();
        if (verdict == LeaseVerdict.RELEASED || verdict == LeaseVerdict.REVOKED) {
            final LeaseEnd end = verdict == LeaseVerdict.RELEASED ? LeaseEnd.RELEASED : LeaseEnd.REVOKED;
            loss = new LeaseLoss(grant.resource(), grant.token(), end, 0, 0);
        } else if (verdict == LeaseVerdict.LEASE_LOST && command.kind() != CommandKind.ACQUIRE) {
            onLost(command.answer());
        } else if (shortens(command)) {
            renewAtNs = nowNs;
        }
    }

    /** {@return the timeout of a renewal's first attempt, in nanoseconds, with jitter} */
    public long attemptNs() {
        final long attemptNs = Math.max(RENEW_INTERVAL_MIN_NS, ttlNs / 6);
        return attemptNs - jitter.draw(attemptNs / 4);
    }

    /** Returns the next event, or {@code NONE}. */
    public KeeperNews news(final long nowNs) {
        takeResponses(nowNs);
        if (loss != null) {
            final boolean isFirst = !isLossReported;
            isLossReported = true;
            return isFirst ? KeeperNews.LOST : KeeperNews.NONE;
        }
        if (isRenewalUnreported) {
            isRenewalUnreported = false;
            return KeeperNews.RENEWED;
        }
        final long leftNs = confirmedUntilNs - nowNs;
        if (leftNs <= 0 && !isUnconfirmedReported) {
            isUnconfirmedReported = true;
            isDangerReported = true;
            return KeeperNews.UNCONFIRMED;
        }
        if (leftNs > 0 && leftNs <= ttlNs / 3 && !isDangerReported) {
            isDangerReported = true;
            return KeeperNews.DANGER;
        }
        return KeeperNews.NONE;
    }

    private void takeResponses(final long nowNs) {
        takeObservedResponses(nowNs);
        if (loss != null || renew == null || !renew.isDone()) {
            return;
        }
        final LeaseCommand completed = renew;
        finished = completed;
        renew = null;
        final LeaseVerdict verdict = completed.answer().verdict();
        if (verdict == LeaseVerdict.RENEWED && isRenewalOvertaken) {
            // It confirms nothing: the other command may have been applied after it.
            renewAtNs = isShortening() ? nowNs + attemptNs() : nowNs;
        } else if (verdict == LeaseVerdict.RENEWED) {
            onRenewed(completed, nowNs);
        } else if (verdict == LeaseVerdict.LEASE_LOST || verdict == LeaseVerdict.NOT_ALLOWED && !isConfirmed(nowNs)) {
            // A client that may not renew learns nothing about the lease, which ends with its TTL.
            onLost(completed.answer());
        } else {
            // Other refusals, such as a full client table, say nothing about the lease. Retry after a pause.
            renewAtNs = nowNs + attemptNs();
        }
    }

    private void onRenewed(final LeaseCommand completed, final long nowNs) {
        final LeaseResponse response = completed.answer();
        firstSentNs = completed.pace().firstSentNs();
        if (response.seal() != grant.seal()) {
            grant = new Grant(grant.resource(), grant.token(), grant.clientId(), grant.ttlMs(), response.seal());
        }
        confirmations++;
        remainingMs = response.remainingMs();
        // The response to a repeat reports what is left of the TTL that the first attempt started.
        confirmedUntilNs = nowNs + Math.min(firstSentNs + ttlNs - nowNs, leftNs());
        final long dueNs = regularRenewalNs();
        final long soonestNs = Math.max(nowNs, firstSentNs + attemptNs());
        renewAtNs = dueNs - soonestNs > 0 ? dueNs : soonestNs;
        if (confirmedUntilNs - nowNs > 0) {
            isRenewalUnreported = true;
            isUnconfirmedReported = false;
            isDangerReported = false;
        }
    }

    private long leftNs() {
        return TimeUnit.MILLISECONDS.toNanos(Math.max(0, remainingMs));
    }

    private void onLost(final LeaseResponse response) {
        loss = new LeaseLoss(grant.resource(), grant.token(), response.end(), response.token(), response.holder());
    }

    /** {@return the grant as last confirmed, with the newest seal} */
    public Grant grant() {
        return grant;
    }

    /** {@return the number of renewals that have confirmed the lease} */
    public long confirmations() {
        return confirmations;
    }

    /** {@return the time that was left at the last confirmation, in milliseconds of log time} */
    public long remainingMs() {
        return remainingMs;
    }

    /** {@return when the last confirmed command was first sent} */
    public long firstSentNs() {
        return firstSentNs;
    }

    /** Returns a lower bound for the time left, or 0 if the lease is not confirmed. */
    public long leftNs(final long nowNs) {
        return Math.max(0, confirmedUntilNs - nowNs);
    }

    /** Returns whether the last confirmation covers the given time. */
    public boolean isConfirmed(final long nowNs) {
        return loss == null && confirmedUntilNs - nowNs > 0;
    }

    /** {@return the renewal in flight, or null} */
    public LeaseCommand renewal() {
        return renew;
    }

    /** {@return how the lease was lost, or null} */
    public LeaseLoss loss() {
        return loss;
    }
}
