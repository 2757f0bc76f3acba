package io.fencegate.client.session.lease;

import io.fencegate.client.session.RequestIds;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.concurrent.TimeUnit;

/**
 * The acquire phase of a lease. A lease that is granted from the queue runs only briefly, so it is renewed at once. A
 * wait that the caller gives up is cancelled at the sequencer, which decides the race with a grant. Not thread-safe.
 */
public final class AcquireSession {
    /** The states of an acquire. Those from {@link #GRANTED} on are final. */
    public enum State {
        /** Awaiting the response, or waiting in the queue. */
        ACQUIRING,
        /** Waiting for the sequencer to end the wait. */
        CANCELLING,
        /** Renewing a lease that was granted from the queue. */
        RENEWING,
        GRANTED,
        /** The sequencer refused, or the lease ended before this client learned of it. */
        REFUSED,
        CANCELLED,
        TIMED_OUT
    }

    private final RequestIds requestIds;
    private final long callTimeoutNs;
    private LeaseCommand acquire;
    private LeaseCommand cancel;
    private LeaseCommand renew;
    private LeaseCommand decisive;
    private State state = State.ACQUIRING;
    private boolean isCancelRequested;
    private boolean isDeadlineShortened;
    private boolean isResubmitted;

    /** Tracks an acquire that has been started. {@code callTimeoutNs} limits a cancellation. */
    public AcquireSession(final LeaseCommand acquire, final RequestIds requestIds, final long callTimeoutNs) {
        this.callTimeoutNs = callTimeoutNs;
        this.acquire = acquire;
        this.requestIds = requestIds;
        this.decisive = acquire;
    }

    /** Notes that the acquire may have been sent before. It is then not replaced if the sequencer has forgotten it. */
    public void markRepeated() {
        isResubmitted = true;
    }

    /** Requests cancellation. */
    public void giveUp() {
        isCancelRequested = true;
    }

    /** {@return whether the caller has given up, and the sequencer has not refused to cancel} */
    public boolean isCancelRequested() {
        return isCancelRequested;
    }

    /**
     * Applies the responses so far, and returns the command to start now, or null. After a timeout that may be a last
     * {@code CANCEL_WAIT}, whose result does not matter.
     */
    public LeaseCommand next(final long nowNs) {
        switch (state) {
            case ACQUIRING:
                return acquire.isDone() ? onAcquired(nowNs) : cancelIfRequested(nowNs);
            case CANCELLING:
                return acquire.isDone() ? onAcquired(nowNs) : onCancelled();
            case RENEWING:
                onRenewed();
                return null;
            default:
                return null;
        }
    }

    private LeaseCommand cancelIfRequested(final long nowNs) {
        if (!isCancelRequested) {
            return null;
        }
        if (!acquire.pace().isSent() && !isResubmitted) {
            state = State.CANCELLED;
            return null;
        }
        if (!isDeadlineShortened) {
            isDeadlineShortened = true;
            acquire.pace().shorten(nowNs + callTimeoutNs);
            acquire.onChanged();
        }
        if (!acquire.isQueued()) {
            // A cancel could overtake an acquire that is not known to be queued, and would then end nothing.
            return null;
        }
        state = State.CANCELLING;
        acquire.pace().extend(nowNs + 2 * callTimeoutNs);
        cancel = LeaseCommand.cancelWait(requestIds.next(), acquire);
        return cancel;
    }

    private LeaseCommand onCancelled() {
        if (!cancel.isDone()) {
            return null;
        }
        if (cancel.answer().verdict() == LeaseVerdict.CANCELLED) {
            state = State.CANCELLED;
        } else if (cancel.isTimedOut()) {
            state = State.TIMED_OUT;
        } else {
            // The wait has ended already. Repeating the acquire makes the sequencer report how.
            state = State.ACQUIRING;
            isCancelRequested = cancel.answer().verdict() == LeaseVerdict.NOT_WAITING;
            acquire.answer().clearQueuePosition();
            acquire.pace().resendNow();
            acquire.onChanged();
        }
        return null;
    }

    private LeaseCommand onAcquired(final long nowNs) {
        if (acquire.isTimedOut()) {
            state = State.TIMED_OUT;
            return acquire.pace().isSent() && acquire.waitMs() > 0
                    ? LeaseCommand.cancelWait(requestIds.next(), acquire)
                    : null;
        }
        final LeaseVerdict verdict = outcome().verdict();
        if (verdict == LeaseVerdict.REQUEST_TOO_OLD && !isResubmitted) {
            return resubmit(nowNs);
        }
        if (verdict == LeaseVerdict.WAIT_CANCELLED && isCancelRequested) {
            state = State.CANCELLED;
        } else if (verdict != LeaseVerdict.GRANTED) {
            state = State.REFUSED;
        } else if (outcome().mustRenew() && !isCancelRequested) {
            state = State.RENEWING;
            renew = LeaseCommand.renew(requestIds.next(), grant(), acquire.ttlMs());
            return renew;
        } else {
            state = State.GRANTED;
        }
        return null;
    }

    /** The sequencer has forgotten its response. If that was a grant, a new acquire returns the same grant. */
    private LeaseCommand resubmit(final long nowNs) {
        state = State.ACQUIRING;
        isResubmitted = true;
        isDeadlineShortened = false;
        acquire = LeaseCommand.acquire(
                        acquire.clientId(), requestIds.next(), acquire.resource(), acquire.ttlMs(), waitLeftMs(nowNs))
                .labelled(acquire.label());
        decisive = acquire;
        return acquire;
    }

    /** A wait that has passed is not 0, so that it still ends as {@code WAIT_TIMED_OUT}. */
    private long waitLeftMs(final long nowNs) {
        final long waitedMs = TimeUnit.NANOSECONDS.toMillis(acquire.pace().elapsedNs(nowNs));
        return Math.min(acquire.waitMs(), Math.max(1, acquire.waitMs() - waitedMs));
    }

    private void onRenewed() {
        if (!renew.isDone()) {
            return;
        }
        final LeaseVerdict verdict = renew.answer().verdict();
        if (!renew.isTimedOut() && (verdict == LeaseVerdict.RENEWED || verdict == LeaseVerdict.LEASE_LOST)) {
            decisive = renew;
        }
        state = verdict == LeaseVerdict.LEASE_LOST ? State.REFUSED : State.GRANTED;
    }

    public State state() {
        return state;
    }

    public boolean isDone() {
        return state.compareTo(State.GRANTED) >= 0;
    }

    /** {@return the current acquire command} */
    public LeaseCommand acquire() {
        return acquire;
    }

    /** {@return the deciding response: that of the acquire, or of the renewal after it} */
    public LeaseResponse outcome() {
        return decisive.answer();
    }

    /** {@return when the deciding command was first sent, by the monotonic clock} */
    public long firstSentNs() {
        return decisive.pace().firstSentNs();
    }

    /** {@return the grant as last confirmed} There must be one. */
    public Grant grant() {
        return new Grant(
                acquire.resource(),
                acquire.answer().token(),
                acquire.clientId(),
                outcome().ttlMs(),
                outcome().seal());
    }
}
