package io.fencegate.client.connection;

import io.fencegate.client.LastRecord;
import io.fencegate.client.Receipt;
import io.fencegate.client.connection.engine.acquire.CommandTenure;
import io.fencegate.client.connection.engine.lock.Holds;
import io.fencegate.client.connection.engine.lock.LockRequest;
import io.fencegate.client.connection.engine.lock.LockWriter;
import io.fencegate.client.connection.engine.lock.Tenure;
import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.takeover.TrimGuard;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.grant.Issuer;
import io.fencegate.core.grant.Token;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * One hold on a {@link FencedMutex} or a {@link FencedLock}. Any thread may use or close it.
 *
 * <p>Reentrant holds of a {@link FencedLock} share a token and do not exclude each other. Once one is used on another
 * thread than the one that acquired it, {@link #token()}, reads and writes of the others throw
 * {@link IllegalStateException}. Use a {@link FencedMutex} to hand locks to other threads.
 *
 * <p>Reads and writes are bounded by the connection's timeout. They ignore interrupts and preserve the flag. They throw
 * {@link IllegalStateException} after the lock is released, or if the connection has no gateway.
 *
 * <p>Conditional writes, atomic batches, trims and {@link #nextOffset()} need a gateway that has offsets. With any other
 * they throw a {@link io.fencegate.client.error.RefusedException} with {@code UNSUPPORTED}.
 */
public final class HeldLock implements AutoCloseable {
    /** Keeps the tenure from counting as abandoned. Null once this handle is closed. */
    private final AtomicReference<Object> pin;

    private final Tenure tenure;
    private final Holds.Hold hold;
    private final Queries queries;
    private final TrimGuard trims;

    HeldLock(final Tenure tenure, final Queries queries) {
        this.pin = new AtomicReference<>(tenure.pin());
        this.tenure = tenure;
        this.hold = tenure.latestHold();
        this.queries = queries;
        this.trims = queries.newTrimGuard(tenure.grant().resource());
    }

    /** {@return the lock's name} */
    public String name() {
        return tenure.grant().resource();
    }

    /** {@return the fencing token, which is higher than that of every earlier tenure} */
    public long token() {
        tenure.checkUse(hold);
        return tenure.grant().token();
    }

    /**
     * Checks the lease by this process's clock. A pause can outdate the result at once; only a token check is safe.
     *
     * @return false once the lock is lost or released
     */
    public boolean isHeld() {
        return tenure.isHeldBy(hold);
    }

    /**
     * Like {@link #isHeld()}, but also asks the sequencer, and so sees a revocation at once. The lock of an external
     * service is checked only by the clock.
     *
     * @return whether the lock was held at some time during the call
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond in time
     */
    public boolean isConfirmed() {
        return isHeld() && isLiveAtSource();
    }

    boolean isLiveAtSource() {
        return Issuer.isMark(tenure.grant().seal()) || queries.isLive(tenure.grant());
    }

    /**
     * Keeps the lease until the result is closed, even if the lock is released earlier. Fenced SQL transactions call
     * this themselves. It has no effect on a lock that is already lost or released.
     *
     * @return the lease, which this thread retains
     */
    public RetainedLease retain() {
        return new RetainedLease(this);
    }

    /**
     * Internal: leaves the writes to another process, on a connection from {@link FencegateConnection#ofCommand}.
     *
     * @return the lease, which replaces this handle
     * @hidden
     */
    public CommandTenure delegate() {
        if (!(tenure instanceof CommandTenure delegated)) {
            throw new UnsupportedOperationException("Only a command can delegate a lock.");
        }
        delegated.delegate();
        return delegated;
    }

    /**
     * Adds a callback that runs once if the lock is lost, or has been lost already. A release does not call it.
     *
     * @param listener called on a background thread; it may block
     * @return this handle
     */
    public HeldLock onLost(final Consumer<? super LockLostException> listener) {
        tenure.onLost(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /**
     * Extends a lease {@linkplain FencedMutex#withoutRenewal() without renewal}, and waits for the sequencer to confirm
     * that. It never shortens the lease, and the token stays the same.
     *
     * @param ttl how long the lease lasts from now, 50 ms to 24 h
     * @throws LockLostException if the lease has expired or was revoked
     * @throws io.fencegate.client.error.NotReachableException on a timeout; the lock is held until its earlier end
     * @throws IllegalStateException if the lock is released, or is renewed in the background
     * @throws IllegalArgumentException if the TTL is out of range
     */
    public void extend(final Duration ttl) {
        FencegateConnection.checkTtl(ttl);
        tenure.extend(ttl);
    }

    /**
     * Raises the {@linkplain FencedMutex#withMinimumHold minimum hold time} of a lease without renewal. If the lease
     * would expire earlier, it is extended first. It throws what {@link #extend} throws.
     *
     * @param minimum how long the lock stays taken from now, 0 to 24 h
     */
    public void holdAtLeast(final Duration minimum) {
        tenure.holdAtLeast(LockRequest.checkMinimumHold(minimum));
    }

    /**
     * Appends a record and waits for the gateway to accept it.
     *
     * @param payload the record
     * @return the receipt
     * @throws LockLostException if the lock is lost or fenced; nothing was written
     * @throws io.fencegate.client.error.RefusedException if the record is too large or the disk is full; nothing was
     *     written
     * @throws io.fencegate.client.error.WriteUnansweredException on a timeout; the write is retried while the lock is
     *     held, so do not repeat it. {@link #flush()} waits for its outcome.
     * @throws io.fencegate.client.error.InDoubtException if the response was lost and the lock was then fenced
     * @throws IllegalStateException if an earlier write was refused after its call had ended; nothing is written until
     *     {@link #flush()} is called
     */
    public Receipt write(final byte[] payload) {
        return writes().write(payload);
    }

    /**
     * Appends a record only if it gets the given offset, with the guarantees and exceptions of {@link #write}. Offset 0
     * means that the resource has no record.
     *
     * @param nextOffset the offset that the record must get
     * @param payload the record
     * @return the receipt
     * @throws io.fencegate.client.error.OffsetMismatchException if the next offset is another; nothing was written
     * @throws IllegalArgumentException if the offset is negative
     */
    public Receipt writeIfNext(final long nextOffset, final byte[] payload) {
        return writes().write(Batch.of(List.of(payload)).ifNext(nextOffset));
    }

    /**
     * Appends all of the records or none, with the guarantees and exceptions of {@link #write}. After any fault, a reader
     * sees the whole batch or nothing of it.
     *
     * @param payloads 1 to 1,000 records of at most 1 MiB in total
     * @return one receipt per record, in order
     * @throws io.fencegate.client.error.RefusedException with {@code TOO_LARGE} beyond those limits; nothing was sent
     * @throws IllegalArgumentException if there is no record
     */
    public List<Receipt> writeAtomic(final List<byte[]> payloads) {
        return writes().writeAtomic(Batch.of(payloads));
    }

    /**
     * Like {@link #writeAtomic}, but only if the first record gets the given offset.
     *
     * @param nextOffset the offset that the first record must get
     * @param payloads 1 to 1,000 records of at most 1 MiB in total
     * @return one receipt per record, in order
     * @throws io.fencegate.client.error.OffsetMismatchException if the next offset is another; nothing was written
     * @throws IllegalArgumentException if there is no record, or the offset is negative
     */
    public List<Receipt> writeAtomicIfNext(final long nextOffset, final List<byte[]> payloads) {
        return writes().writeAtomic(Batch.of(payloads).ifNext(nextOffset));
    }

    /**
     * Gives up the records before an offset, and marks the resource as kept: from now on retention removes only what
     * its holders have trimmed. A trim before 0 only marks it, and one below an earlier trim changes nothing. It follows
     * this holder's earlier writes, and throws what {@link #write} throws.
     *
     * @param before the lowest offset that stays readable, at most {@link #nextOffset()}
     * @throws io.fencegate.client.error.OffsetMismatchException if the offset is above the next one
     * @throws io.fencegate.client.error.NotReachableException on a timeout; the trim may still take effect while the
     *     lock is held, and is safe to repeat
     * @throws io.fencegate.client.error.UnsafeTrimException if the resource is a replicated log, and has no snapshot at this offset
     * @throws IllegalArgumentException if the offset is negative
     */
    public void trim(final long before) {
        trims.checkUninterruptibly(before, this::nextOffset);
        writes().trim(before);
    }

    /**
     * Like {@link #trim}, but also where no new standby of a replicated log can start afterwards.
     *
     * @param before the lowest offset that stays readable, at most {@link #nextOffset()}
     */
    public void forceTrim(final long before) {
        trims.onForcedTrim();
        writes().trim(before);
    }

    /**
     * Returns the offset of the next record, once this holder's earlier writes have their outcome.
     *
     * @return the offset; 0 if the resource has no record
     * @throws LockLostException if the lock is lost
     * @throws io.fencegate.client.error.NotReachableException if the gateway does not respond in time
     */
    public long nextOffset() {
        return writes().nextOffset();
    }

    /**
     * Deletes the resource, with the guarantees and exceptions of {@link #write}. Reads find nothing until the next
     * write, which gets offset 0. After the release, the gateway may reclaim the resource's entry in its fence
     * table.
     *
     * @return the deletion's sequence and journal position
     */
    public Receipt delete() {
        return writes().delete();
    }

    /**
     * Appends a record without waiting for the response. Records are appended in call order. The call blocks while 8,192
     * writes or 4 MiB are unacknowledged; or 256 writes or 1 MiB, if four other locks of the connection have more. If it
     * throws, nothing was written. If the application does not take a failure from the future, {@link #close()} throws it.
     *
     * @param payload the record, which is copied
     * @return a future that always completes, as {@link #write} would return or throw; cancelling it does not cancel
     *     the write
     * @throws LockLostException if the lock is already lost
     * @throws io.fencegate.client.error.RefusedException if the record is too large
     * @throws io.fencegate.client.error.NotReachableException if no room became free in time
     */
    public CompletableFuture<Receipt> writeAsync(final byte[] payload) {
        return writes().writeAsync(payload);
    }

    /**
     * Starts a {@link #writeIfNext}, as {@link #writeAsync} starts a write. A mismatch is a refusal like any other:
     * later writes are rejected until {@link #flush()}.
     *
     * @param nextOffset the offset that the record must get
     * @param payload the record, which is copied
     * @return a future that always completes, as {@link #writeIfNext} would return or throw
     */
    public CompletableFuture<Receipt> writeIfNextAsync(final long nextOffset, final byte[] payload) {
        return writes().writeAsync(Batch.of(List.of(payload)).ifNext(nextOffset));
    }

    /**
     * Starts a {@link #writeAtomic}, as {@link #writeAsync} starts a write. A batch counts as one write, and the call
     * blocks while 3 MiB of batches are unacknowledged.
     *
     * @param payloads 1 to 1,000 records of at most 1 MiB in total, which are copied
     * @return a future that always completes, as {@link #writeAtomic} would return or throw
     */
    public CompletableFuture<List<Receipt>> writeAtomicAsync(final List<byte[]> payloads) {
        return writes().writeAtomicAsync(Batch.of(payloads));
    }

    /**
     * Starts a {@link #writeAtomicIfNext}, as {@link #writeAtomicAsync} starts a batch.
     *
     * @param nextOffset the offset that the first record must get
     * @param payloads 1 to 1,000 records of at most 1 MiB in total, which are copied
     * @return a future that always completes, as {@link #writeAtomicIfNext} would return or throw
     */
    public CompletableFuture<List<Receipt>> writeAtomicIfNextAsync(final long nextOffset, final List<byte[]> payloads) {
        return writes().writeAtomicAsync(Batch.of(payloads).ifNext(nextOffset));
    }

    /**
     * Waits for earlier writes that were asynchronous or have timed out, and throws their first failure. After the
     * gateway has refused one, further writes are rejected until this is called, so that no gap goes unnoticed.
     *
     * @throws io.fencegate.client.error.WriteUnansweredException if an asynchronous write has timed out since the last
     *     flush, or a timed-out write still gets no response
     */
    public void flush() {
        writes().flush();
    }

    /**
     * Reads the last accepted record, after this holder's earlier writes. It may be a previous holder's, but is never
     * a successor's.
     *
     * @return the record, or empty if none was ever written
     * @throws LockLostException if the lock is lost, or the read shows that a successor has written
     * @throws io.fencegate.client.error.NotReachableException if the gateway does not respond in time
     */
    public Optional<LastRecord> read() {
        tenure.checkHeld();
        writes().awaitSettled();
        final Optional<LastRecord> last = queries.read(name());
        tenure.checkRead(last.orElse(null));
        return last;
    }

    /**
     * Gives up this hold. The last hold waits for pending writes and releases the lease; if the sequencer does not
     * respond in time, the release continues in the background. It does not wait for the end of a minimum hold time.
     * A lease that is {@linkplain #retain() retained} is released later. A second call does nothing.
     *
     * <p>After the release, the last hold throws the failure of a write that the application has not seen: neither from
     * an earlier call, nor from the write's future or a stage that depends on it. A handler such as {@code
     * whenComplete} sees a failure; a {@code thenAccept} does not.
     *
     * @throws io.fencegate.client.error.FencegateException what {@link #write} would have thrown for that write
     */
    @Override
    public void close() {
        final Object pinned = pin.getAndSet(null);
        if (pinned != null) {
            tenure.close(hold);
            Reference.reachabilityFence(pinned);
        }
    }

    /**
     * Like {@link #close()}, but returns without waiting for the sequencer. It still waits for pending writes, and throws
     * their unseen failure. A later {@code close()} does nothing.
     *
     * <p>Other connections may find the lock taken for a moment longer. This connection's next acquire of the name comes
     * after the release, and closing the connection waits for it.
     *
     * @throws io.fencegate.client.error.FencegateException what {@link #close()} throws
     */
    public void closeInBackground() {
        final Object pinned = pin.getAndSet(null);
        if (pinned != null) {
            tenure.closeInBackground(hold);
            Reference.reachabilityFence(pinned);
        }
    }

    /** Like {@link #close()}, but throws no write's failure. For a caller that finds out by reading what was stored. */
    void release() {
        final Object pinned = pin.getAndSet(null);
        if (pinned != null) {
            tenure.release(hold);
            Reference.reachabilityFence(pinned);
        }
    }

    /** Like {@link #close()} for each lock, but within one timeout. It throws the first failure. */
    static void closeAll(final List<HeldLock> locks) {
        RuntimeException first = null;
        for (final HeldLock released : releaseAll(locks)) {
            try {
                released.tenure.throwIfReleasedWithFailure();
            } catch (final RuntimeException failure) {
                if (first == null) {
                    first = failure;
                } else {
                    first.addSuppressed(failure);
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** Like {@link #release()} for each lock, but within one timeout. Returns those that were still open. */
    static List<HeldLock> releaseAll(final List<HeldLock> locks) {
        final List<HeldLock> open = new ArrayList<>();
        final BitSet mustWait = new BitSet();
        final List<Object> pins = new ArrayList<>();
        for (final HeldLock lock : locks) {
            final Object pinned = lock.pin.getAndSet(null);
            if (pinned != null) {
                pins.add(pinned);
                mustWait.set(open.size(), lock.tenure.startRelease(lock.hold));
                open.add(lock);
            }
        }
        final long startNs = System.nanoTime();
        for (int i = 0; i < open.size(); i++) {
            open.get(i).tenure.finishRelease(mustWait.get(i), System.nanoTime() - startNs);
        }
        Reference.reachabilityFence(pins);
        return open;
    }

    @Override
    public String toString() {
        return "HeldLock[" + NameText.printable(name()) + " token="
                + Token.describe(tenure.grant().token()) + "]";
    }

    Tenure tenure() {
        return tenure;
    }

    private LockWriter writes() {
        tenure.checkUse(hold);
        return tenure.writes();
    }
}
