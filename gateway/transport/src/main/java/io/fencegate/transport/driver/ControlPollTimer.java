package io.fencegate.transport.driver;

import java.util.concurrent.TimeUnit;

/**
 * Limits how often a media driver reads a sending socket while it is empty. Such a socket receives only flow control
 * and loss reports, but Aeron reads it in every duty cycle, which doubles the system calls of a thread that polls.
 *
 * <p>Not thread-safe; does not allocate.
 */
public final class ControlPollTimer {
    static final long INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private boolean wasEmpty;
    private long readNs;

    /** Returns whether to read the socket now. If so, pass the result to {@link #onRead}. */
    public boolean isDue(final long nowNs) {
        if (wasEmpty && nowNs - readNs < INTERVAL_NS) {
            return false;
        }
        readNs = nowNs;
        return true;
    }

    /** Notes and returns a datagram's source, which is null if the socket was empty. */
    public <T> T onRead(final T source) {
        wasEmpty = source == null;
        return source;
    }
}
