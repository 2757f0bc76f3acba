package io.fencegate.storage.flow;

import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionState;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.ObjectHashSet;

/**
 * The fixed number of buffers that all sessions share for batches of several messages. A holder is evicted only when it
 * is overdue and another session needs its buffer. Waiting sessions get buffers in order. Event loop only.
 */
final class StagingPool {
    static final int BUFFERS = 32;

    /** A waiting session repeats its part in each duty cycle. The first loses its position if it stops for this long. */
    static final long ABSENCE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final StagingBuffer[] buffers = new StagingBuffer[BUFFERS];
    private final Queue<Session> queue = new ArrayDeque<>();
    private final Set<Session> queued = new ObjectHashSet<>();
    private long firstSeenNs;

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

    /** Gives a buffer to a session that has none, or queues the session and returns false. */
    boolean tryTake(final Session session, final long nowNs) {
        while (!isFirst(session)
                && (queue.peek().state() != SessionState.ACTIVE || nowNs - firstSeenNs > ABSENCE_MAX_NS)) {
            removeFirst(nowNs);
        }
        if (isFirst(session)) {
            firstSeenNs = nowNs;
            if (tryAssign(session, nowNs)) {
                removeFirst(nowNs);
                return true;
            }
        }
        if (queued.add(session)) {
            queue.add(session);
        }
        return false;
    }

    private boolean isFirst(final Session session) {
        return queue.isEmpty() || queue.peek() == session;
    }

    private void removeFirst(final long nowNs) {
        if (!queue.isEmpty()) {
            queued.remove(queue.remove());
            firstSeenNs = nowNs;
        }
    }

    private boolean tryAssign(final Session session, final long nowNs) {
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
