package io.fencegate.client.connection;

import io.fencegate.client.Receipt;
import io.fencegate.client.connection.engine.lock.LockRequest;
import io.fencegate.client.connection.engine.lock.LockTable;
import io.fencegate.client.connection.engine.lock.Tenure;
import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.grant.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A lock that is not reentrant and belongs to no thread. Use it to hand a lock to another thread or to asynchronous code.
 *
 * <p>Each acquire waits until the previous {@link HeldLock} is closed, even on the same thread, and has a new, higher
 * token. A mutex and a {@link FencedLock} with the same name exclude each other. Renewal, fencing and the exceptions of an
 * acquire are those of {@link FencedLock}. Keep a reference to the {@link HeldLock}: if it is garbage collected while
 * open, and no thread that is still alive acquired it with a blocking call, the lock is released with a warning.
 *
 * <p>Thread-safe. Within one connection, closing a handle happens-before the next acquire returns.
 */
public final class FencedMutex {
    private final LockTable locks;
    private final Queries queries;
    private final LockRequest request;

    FencedMutex(final LockTable locks, final Queries queries, final String name, final Duration ttl) {
        this(locks, queries, new LockRequest(name, ttl, false));
    }

    FencedMutex(final LockTable locks, final Queries queries, final LockRequest request) {
        this.locks = locks;
        this.queries = queries;
        this.request = request;
    }

    /**
     * Returns a mutex that stays taken for a minimum time from each grant, so that a job that several hosts start at
     * slightly different times runs once. Closing the {@link HeldLock} earlier ends its writes, and the sequencer frees
     * the lock when the minimum has passed. Until then nobody gets it, not even this connection.
     *
     * <p>A crash, a closed connection or a sequencer failover never shortens the minimum. If the process dies before it
     * closes the handle, the lease expires after the minimum or one TTL after its last renewal, whichever is later.
     *
     * <p>{@link #tryAcquire} with a wait of zero waits for the servers for up to the connection's timeout. If the grant
     * comes late and the lock was held meanwhile, the result is empty, because another host has run the tick.
     *
     * @param minimum 0 to 24 h; it may exceed the TTL
     * @return a new object for the same lock; this one is unchanged
     * @throws IllegalArgumentException if the minimum is out of range
     * @throws UnsupportedOperationException if the connection uses an external lock service
     */
    public FencedMutex withMinimumHold(final Duration minimum) {
        locks.checkSequencer("A minimum hold time");
        return new FencedMutex(locks, queries, request.withMinimumHold(minimum));
    }

    /**
     * Returns a mutex whose leases are not renewed. The lock is lost when the TTL has passed, unless
     * {@link HeldLock#extend} was called. From then on it excludes nobody, even if its handle is still open.
     *
     * @return a new object for the same lock; this one is unchanged
     * @throws UnsupportedOperationException if the connection uses an external lock service
     */
    public FencedMutex withoutRenewal() {
        locks.checkSequencer("A lease without renewal");
        return new FencedMutex(locks, queries, request.withoutRenewal());
    }

    /**
     * Returns a mutex for a job that cannot be stopped. Its leases are {@linkplain #withoutRenewal() not renewed}, and
     * only closing the {@link HeldLock} frees one before its TTL has passed. Closing the connection does not: the job may
     * still write, extend and unlock. {@link #tryAcquire} with a wait of zero waits for the servers for up to the
     * connection's timeout.
     *
     * @return a new object for the same lock; this one is unchanged
     * @throws UnsupportedOperationException if the connection uses an external lock service
     */
    public FencedMutex forJob() {
        locks.checkSequencer("A job's lease");
        return new FencedMutex(locks, queries, request.forJob());
    }

    /**
     * Waits for the lock, also through a sequencer outage.
     *
     * @return a handle that unlocks when it is closed
     * @throws IllegalStateException if this thread holds the {@link FencedLock} of the same name
     * @throws InterruptedException if the thread is interrupted; no lease is left behind
     */
    public HeldLock acquire() throws InterruptedException {
        return acquireWithin(Long.MAX_VALUE).orElseThrow();
    }

    /**
     * Waits for the lock for a limited time. If no server has responded by then, it waits up to one more second of silence.
     * With a wait of zero, a {@linkplain #withMinimumHold minimum hold time} or {@link #forJob()} raises that second to
     * the connection's timeout.
     *
     * @param wait the longest wait; zero acquires only a free lock
     * @return a handle that unlocks when it is closed, or empty if the lock stayed taken
     * @throws io.fencegate.client.error.NotReachableException if the time ran out while a server was unreachable
     * @throws InterruptedException if the thread is interrupted; no lease is left behind
     */
    public Optional<HeldLock> tryAcquire(final Duration wait) throws InterruptedException {
        return acquireWithin(TimeUnit.NANOSECONDS.convert(wait));
    }

    /**
     * Starts an {@link #acquire()} and returns at once. Acquires of one name on one connection are served in call order.
     *
     * <p>The future completes on a background thread, so its continuations may block. If it, or a stage that depends on
     * it, is cancelled, timed out or otherwise completed before the lock is granted, the acquire is withdrawn and leaves
     * no lease. A {@code get} that times out does not withdraw it. After the grant, the lock is released if a {@code
     * thenApply}, {@code thenAccept} or {@code thenCompose} stage that was to get it completes without running its
     * function, as when it times out in an executor's queue or is rejected.
     *
     * @return a future that completes as {@link #acquire()} would return or throw
     */
    public CompletableFuture<HeldLock> acquireAsync() {
        return locks.acquireAsync(
                request, Long.MAX_VALUE, tenure -> handleOf(tenure).orElse(null), FencedMutex::discard);
    }

