package io.fencegate.transport.driver;

import java.util.concurrent.TimeUnit;

/**
 * Limits how often a media driver reads a sending socket while it is empty. Such a socket receives only flow control
 * and loss reports, but Aeron reads it in every duty cycle, which doubles the system calls of a thread that polls.
 *
 * <p>Not thread-safe; does not allocate.
 */
public final class ControlPollTimer {
    /** The interval while the sender may be waiting for its window to open. */
    static final long INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(50);

    /** The interval while it has sent too little for that. */
    static final long QUIET_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A receiver reports after a quarter of its window, and the smallest window is 32 KiB. */
    static final int QUIET_LENGTH_MAX = 4 * 1024;

    private long sentLength;
    private boolean wasEmpty;
    private long readNs;

    /** Returns whether to read the socket now. If so, pass the result to {@link #onRead}. */
    public boolean isDue(final long nowNs) {
        if (wasEmpty && nowNs - readNs < (sentLength > QUIET_LENGTH_MAX ? INTERVAL_NS : QUIET_INTERVAL_NS)) {
            return false;
        }
        readNs = nowNs;
        return true;
    }

    /** Notes and returns a datagram's source, which is null if the socket was empty. */
    public <T> T onRead(final T source) {
        wasEmpty = source == null;
        if (!wasEmpty) {
            sentLength = 0;
        }
        return source;
    }

    /** Notes and returns the length of a datagram that the socket has sent. */
    public int onSent(final int length) {
        sentLength += length;
        return length;
    }
}
