package io.fencegate.proxy.backend;

import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.session.lease.LeaseState;
import java.util.List;

/**
 * The calls of one connection, which run with its principal's rights. They check names, tickets and ranges themselves,
 * and report every failure through the result.
 *
 * <p>Several appends may be in progress at once, and those with the same ticket are stored in call order. Any other
 * call starts only when none is in progress, and none starts before it has its result.
 */
public interface Caller {
    /** The offset of an append that has no condition. */
    long ANY_OFFSET = -1;

    /** The offset of a read that starts at the oldest record. */
    long FIRST_OFFSET = -2;

    /** The offset of a read that starts after the newest record. */
    long NEXT_OFFSET = -3;

    /** Logs in at the sequencer and the gateways. After a failure the caller keeps its earlier principal. */
    void login(String principal, String secret, Result<Void> result);

    /** Acquires a lease and raises its fence. The value is null if the lock is still taken after the wait. */
    void acquire(String name, long ttlMs, long waitMs, Result<Acquired> result);

    /** Renews a lease for the ticket's TTL. */
    void renew(String ticket, Result<Renewed> result);

    void release(String ticket, Result<Void> result);

    /** Appends all payloads or none, and keeps the arrays until then. The value is the first record's offset. */
    void append(String ticket, long offset, List<byte[]> payloads, Result<Long> result);

    /** Reads the last record. The value is null if there is none. */
    void get(String name, Result<StoredRecord> result);

    /**
     * Reads up to {@code count} records or about a mebibyte, and then to the end of a batch. The value is empty only if
     * there is no record from the offset on, after waiting for {@code blockMs}.
     */
    void read(String name, long offset, int count, long blockMs, Result<List<StoredRecord>> result);

    /** Unless it is forced, a replicated log is trimmed only at a snapshot. */
    void trim(String ticket, long before, boolean isForced, Result<Void> result);

    void delete(String ticket, Result<Void> result);

    /** Lists the resources after a name, in byte order. Only the last page has fewer than {@code count}. */
    void list(String prefix, String after, int count, Result<List<ResourceInfo>> result);

    /** Describes a lease. The value is null if nobody holds it. */
    void holder(String name, Result<LeaseState> result);

    /**
     * Ends the calls in progress, which get no result. An acquire leaves the queue, or its lease is released. Appends
     * may still be stored. Leases whose tickets were reported run on.
     */
    void close();
}
