package io.fencegate.storage.flow;

import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionState;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** Collects the parts of one batch until the last has arrived. Event loop only; allocates when it is first used. */
final class StagingBuffer {
    /** Another session may take the buffer once no part has arrived for this long. */
    static final long PAUSE_MAX_NS = TimeUnit.SECONDS.toNanos(5);

    /** Each byte extends the hold by this long, so a sender of 8 KiB a second keeps its buffer, and a trickle does not. */
    static final long HOLD_PER_BYTE_NS = TimeUnit.SECONDS.toNanos(1) / (8 * 1024);

    private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private final AppendRecords records = new AppendRecords();
    private Session holder;
    private int length;
    private long takenNs;
    private long usedNs;

    boolean isHeldBy(final Session session) {
        return holder == session;
    }

    boolean isFree() {
        return holder == null || holder.state() != SessionState.ACTIVE;
    }

    boolean isOverdue(final long nowNs) {
        return nowNs - usedNs > PAUSE_MAX_NS || nowNs - takenNs > PAUSE_MAX_NS + length * HOLD_PER_BYTE_NS;
    }

    /** Gives the buffer to a session. A previous holder loses its parts. */
    void take(final Session session, final long nowNs) {
        if (buffer.capacity() == 0) {
            // On the heap, G1 would round it up to twice this length.
            buffer.wrap(ByteBuffer.allocateDirect(AppendRecords.LENGTH_MAX));
        }
        holder = session;
        length = 0;
        takenNs = nowNs;
        usedNs = nowNs;
    }

    /** Notes that the holder has sent a part, even if that has to wait. */
    void onUsed(final long nowNs) {
        usedNs = nowNs;
    }

    /** Copies the next part of a batch that is within the limits. */
    void add(final AppendRequest part) {
        buffer.putBytes(length, part.records().buffer(), part.packedOffset(), part.packedLength());
        length += part.packedLength();
    }

    /** Returns all records so far, positioned before the first one. */
    AppendRecords records() {
        records.wrap(buffer, 0, length);
        return records;
    }

    void release() {
        holder = null;
    }
}
