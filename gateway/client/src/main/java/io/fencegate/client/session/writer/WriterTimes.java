package io.fencegate.client.session.writer;

import io.fencegate.client.session.CallTimes;

/** A writer's two timeouts: for a response, which ends the session, and for any outcome, which stops the writer. */
final class WriterTimes {
    private final CallTimes times;
    private final long writeTimeoutNs;
    private long attemptNs;
    private long attemptStartNs;
    private long settledNs;

    WriterTimes(final CallTimes times, final long writeTimeoutNs) {
        this.times = times;
        this.writeTimeoutNs = writeTimeoutNs;
        this.attemptNs = times.attemptTimeoutNs();
    }

    CallTimes callTimes() {
        return times;
    }

    /** A write got its outcome, or none is waiting for one. */
    void onSettled(final long nowNs) {
        settledNs = nowNs;
        attemptNs = times.attemptTimeoutNs();
    }

    /** A response arrived, or none is expected. */
    void onResponse(final long nowNs) {
        attemptStartNs = nowNs;
    }

    /** Returns whether a response is overdue. If so, the next attempt starts, with twice the timeout. */
    boolean isAttemptTimedOut(final long nowNs, final SessionPort port) {
        final long waitedNs = nowNs - attemptStartNs;
        if (waitedNs < attemptNs || port.silentNs(waitedNs) < attemptNs) {
            return false;
        }
        attemptStartNs = nowNs;
        attemptNs = Math.min(times.callTimeoutNs(), attemptNs * 2);
        return true;
    }

    boolean isWriteTimedOut(final long nowNs) {
        return nowNs - settledNs >= writeTimeoutNs;
    }
}
