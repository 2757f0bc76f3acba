package io.fencegate.core.fence;

import io.fencegate.core.grant.Verdict;
import org.agrona.MutableDirectBuffer;

/**
 * The gateway's fencing rules and their state: for each resource, the fence, the owning session and the last accepted
 * record. The {@code check…} methods decide a verdict and change nothing. No method touches the journal or the network.
 *
 * <p>An open starts with {@link #checkOpen}. On {@code OPENED}, call {@link #raise} for a higher token, and write it to
 * the journal and the fence log, or {@link #suspend} for the same token. Once the fence is on disk, call
 * {@link #opened}, whose verdict is the response. A write starts with {@link #checkWrite}. On {@code ACCEPTED}, append
 * the record and call {@link #accepted}.
 *
 * <p>A fence only rises. One without a record can be {@linkplain #reclaim reclaimed}: its handle becomes vacant, and
 * from then on names that are not in the table need a higher token than it had. So the tokens of a handle rise across
 * names too. An operator can also set a token floor for all resources, after fences were lost.
 *
 * <p>Only {@link #raise} may allocate, when it compacts the names, and it or a deletion once for a resource that has had
 * two billion writes. Not thread-safe.
 */
public interface FenceTable extends AutoCloseable {
    /** The value that means no handle. */
    int NO_HANDLE = -1;

    /** The value that means no session. */
    long NO_SESSION = 0;

    /**
     * Decides an open, and changes nothing. The first match decides: {@code BAD_SEAL}, {@code STALE_TOKEN},
     * {@code NOT_OWNER}, {@code OPENED} (same token and client), {@code TABLE_FULL}, {@code STORAGE_FULL},
     * {@code OPENED}.
     *
     * @param request an open whose name and token are well-formed
     * @param sealVerified whether the seal matches the grant, or no key is configured
     * @param hasSpace whether the journal and the fence log have space for a raised fence
     */
    Verdict checkOpen(OpenRequest request, boolean sealVerified, boolean hasSpace);

    /**
     * Raises a resource's fence. Lower tokens are refused from now on, and no session owns the resource until
     * {@link #opened}.
     *
     * @param request an open that {@link #checkOpen} allowed, or a fence read back from the fence log or the journal
     * @return the resource's handle; a new resource gets a vacant one, or else the next unused one
     * @throws IllegalStateException if the token does not exceed the fence, or the table is full
     */
    int raise(OpenRequest request);

    /**
     * Raises the token floor, below which no token can open or write any resource, known or not.
     *
     * @param token the lowest token that may open; 0 for no floor
     * @throws IllegalStateException if the floor would fall, or a session has already opened a resource
     */
    void raiseFloor(long token);

    /** Returns the token floor, or 0 if there is none. */
    long floor();

    /**
     * Returns the higher of a resource's fence and the token floor.
     *
     * @param handle the resource's handle; with {@link #NO_HANDLE}, the highest reclaimed token counts as the fence
     */
    default long tokenLeast(final int handle) {
        return Math.max(handle == NO_HANDLE ? reclaimedToken() : token(handle), floor());
    }

    /**
     * Removes a fence, and makes its handle vacant. One that {@linkplain #isMarkedEmpty is marked} should not be chosen,
     * but is removed too, because a leader of an earlier release may have chosen it.
     *
     * @throws IllegalStateException if the resource {@linkplain #hasRecord has a record}, or the handle is vacant
     */
    void reclaim(int handle);

    /** {@return the highest token of a reclaimed fence, or 0; a name that is not in the table needs a higher one} */
    long reclaimedToken();

    /** Returns whether a handle has been reclaimed and not yet assigned again. */
    boolean isVacant(int handle);

    /**
     * Distinguishes the resources that have used one handle. Returns 0 if it was never reclaimed, and otherwise a
     * number that changes with each reclaim.
     */
    int incarnation(int handle);

    /** Returns whether a read would find a record: false if nothing was written, or the last write was a deletion. */
    boolean hasRecord(int handle);

    /** Notes a trim, which marks the resource as kept. By default a table has no marks. */
    default void mark(final int handle) {}

    /**
     * Returns whether a resource has no record, and was {@linkplain #mark marked} since its last deletion. Reclaiming it
     * would leave its future records to retention.
     */
    default boolean isMarkedEmpty(final int handle) {
        return false;
    }

    /** Returns how many idle fences the table should hold before new names replace them. By default there is no limit. */
    default int idleMax() {
        return Integer.MAX_VALUE;
    }

