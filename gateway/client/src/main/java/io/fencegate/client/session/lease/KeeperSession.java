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
 * Keeps one lease: says when to renew it, and what to tell its holder.
 *
 * <pre>
 *   confirmed       renewal due         danger            unconfirmed
 *      |---- ttl/3 ------|----- ttl/3 -----|----- ttl/3 ------|----->  our clock
 *      when the confirmed renewal was sent for the first time
 * </pre>
 *
 * <p>The sequencer's time begins when it hears of a renewal, so that a lease confirmed by a renewal sent at some moment
 * runs at least a TTL from that moment, as long as our clock and the log's run alike. What our clock says is only told;
 * whether the lease is lost, the sequencer says. It is never acquired again.
 *
 * <p>One thread; a time is the process's monotonic clock in nanoseconds, in which a pause counts in full.
 */
public final class KeeperSession {
    /** Least time between two renewals, in nanoseconds, however short the TTL is. */
    public static final long RENEW_INTERVAL_MIN_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final int JITTER_PARTS = 10;

    private final Jitter jitter;
    private final long ttlNs;
    private List<LeaseCommand> observed = List.of();
    private Grant grant;
    private long remainingMs;
    private long firstSentNs;
    private LeaseCommand renew;
    private long confirmedUntilNs;
    private long renewAtNs;
    private boolean isRenewalOvertaken;
    private boolean isRenewalUnreported;
    private boolean isDangerReported;
    private boolean isUnconfirmedReported;
    private LeaseLoss loss;
    private boolean isLossReported;

    /**
     * Keeps a lease. Its first renewal is due at once, however young the grant is.
     *
     * @param grant of the lease
     * @param remainingMs what was left of it when it was granted or renewed, in milliseconds
     * @param firstSentNs when the command that it was granted or renewed by was sent for the first time
     * @param nowNs the time
     * @param jitter spreads the renewals
     */
    public KeeperSession(
            final Grant grant, final long remainingMs, final long firstSentNs, final long nowNs, final Jitter jitter) {
        this.grant = grant;
        this.remainingMs = remainingMs;
        this.firstSentNs = firstSentNs;
        this.jitter = jitter;
        this.ttlNs = TimeUnit.MILLISECONDS.toNanos(grant.ttlMs());
        // When the sequencer answered is not known, but not before it was asked.
        this.confirmedUntilNs = firstSentNs + Math.min(ttlNs, leftNs());
        this.renewAtNs = nowNs;
    }

    /**
     * The renewal that is to be begun now.
     *
     * @param nowNs the time
     * @param requestIds for its number
     * @return null if none is due, or one is under way
     */
    public LeaseCommand next(final long nowNs, final RequestIds requestIds) {
        if (!isRenewalDue(nowNs)) {
            return null;
        }
        isRenewalOvertaken = isShortening();
        renew = LeaseCommand.renew(requestIds.next(), grant, grant.ttlMs());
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
     * Takes account of another command of this client. One that may end or shorten the lease limits the confirmed time at
     * once, because the sequencer may apply it long before its response arrives.
     *
     * @param command of any kind, for any lease
     * @param nowNs the time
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

    /** How long the first attempt of a renewal waits for its answer, at most. @return in nanoseconds, with jitter */
    public long attemptNs() {
        final long attemptNs = Math.max(RENEW_INTERVAL_MIN_NS, ttlNs / 6);
        return attemptNs - jitter.draw(attemptNs / 4);
    }

    /**
     * What there is to tell, one at a time.
     *
     * @param nowNs the time
     * @return NONE if there is no more
     */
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
        final LeaseCommand answered = renew;
        renew = null;
        final LeaseVerdict verdict = answered.answer().verdict();
        if (verdict == LeaseVerdict.RENEWED && isRenewalOvertaken) {
            // It confirms nothing: the other command may have been applied after it.
            renewAtNs = isShortening() ? nowNs + attemptNs() : nowNs;
        } else if (verdict == LeaseVerdict.RENEWED) {
            onRenewed(answered, nowNs);
        } else if (verdict == LeaseVerdict.LEASE_LOST || verdict == LeaseVerdict.NOT_ALLOWED && !isConfirmed(nowNs)) {
            // Who may not renew is told nothing of the lease, and it ends with its time.
            onLost(answered.answer());
        } else {
            // Another refusal says nothing of the lease (too many clients, an answer forgotten): ask again, not at
            // once.
            renewAtNs = nowNs + attemptNs();
        }
    }

    private void onRenewed(final LeaseCommand answered, final long nowNs) {
        final LeaseAnswer answer = answered.answer();
        firstSentNs = answered.pace().firstSentNs();
        grant = new Grant(grant.resource(), grant.token(), grant.clientId(), grant.ttlMs(), answer.seal());
        remainingMs = answer.remainingMs();
        // A repeated renewal is answered with what is left by then of the time that the first one gave.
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

    private void onLost(final LeaseAnswer answer) {
        loss = new LeaseLoss(grant.resource(), grant.token(), answer.end(), answer.token(), answer.holder());
    }

    /** The grant as answered last. @return with the newest seal */
    public Grant grant() {
        return grant;
    }

    /** What was left of the lease when the sequencer answered last. @return in milliseconds of log time */
    public long remainingMs() {
        return remainingMs;
    }

    /** When the command that the sequencer answered last was sent for the first time. @return the time */
    public long firstSentNs() {
        return firstSentNs;
    }

    /** What is left at least of the lease. @param nowNs the time @return in nanoseconds, 0 if it is not known to run */
    public long leftNs(final long nowNs) {
        return Math.max(0, confirmedUntilNs - nowNs);
    }

    /** Whether the sequencer's last word on the lease covers the present. @param nowNs the time @return true if so */
    public boolean isConfirmed(final long nowNs) {
        return loss == null && confirmedUntilNs - nowNs > 0;
    }

    /** The renewal under way. @return null if there is none */
    public LeaseCommand renewal() {
        return renew;
    }

    /** How the lease was lost. @return null as long as it is not */
    public LeaseLoss loss() {
        return loss;
    }
}
