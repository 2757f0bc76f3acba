package io.fencegate.client.session.leader;

import java.util.concurrent.TimeUnit;

/** Detects a leader that has sent nothing for 300 ms while a response is due. Not thread-safe; does not allocate. */
public final class SilenceTimer {
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private long responsesSeen;
    private long sinceNs;
    private boolean wasWaiting;

    /**
     * Observes the connection, after it was polled.
     *
     * @param nowNs the time
     * @param isWaiting whether a response is due
     * @param responses a count that changes with each response
     * @return whether the other members should be asked
     */
    public boolean isSilent(final long nowNs, final boolean isWaiting, final long responses) {
        if (!wasWaiting || responses != responsesSeen) {
            sinceNs = nowNs;
        }
        wasWaiting = isWaiting;
        responsesSeen = responses;
        return isWaiting && nowNs - sinceNs >= SILENCE_NS;
    }

    /** Returns whether the last observation's silence is too long even for a link with this delay. */
    public boolean exceeds(final long nowNs, final long linkDelayNs) {
        return silentNs(nowNs) - linkDelayNs >= SILENCE_NS;
    }

    /** Returns for how long a response has been due, as of the last observation. */
    public long silentNs(final long nowNs) {
        return wasWaiting ? nowNs - sinceNs : 0;
    }

    /** Starts again for a new connection. */
    public void reset() {
        wasWaiting = false;
    }
}
