package io.fencegate.storage.flow;

import io.fencegate.storage.session.Session;
import java.util.Arrays;

/**
 * The fixed number of buffers that all sessions share for batches of several messages. A holder is evicted only when it
 * is overdue and another session needs its buffer. Event loop only.
 */
final class StagingPool {
    static final int BUFFERS = 8;

    private final StagingBuffer[] buffers = new StagingBuffer[BUFFERS];

    StagingPool() {
        Arrays.setAll(buffers, index -> new StagingBuffer());
    }

    /** Returns the session's buffer, or null if it has none or was evicted. */
    StagingBuffer find(final Session session) {
        for (final StagingBuffer buffer : buffers) {
            if (buffer.isHeldBy(session)) {
                return buffer;
            }
        }
        return null;
    }

    /** Gives a buffer to a session that has none. Returns false if all are in use and none is overdue. */
    boolean tryTake(final Session session, final long nowNs) {
        StagingBuffer chosen = null;
        for (final StagingBuffer buffer : buffers) {
            if (buffer.isFree()) {
                chosen = buffer;
                break;
            }
            if (chosen == null && buffer.isOverdue(nowNs)) {
                chosen = buffer;
            }
        }
        if (chosen != null) {
            chosen.take(session, nowNs);
        }
        return chosen != null;
    }

    /** Frees the session's buffer, if it has one. */
    void release(final Session session) {
        final StagingBuffer buffer = find(session);
        if (buffer != null) {
            buffer.release();
        }
    }
}
