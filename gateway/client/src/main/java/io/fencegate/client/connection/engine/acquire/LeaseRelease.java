package io.fencegate.client.connection.engine.acquire;

import io.fencegate.client.connection.engine.callback.ClientLog;
import io.fencegate.client.connection.engine.lock.LockRequest;
import io.fencegate.client.connection.engine.lock.LockSlot;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.session.writer.Marks;
import java.util.concurrent.TimeUnit;

/**
 * Gives back the lease of a {@link LeaseTenure}, but not before its minimum hold time. Guarded by the loop's mutex.
 *
 * <p>A minimum hold time is a first TTL that covers it, and a release with a delay.
 */
final class LeaseRelease {
    private static final long DELAY_MAX_MS = TimeUnit.HOURS.toMillis(24);
    private static final long EXPIRY_MARGIN_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private enum State {
        /** The release has yet to be sent, or sent again. */
        DUE,
        PENDING,
        /** The release was refused. The lease has to expire before the next tenure can get a new token. */
        EXPIRING,
        ENDED
    }

    private final LeaseTenure tenure;
    private final ClientLoop loop;
    private final LockSlot slot;
    private State state = State.DUE;
    private FencegateException firstFailure;
    private long expiredNs;
    private long minimumEndNs;
    private boolean hasMinimum;

    LeaseRelease(final LeaseTenure tenure, final ClientLoop loop, final LockSlot slot) {
        this.tenure = tenure;
        this.loop = loop;
        this.slot = slot;
    }

    /** Runs the current state once, and returns whether it has changed. */
    boolean poll(final long nowNs) {
        final State before = state;
        state = switch (state) {
            case DUE -> start(nowNs);
            case PENDING -> pollPending(nowNs);
            case EXPIRING -> slot.hasPassed(expiredNs, nowNs) ? State.ENDED : state;
            case ENDED -> state;
        };
        return state != before;
    }

    private State start(final long nowNs) {
        final long delayNs = hasMinimum && !slot.hasPassed(minimumEndNs, nowNs) ? minimumEndNs - nowNs : 0;
        if (!loop.hasClient()) {
            return state;
        }
        final long delayMs = Math.min(LockRequest.ceilMs(delayNs), DELAY_MAX_MS);
        final long mark = tenure.releaseMark();
        if (mark != Marks.NONE) {
            slot.settledTokens().add(tenure.granted().token());
        }
        tenure.lease().release(tenure.granted(), delayMs, mark, nowNs);
        return State.PENDING;
    }

    private State pollPending(final long nowNs) {
        if (tenure.lease().isBusy()) {
            return state;
        }
        final FencegateException failure = tenure.failure();
        firstFailure = firstFailure == null ? failure : firstFailure;
        if (failure == null || failure instanceof LeaseLostException) {
            return State.ENDED;
        }
        if (LeaseTenure.isTransient(failure)) {
            return State.DUE;
        }
        loop.log()
                .post(
                        System.Logger.Level.WARNING,
                        ClientLog.Topic.GIVE_UP,
                        "A lock was not released, and is left to expire. " + failure.getMessage());
        expiredNs = nowNs + tenure.leftMaxNs(nowNs) + EXPIRY_MARGIN_NS;
        return State.EXPIRING;
    }

    /** The next client repeats a release that was in flight. */
    void onClientGone() {
        if (state == State.PENDING) {
            state = State.DUE;
        }
    }

    boolean isDue() {
        return state == State.DUE;
    }

    boolean isPending() {
        return state == State.PENDING;
    }

    boolean hasEnded() {
        return state == State.ENDED;
    }

    /** Only the first shows a loss: a repeated release may find the lease gone because an earlier one took effect. */
    FencegateException firstFailure() {
        return firstFailure;
    }

    /** The minimum counts from the grant, but applies only after {@link #enforceMinimum()}. */
    void setMinimumEnd(final long endNs) {
        minimumEndNs = endNs;
    }

    void enforceMinimum() {
        hasMinimum = true;
    }

    /** Enforces a minimum that lasts at least until the given time. */
    void extendMinimum(final long endNs) {
        minimumEndNs += Math.max(0, endNs - minimumEndNs);
        hasMinimum = true;
    }

    void cancelMinimum() {
        hasMinimum = false;
    }

    boolean isWithinMinimum() {
        return hasMinimum && minimumEndNs - System.nanoTime() > 0;
    }
}
