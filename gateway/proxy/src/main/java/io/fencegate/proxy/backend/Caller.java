package io.fencegate.proxy.backend;

import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedPage;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.relay.ProxyStatus;
import io.fencegate.client.semaphore.FreeSlots;
import io.fencegate.client.session.lease.InspectedLease;
import io.fencegate.client.session.lease.WaiterPage;
import io.fencegate.core.grant.LastEnd;
import java.util.List;

/**
 * The calls of one connection, which run with its principal's rights. They check names, tickets and ranges themselves,
 * and report every failure through the result.
 *
 * <p>Several calls may be in progress at once, and appends with the same ticket are stored in call order. A login starts
 * only when no call is in progress, and none starts before it has its result.
 */
public interface Caller {
    /** The offset of an append that has no condition. */
    long ANY_OFFSET = -1;

    /** The offset of a read that starts at the oldest record. */
    long FIRST_OFFSET = -2;

    /** The offset of a read that starts after the newest record. */
    long NEXT_OFFSET = -3;

    /** The TTL of a renewal that uses the ticket's own. */
    long TTL_OF_TICKET = 0;

    /** Logs in at the sequencer and the gateways. After a failure the caller keeps its earlier principal. */
    void login(String principal, String secret, Result<Void> result);

    /** Collects the servers' status reports, if the caller has logged in or the servers require no login. */
    void status(Result<ProxyStatus> result);

    /** Collects them if any server accepts this login, which needs no quorum. The caller keeps its principal. */
    void status(String principal, String secret, Result<ProxyStatus> result);

    /** Returns whether the servers have ended the login's session, and no longer accept its secret. */
    default boolean isLoginEnded() {
        return false;
    }

    /** Acquires a lease and fences its earlier holders. The value is null if the lock is still taken after the wait. */
    void acquire(String name, long ttlMs, long waitMs, Result<Acquired> result);

    /**
     * Like {@link #acquire}, but a repeat at any proxy continues the same acquire. It keeps its lease and, for a while,
     * its place in the queue when the caller is closed. A waiter gets its position after {@code blockMs}.
     */
    void acquire(String name, long ttlMs, long waitMs, RequestId request, long blockMs, Result<AcquireStatus> result);

    /** Ends an acquire for good: it leaves the queue, or its lease is released, or it is refused when it arrives. */
    void cancel(String name, RequestId request, Result<Void> result);

    /** Renews a lease, and never shortens it. The new ticket has the old one's TTL. */
    void renew(String ticket, long ttlMs, Result<Renewed> result);

    /**
     * Releases a lease, which stays taken for the delay. Without a delay, a repeat by another caller succeeds too, for as
     * long as the sequencer remembers.
     */
    void release(String ticket, long delayMs, Result<Void> result);

    /**
     * Like {@link #release} without a delay, for a holder that vouches for its ticket: nobody else has had it, each write
     * with it was sent once, succeeded and was no deletion, and none will follow. The next holder may then skip the open.
     */
    void releaseSettled(String ticket, Result<Void> result);

    /** Asks when the lease before a ticket's ended. */
    void lastEnd(String ticket, Result<LastEnd> result);

    /**
     * Appends all payloads or none, and keeps the arrays until then. The value is the first record's offset. With
     * {@code mayBeResent}, the client may send it again even after it has deleted the resource.
     */
    void append(String ticket, long offset, List<byte[]> payloads, boolean mayBeResent, Result<Long> result);

    /** Reads the last record. The value is null if there is none. */
    void get(String name, Result<StoredRecord> result);

    /**
     * Reads up to {@code count} records or about a mebibyte, and then to the end of a batch. The value is empty only if
     * there is no record from the offset on, after waiting for {@code blockMs}.
     */
    void read(String name, long offset, int count, long blockMs, Result<List<StoredRecord>> result);

    /** Like {@link #read(String, long, int, long, Result)}, but continues the bookmark's history, or fails. */
    void read(String name, Bookmark from, int count, long blockMs, Result<Page> result);

    /** Reads a page of a prefix's feed, with up to {@code count} records of each partition and the rest of a batch. */
    void feed(String prefix, FeedBookmark from, int count, long blockMs, Result<FeedPage> result);

    /** Unless it is forced, a replicated log is trimmed only at a snapshot. */
    void trim(String ticket, long before, boolean isForced, Result<Void> result);

    /** With {@code isOnce}, it changes nothing if the ticket has deleted the resource before. */
    void delete(String ticket, boolean isOnce, Result<Void> result);

    /** Lists the resources after a name, in byte order. Only the last page has fewer than {@code count}. */
    void list(String prefix, String after, int count, Result<List<ResourceInfo>> result);

    /** Describes a lease. The value is null if nobody holds it. */
    void holder(String name, Result<InspectedLease> result);

    /** Lists up to {@code count} leases in name order. The prefix and the name to continue after may be empty. */
    void leases(String prefix, String after, int count, Result<List<InspectedLease>> result);

    /** Lists a page of a lock's waiters, from the cursor of the page before, or 0. */
    void waiters(String name, long cursor, Result<WaiterPage> result);

    /** Finds a semaphore's free slots. If there is none, it waits for one, or for a change of the number of permits. */
    void freeSlots(String name, int permits, long blockMs, Result<FreeSlots> result);

    /** Finds the numbers of permits that a semaphore's holders have claimed. */
    void claims(String name, Result<List<Integer>> result);

    /** Sets a valid label for the later writes, and acquires with a request ID, or null for the proxy's own. */
    void label(String label);

    /** Returns the servers for a relay. They outlive the caller, and have its login, but never the proxy's own. */
    Upstreams upstreams();

    /**
     * Ends the calls in progress, which get no result. A plain acquire leaves the queue, or its lease is released. Appends
     * may still be stored. Leases whose tickets were reported run on.
     */
    void close();
}
