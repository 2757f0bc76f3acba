package io.fencegate.client.connection;

import io.fencegate.client.LastRecord;
import io.fencegate.client.Receipt;
import io.fencegate.client.connection.engine.Holds;
import io.fencegate.client.connection.engine.LockWriter;
import io.fencegate.client.connection.engine.Queries;
import io.fencegate.client.connection.engine.Tenure;
import io.fencegate.client.error.LockLostException;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.grant.Token;
import java.lang.ref.Reference;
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
 */
public final class HeldLock implements AutoCloseable {
    /** Keeps the tenure from counting as abandoned. Null once this handle is closed. */
    private final AtomicReference<Object> pin;

    private final Tenure tenure;
    private final Holds.Hold hold;
    private final Queries queries;

    HeldLock(final Tenure tenure, final Queries queries) {
        this.pin = new AtomicReference<>(tenure.pin());
        this.tenure = tenure;
        this.hold = tenure.latestHold();
        this.queries = queries;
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
     * Appends a record and waits for the gateway to accept it. It survives power loss only with {@code
     * journal.durability=disk}.
     *
     * @param payload the record
     * @return the receipt
     * @throws LockLostException if the lock is lost or fenced; nothing was written
     * @throws io.fencegate.client.error.RefusedException if the record is too large or the disk is full; nothing was
     *     written
     * @throws io.fencegate.client.error.WriteUnansweredException on a timeout; the write is retried while the lock is
     *     held, so do not repeat it
     * @throws io.fencegate.client.error.InDoubtException if the response was lost and the lock was then fenced
     */
    public Receipt write(final byte[] payload) {
        return writes().write(payload);
    }

    /**
     * Deletes the resource, with the guarantees and exceptions of {@link #write}. Reads find nothing until the next
     * write. After the release, the gateway may reclaim the resource's entry in its fence table.
     *
     * @return the deletion's sequence and journal position
     */
    public Receipt delete() {
        return writes().delete();
    }

    /**
     * Appends a record without waiting for the response. Records are appended in call order. The call blocks while 256
     * writes or 128 KiB are unacknowledged. If it throws, nothing was written.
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
     * Waits for earlier asynchronous writes and throws their first failure. After the gateway has refused one, further
     * writes are rejected until this is called, so that no gap goes unnoticed.
     */
    public void flush() {
        writes().flush();
    }

    /**
     * Reads the last accepted record, after this holder's earlier writes. It may be a previous holder's. Reads
     * are not fenced: until this holder learns that it lost the lock, it may also be a successor's.
     *
     * @return the record, or empty if none was ever written
     * @throws LockLostException if the lock is lost
     * @throws io.fencegate.client.error.NotReachableException if the gateway does not respond in time
     */
    public Optional<LastRecord> read() {
        tenure.checkHeld();
        writes().awaitSettled();
        return queries.read(name());
    }

    /**
     * Gives up this hold. The last hold waits for pending writes and releases the lease; if the sequencer does not
     * respond in time, the release continues in the background. It does not throw, and a second call does nothing.
     */
    @Override
    public void close() {
        final Object pinned = pin.getAndSet(null);
        if (pinned != null) {
            tenure.release(hold);
            Reference.reachabilityFence(pinned);
        }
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