    /**
     * Starts a {@link #tryAcquire} and returns at once. The future behaves as that of {@link #acquireAsync()}.
     *
     * @param wait the longest wait; zero acquires only a free lock
     * @return a future that completes as {@link #tryAcquire} would return or throw
     */
    public CompletableFuture<Optional<HeldLock>> tryAcquireAsync(final Duration wait) {
        return locks.acquireAsync(request, TimeUnit.NANOSECONDS.convert(wait), this::handleOf, FencedMutex::discard);
    }

    /**
     * Acquires the lock, appends one record and releases the lock. It waits as {@link #acquire()} does, but usually for
     * two round trips in all instead of four. Earlier holders are fenced when it returns.
     *
     * <p>The release completes in the background. This connection's next acquire of the name follows it, and its close
     * waits for it; another connection may still find the lock taken.
     *
     * @param payload the record
     * @return the receipt
     * @throws InterruptedException if the thread is interrupted while it waits for the lock; nothing was written
     * @throws IllegalStateException if this thread holds the {@link FencedLock} of the same name
     * @throws io.fencegate.client.error.WriteUnansweredException on a timeout; acquire the lock and read under it to
     *     learn whether the record was stored
     * @throws io.fencegate.client.error.InDoubtException if the response was lost and the lock was then fenced
     * @throws io.fencegate.client.error.FencegateException as from {@link #acquire()} or {@link HeldLock#write}
     */
    public Receipt write(final byte[] payload) throws InterruptedException {
        if (Objects.requireNonNull(payload, "payload").length > WireLimits.PAYLOAD_LENGTH_MAX) {
            throw tooLarge(Batch.of(List.of(payload)));
        }
        return locks.writeOnce(request, writer -> writer.write(payload));
    }

    /**
     * Like {@link #write}, but only if the record gets the given offset. Repeating the call never stores it twice,
     * unless the resource is deleted in between.
     *
     * @param nextOffset the offset that the record must get; 0 if the resource must have no record
     * @param payload the record
     * @return the receipt
     * @throws InterruptedException if the thread is interrupted while it waits for the lock; nothing was written
     * @throws io.fencegate.client.error.OffsetMismatchException if the next offset is another; nothing was written
     */
    public Receipt writeIfNext(final long nextOffset, final byte[] payload) throws InterruptedException {
        return writeAtomicIfNext(nextOffset, List.of(payload)).get(0);
    }

    /**
     * Like {@link #write}, for several records that are stored all or none.
     *
     * @param payloads 1 to 1,000 records of at most 1 MiB in total
     * @return one receipt per record, in order
     * @throws InterruptedException if the thread is interrupted while it waits for the lock; nothing was written
     */
    public List<Receipt> writeAtomic(final List<byte[]> payloads) throws InterruptedException {
        return writeBatch(Batch.of(payloads));
    }

    /**
     * Like {@link #writeAtomic}, but only if the first record gets the given offset.
     *
     * @param nextOffset the offset that the first record must get
     * @param payloads 1 to 1,000 records of at most 1 MiB in total
     * @return one receipt per record, in order
     * @throws InterruptedException if the thread is interrupted while it waits for the lock; nothing was written
     * @throws io.fencegate.client.error.OffsetMismatchException if the next offset is another; nothing was written
     */
    public List<Receipt> writeAtomicIfNext(final long nextOffset, final List<byte[]> payloads)
            throws InterruptedException {
        return writeBatch(Batch.of(payloads).ifNext(nextOffset));
    }

    /** A batch that no gateway would accept does not wait for the lock. */
    private List<Receipt> writeBatch(final Batch batch) throws InterruptedException {
        if (batch.count() == 0) {
            throw new IllegalArgumentException(
                    "A batch needs at least one record: resource=" + NameText.printable(name()));
        }
        if (batch.exceeds(WireLimits.PAYLOAD_LENGTH_MAX)) {
            throw tooLarge(batch);
        }
        return locks.writeOnce(request, writer -> writer.writeAtomic(batch));
    }

    private RefusedException tooLarge(final Batch batch) {
        return new RefusedException(Verdict.TOO_LARGE, name(), 0, batch.excess(WireLimits.PAYLOAD_LENGTH_MAX));
    }

    private static void discard(final Object value) {
        if (value instanceof Optional<?> optional) {
            optional.ifPresent(FencedMutex::discard);
        } else if (value instanceof HeldLock held) {
            held.close();
        }
    }

    /** {@return the lock's name, which is also the resource that its holder writes to} */
    public String name() {
        return request.name();
    }

    @Override
    public String toString() {
        return "FencedMutex[" + NameText.printable(name()) + "]";
    }

    /** A caller that gets no handle, as when the heap is full, could not release the lock. */
    private Optional<HeldLock> acquireWithin(final long waitNs) throws InterruptedException {
        final Tenure tenure = locks.acquire(request, waitNs);
        try {
            return handleOf(tenure);
        } catch (final Error error) {
            if (tenure != null) {
                tenure.abandonLatestHold();
            }
            throw error;
        }
    }

    private Optional<HeldLock> handleOf(final Tenure tenure) {
        return tenure == null ? Optional.empty() : Optional.of(new HeldLock(tenure, queries));
    }
}
