package io.fencegate.storage.flow;

import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.storage.session.BatchHeader;
import io.fencegate.storage.session.SessionIdentity;

/**
 * The journal and the fence log, as the fencing rules append to them. An append is visible to later calls at once, and
 * durable only when {@link SyncProgress} reports it. Event loop only; any exception stops the gateway.
 */
public interface Recorder {
    /** Whether a batch fits. */
    enum Room {
        /** It can be appended now. */
        AVAILABLE,
        /** Space is being prepared, so the request stays unread. */
        SOON,
        /** No more space is coming, so the request is refused. */
        NONE
    }

    /** Called at the start of each duty cycle, with the timestamp for its records in nanoseconds since the epoch. */
    void onDutyCycle(long epochNs);

    /** Returns the generation of the appended records, from 1. */
    long generation();

    /** Returns the position of the last record, from 1. */
    long position();

    /** Returns the last record's locator: an opaque number by which it can be read back. */
    long lastLocator();

    /**
     * Returns whether a write or a refusal fits without using the reserve for fences, whatever its label and principal.
     *
     * @param length the length of the payload or name in bytes
     */
    boolean hasRoom(int length);

    /** Returns whether the journal and the fence log have room for a raised fence. */
    boolean hasRoomForFence();

    /** Returns whether a trim or a deletion fits. They must not use all of the space that is reserved for fences. */
    default boolean hasRoomForTrim() {
        return hasRoomForFence();
    }

    /**
     * Returns how many records of any kind and length are certain to fit. Further requests stay unread, because they
     * would be refused although space is being prepared. If no more space is coming, there is no limit, and they are
     * refused.
     */
    int recordsMax();

    /** Journals an accepted write, which is valid only during the call. Returns the record's position. */
    long appendAccepted(WriteRequest write);

    /** Returns whether a batch of {@code count} records, with this many payload bytes in all, fits. */
    Room roomForBatch(int count, int payloadLength);

    /** Returns the bytes of the disk reserve that snapshot chunks may still use on a full disk; by default none. */
    default long snapshotReserveLength() {
        return 0;
    }

    /**
     * Like {@link #roomForBatch}, for snapshot chunks that have got {@link Room#NONE} there and are within
     * {@link #snapshotReserveLength()}.
     */
    default Room roomInReserve(final int count, final int payloadLength) {
        return Room.NONE;
    }

    /**
     * Journals all records of an accepted batch at consecutive positions, so that none is ever stored without the
     * others. The arguments are valid only during the call.
     *
     * @param records of the whole batch, positioned before the first one
     * @return the last record's position
     */
    long appendBatch(BatchHeader batch, AppendRecords records);

    /** Journals a trim, which may use the reserve for fences. Returns the record's position. */
    long appendTrimmed(int handle, long token, long offsetBefore);

    /** Journals a raised fence without a label or principal. {@link #logFence} follows. */
    void appendFenceRaised(int handle, OpenRequest open);

    /**
     * Journals a raised fence with the identity of the session that sent the open. {@link #logFence} follows. By
     * default the identity is dropped. The arguments are valid only during the call.
     */
    default void appendFenceRaised(final int handle, final OpenRequest open, final SessionIdentity identity) {
        appendFenceRaised(handle, open);
    }

    /**
     * Journals the identity of a session that opens a resource with the token of its fence. It takes no more room than
     * a fence. By default the identity is dropped. The arguments are valid only during the call.
     */
    default void appendReopened(final int handle, final OpenRequest open, final SessionIdentity identity) {}

    /**
     * Appends a raised fence to the fence log. Returns the offset that must be synced before the open's response is
     * sent.
     */
    long logFence(int handle, OpenRequest open);

    /**
     * Adds a reclaimed fence to the journal and the fence log. It is synced with the next fence.
     *
     * @param handle that becomes vacant
     * @param token of its fence
     */
    void reclaim(int handle, long token);

    /**
     * Requests that all fences raised so far become durable. A single gateway syncs its fence log anyway; the leader of
     * a replicated one requests a barrier.
     *
     * @return the offset that {@link SyncProgress#fenceOffsetSynced()} reaches once they are
     */
    long requestFenceSync();

    /**
     * Returns the offset that must be synced before an open is acknowledged. By default that is its fence's; a
     * recorder with a token ceiling returns 0 for the tokens that the ceiling covers.
     *
     * @param fenceOffset the result of {@link #logFence} or {@link #requestFenceSync}
     */
    default long offsetToAwait(final long token, final long fenceOffset) {
        return fenceOffset;
    }

    /** Journals a refusal, which is valid only during the call. */
    void appendRefused(RefusedRequest refused);
}
