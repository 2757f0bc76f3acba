package io.fencegate.client.session.lease;

import java.util.concurrent.TimeUnit;

/**
 * When one command is sent: at once to each new session or leader, and again after a timeout that doubles. A queued
 * acquire is repeated at a slow, steady rate, because the sequencer's notice of its grant may be lost. A command that
 * reached the sequencer before it accepts commands is repeated after a short pause.
 *
 * <p>Not thread-safe.
 */
public final class CommandPace {
    /** The pause before a command that came too early is sent again. */
    static final long EARLY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private long attemptFirstNs;
    private long attemptNs;
    private long resendNs;
    private long deadlineNs = LeaseCommand.NO_DEADLINE;
    private long sentEpoch;
    private long firstSentNs;
    private long firstAttemptNs;
    private boolean isSent;
    private boolean wasQueued;

    CommandPace() {}

    /** Makes the command one that was never sent. */
    void reset() {
        sentEpoch = 0;
        isSent = false;
    }

    void start(final long firstNs, final long untilNs) {
        attemptFirstNs = firstNs;
        deadlineNs = untilNs;
    }

    boolean isBounded() {
        return deadlineNs != LeaseCommand.NO_DEADLINE;
    }

    long deadlineNs() {
        return deadlineNs;
    }

    long resendNs() {
        return resendNs;
    }

    boolean isOver(final long nowNs) {
        return isBounded() && nowNs - deadlineNs >= 0;
    }

    boolean isDue(final long nowNs, final long epoch) {
        return epoch != sentEpoch || nowNs - resendNs >= 0;
    }

    void onSent(final long nowNs, final long realNs, final long epoch, final long callTimeoutNs) {
        final long longestNs = wasQueued ? LeaseSession.REPEAT_QUEUED_NS : Math.max(attemptFirstNs, callTimeoutNs);
        attemptNs = epoch != sentEpoch ? attemptFirstNs : Math.min(longestNs, attemptNs * 2);
        resendNs = nowNs + attemptNs;
        sentEpoch = epoch;
        if (!isSent) {
            isSent = true;
            firstSentNs = realNs;
            firstAttemptNs = nowNs;
        }
    }

    void onQueued(final long nowNs, final long intervalNs) {
        wasQueued = true;
        attemptFirstNs = intervalNs;
        attemptNs = intervalNs;
        resendNs = nowNs + intervalNs;
    }

    void onEarly(final long nowNs) {
        resendNs += Math.min(0, nowNs + EARLY_PAUSE_NS - resendNs);
    }

    /** Returns the time since the first attempt, by the clock of the deadlines. */
    long elapsedNs(final long nowNs) {
        return isSent ? nowNs - firstAttemptNs : 0;
    }

    /** Makes the command due at once. */
    void resendNow() {
        sentEpoch = 0;
    }

    /** Moves the deadline. */
    void extend(final long untilNs) {
        deadlineNs = untilNs;
    }

    /** Moves the deadline, unless it is earlier already. */
    void shorten(final long untilNs) {
        if (!isBounded() || untilNs - deadlineNs < 0) {
            deadlineNs = untilNs;
        }
    }

    /** {@return whether the command has been sent at least once} */
    public boolean isSent() {
        return isSent;
    }

    /** {@return when the command was first sent, in nanoseconds of the monotonic clock} */
    public long firstSentNs() {
        return firstSentNs;
    }
}