    /** Returns the number of resources that have neither a record nor a mark. By default they are not counted. */
    default int countWithoutRecord() {
        return 0;
    }

    /** {@return whether names fill so much of their space that new ones would often have to compact it} */
    boolean isShortOfNameSpace();

    /**
     * Starts a reopen with the fence's own token. The previous owner loses the resource at once, and a pending open of
     * an earlier session will be refused.
     *
     * @param session the opening session; only it can become the owner, until another one opens
     */
    void suspend(int handle, long session);

    /**
     * Completes an open whose fence is on disk. The session becomes the owner, unless a higher fence was raised
     * meanwhile or another session has opened with the same token.
     *
     * @return {@code OPENED}, {@code STALE_TOKEN} or {@code NOT_OWNER}
     */
    Verdict opened(int handle, long token, long clientId, long session);

    /**
     * Decides a write, and changes nothing. The first match decides: {@code UNKNOWN_RESOURCE}, {@code STALE_TOKEN},
     * {@code NOT_OPEN}, {@code NOT_OWNER}, {@code DUPLICATE} or {@code PAYLOAD_MISMATCH}, {@code SEQUENCE_GAP},
     * {@code TOO_LARGE}, {@code CORRUPT_PAYLOAD}, {@code STORAGE_FULL}, {@code ACCEPTED}.
     *
     * @param request a write whose token and sequence are positive
     * @param hasSpace whether the journal has space for the record
     */
    Verdict checkWrite(long session, WriteRequest request, boolean hasSpace);

    /**
     * Stores an accepted write as the resource's last record. Recovery also calls this, in journal order.
     *
     * @param payloadCrc the CRC-32C of the payload
     * @param record the record's location in the journal
     * @throws IllegalStateException if the handle is unknown, the token is not the fence, or the sequence is not the
     *     next
     */
    void accepted(int handle, long token, long sequence, int payloadCrc, RecordRef record);

    /** Ends a session's ownership of a resource. Does nothing if the session is not the owner. */
    void disown(int handle, long session);

    /** Returns the handle for the request's name, or {@link #NO_HANDLE}. No other field of the request is read. */
    int find(OpenRequest request);

    /** {@return the number of handles, including vacant ones; they are 0 to size - 1} */
    int size();

    /** Returns the resource's fence. */
    long token(int handle);

    /** Returns the client ID of the grant that raised the fence. */
    long clientId(int handle);

    /** Returns the seal of the grant that raised the fence; 0 without a key. */
    long seal(int handle);

    /** Returns the session that owns the resource, or {@link #NO_SESSION}. */
    long owner(int handle);

    /** Returns the session that owns the resource or is reopening it, or {@link #NO_SESSION}. */
    long user(int handle);

    /** Returns the last accepted sequence under the fence's token, or 0 if there is none. */
    long sequenceLast(int handle);

    /**
     * Returns whether the offsets are final. They are not on a member of a replicated gateway until a leader has
     * assigned them. By default a table has no offsets.
     */
    default boolean isNumbered() {
        return false;
    }

    /**
     * Returns the offset of the resource's next record: the number of its writes since its last deletion, under any
     * token. By default -1, for a table that has no offsets.
     */
    default long offsetNext(final int handle) {
        return -1;
    }

    /** Returns the CRC-32C over the payload CRCs of the writes under the fence's token, or 0 if there are none. */
    int runningCrc(int handle);

    /** Returns the token of the last accepted record, or 0 if there is none. */
    long lastToken(int handle);

    /** Returns the sequence of the last accepted record under any token, or 0 if there is none. */
    long lastSequence(int handle);

    /** Returns the payload CRC of the last accepted record, or 0 if there is none. */
    int lastPayloadCrc(int handle);

    /** Fills {@code record} with the location of the last accepted record; its position is 0 if there is none. */
    void lastRecord(int handle, RecordRef record);

    /**
     * Returns the value with which the gateway limits how many of a resource's refusals it journals; initially 0. The
     * fencing rules do not use it.
     */
    long refusals(int handle);

    /** Stores the value that {@link #refusals(int)} returns. */
    void refusals(int handle, long refusals);

    /** Copies a resource's name into a buffer, and returns its length in bytes. */
    int copyName(int handle, MutableDirectBuffer buffer, int offset);

    /** Frees the table's memory. */
    @Override
    void close();
}
