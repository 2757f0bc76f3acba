package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.jvm.Heap;
import io.fencegate.client.connection.engine.read.SharedFeed;
import io.fencegate.client.connection.engine.read.SharedReads;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.link.OutOfMemory;
import io.fencegate.client.log.LogState;
import io.fencegate.client.takeover.LogReplica;
import io.fencegate.client.takeover.LogTenure;
import io.fencegate.client.takeover.RecordFeed;
import io.fencegate.codecs.text.NameText;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.LangUtil;

/**
 * A resource, its lock, and a {@link LogState} that is built from its records. Every process runs the same code: the log
 * is a hot standby, which applies the holder's records in the background, until {@link #takeOver()} returns, and again
 * after that tenure.
 *
 * <pre>{@code
 * try (var log = gate.log("ledger", state);
 *         var held = log.takeOver()) {
 *     held.append(withdrawal, deposit);
 * }
 * }</pre>
 *
 * <p>The log waits through outages. It stops for good, and its methods then throw the cause, after a {@link
 * io.fencegate.client.error.HistoryTrimmedException} (records are missing, and no snapshot replaces them), a {@link
 * io.fencegate.client.error.HistoryChangedException}, a {@link io.fencegate.client.error.StateFailedException}, a
 * {@link io.fencegate.client.error.GatewayWentBackException} or a refused read.
 *
 * <p>Thread-safe.
 */
public final class ReplicatedLog implements AutoCloseable {
    /** Guards the replica and the state. Fair, so that a standby that is catching up lets other calls in. */
    private final ReentrantLock stateLock = new ReentrantLock(true);

    private final CompletableFuture<Void> completion = new CompletableFuture<>();
    private final Set<CompletableFuture<?>> acquires = ConcurrentHashMap.newKeySet();
    private final Runnable applyArrived = this::applyArrived;
    private final FencedMutex mutex;
    private final SharedReads reads;
    private final LogReplica replica;

    /** The latest tenure, until its lock is released. */
    private HeldLog held;

    /** Whether a take-over was too slow or met an outage, so that the next must catch up before it queues. */
    private volatile boolean isBehind;

    ReplicatedLog(final FencedMutex mutex, final SharedReads reads, final LogState state) {
        this.mutex = mutex;
        this.reads = reads;
        this.replica = new LogReplica(mutex.name(), state, this::start);
        update(replica::follow);
    }

    private RecordFeed start(final CursorRequest request, final boolean isFollowing) {
        final SharedFeed feed = reads.start(request);
        if (isFollowing) {
            feed.consumeWith(() -> Heap.retry(applyArrived));
        }
        return feed;
    }

    private void applyArrived() {
        update(() -> {
            try {
                replica.poll(true);
            } catch (final RuntimeException failure) {
                replica.stop(failure);
            } catch (final Error failure) {
                if (OutOfMemory.isCauseOf(failure) && replica.nextOffset() >= 0) {
                    // The state is whole, so the retry continues from it.
                    throw failure;
                }
                replica.stop(new IllegalStateException("The log has failed: resource=" + name(), failure));
            }
        });
    }

    /**
     * Waits for the lock, raises the fence, marks the resource as kept, and applies the records that the state still
     * lacks. The state then reflects every record that any earlier holder has had acknowledged, or ever will. A resource
     * without records is empty. After an exception the lock is not held.
     *
     * <p>If applying them takes more than 2 s, it releases the lock for a standby that is ready, catches up without it,
     * and waits for it again. After a {@link NotReachableException}, the next call also catches up first.
     *
     * @return the tenure, which the caller closes
     * @throws InterruptedException if the thread is interrupted
     * @throws NotReachableException if the gateway does not respond in time; the call may be repeated
     * @throws io.fencegate.client.error.LockLostException if the lock is lost again before the state is complete; the
     *     call may be repeated
     * @throws IllegalStateException if the log or the connection is closed
     */
    public HeldLog takeOver() throws InterruptedException {
        return takeOverWith(mutex::acquireAsync, Optional::of).orElseThrow();
    }

    /**
     * Like {@link #takeOver()}, but waits for the lock for a limited time, as {@link FencedMutex#tryAcquire} does.
     *
     * @param wait the longest wait for the lock; applying the remaining records is not limited
     * @return the tenure, or empty if the lock stayed taken
     * @throws InterruptedException if the thread is interrupted
     */
    public Optional<HeldLog> tryTakeOver(final Duration wait) throws InterruptedException {
        final long waitNs = Math.max(0, TimeUnit.NANOSECONDS.convert(wait));
        final long startNs = System.nanoTime();
        return takeOverWith(
                () -> mutex.tryAcquireAsync(Duration.ofNanos(Math.max(0, waitNs - (System.nanoTime() - startNs)))),
                Function.identity());
    }

    private <T> Optional<HeldLog> takeOverWith(
            final Supplier<CompletableFuture<T>> start, final Function<T, Optional<HeldLock>> lockOf)
            throws InterruptedException {
        try {
            for (long limitNs = LogTenure.CATCH_UP_LIMIT_NS; ; limitNs *= 2) {
                checkNotEnded();
                if (isBehind) {
                    updateInterruptibly(this::catchUpBeforeQueueing);
                }
                final Optional<HeldLock> lock = await(start.get(), lockOf);
                if (lock.isEmpty()) {
                    return Optional.empty();
                }
                final HeldLog next = tryHold(lock.get(), limitNs);
                if (next != null) {
                    return Optional.of(next);
                }
                isBehind = true;
            }
        } catch (final NotReachableException unreachable) {
            isBehind = true;
            throw unreachable;
        }
    }

    private void catchUpBeforeQueueing() {
        try {
            replica.catchUp();
            isBehind = false;
        } catch (final NotReachableException unreachable) {
            // Only a live holder outpaces a standby, and the snapshots end with its tenure.
            if (!replica.wasOutpaced()) {
                throw unreachable;
            }
        }
    }

    /** Returns null if it has released the lock, because the state was not complete in time. */
    private HeldLog tryHold(final HeldLock lock, final long limitNs) throws InterruptedException {
        final CatchUpDeadline deadline = new CatchUpDeadline();
        try {
            deadline.start(lock, limitNs + reads.exchangeDelayNs());
            final HeldLog next = new HeldLog(this, replica, lock);
            // A full heap ends tenures, and must not keep the log from following again.
            final Runnable close = next::close;
            lock.tenure().onEnded(() -> Heap.retry(close));
            updateInterruptibly(() -> {
                replica.takeOver(next.writer(), deadline::cancel);
                held = next;
            });
            return next;
        } catch (final InterruptedException | RuntimeException | Error failure) {
            final boolean isLate = !deadline.tryCancel();
            lock.release();
            if (isLate && failure instanceof RuntimeException && !isOutage(failure)) {
                return null;
            }
            throw failure;
        }
    }

    private boolean isOutage(final Throwable failure) {
        return failure instanceof NotReachableException && !locked(replica::wasOutpaced);
    }

    /** The wait also ends when the log does. */
    private <T> Optional<HeldLock> await(
            final CompletableFuture<T> acquire, final Function<T, Optional<HeldLock>> lockOf)
            throws InterruptedException {
        acquires.add(acquire);
        try {
            if (completion.isDone()) {
                acquire.cancel(false);
            }
            return lockOf.apply(acquire.get());
        } catch (final InterruptedException interrupted) {
            if (!acquire.cancel(false) && !acquire.isCompletedExceptionally()) {
                lockOf.apply(acquire.join()).ifPresent(HeldLock::close);
            }
            throw interrupted;
        } catch (final CancellationException ended) {
            checkNotEnded();
            throw ended;
        } catch (final ExecutionException failed) {
            LangUtil.rethrowUnchecked(failed.getCause());
            throw new IllegalStateException(failed);
        } finally {
            acquires.remove(acquire);
        }
    }

    private void checkNotEnded() {
        if (completion.isDone()) {
            final Throwable failure =
                    completion.handle((none, thrown) -> thrown).join();
            throw failure instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException("The log is closed: resource=" + name());
        }
    }

    /**
     * Applies every record that was acknowledged before the call, so that a {@link #query} after it is linearizable.
     *
     * @throws InterruptedException if the thread is interrupted
     * @throws NotReachableException if the gateway does not respond in time, or snapshots come faster than they load
     */
    public void catchUp() throws InterruptedException {
        updateInterruptibly(replica::catchUp);
    }

    /**
     * Reads the state while nothing else uses it, between two batches. A standby's state may lag behind the holder's.
     * The reader may append, which makes a check and its append atomic among this process's threads.
     *
     * @param <T> the type of the result
     * @param reader reads the state, on the calling thread
     * @return the reader's result
     * @throws NotReachableException if an outage or newer snapshots have interrupted a load, until one is complete
     */
    public <T> T query(final Supplier<T> reader) {
        Objects.requireNonNull(reader, "reader");
        return locked(() -> {
            replica.checkReadable();
            return reader.get();
        });
    }

    /** {@return the offset after the last record that the state reflects} It throws what {@link #query} throws. */
    public long nextOffset() {
        return query(replica::nextOffset);
    }

    /**
     * Returns the snapshot that the state was last loaded from. If that state is wrong, pass the offset to {@link
     * LogState#withoutSnapshot}.
     *
     * @return the snapshot's offset, or empty if the state was built from records alone
     */
    public OptionalLong loadedSnapshot() {
        return locked(replica::loadedSnapshot);
    }

    /** {@return the name of the resource and of its lock} */
    public String name() {
        return mutex.name();
    }

    /** {@return a future that completes on {@link #close()}, or fails with the exception that has stopped the log} */
    public CompletableFuture<Void> completion() {
        return completion.copy();
    }

    /**
     * Stops following, releases the lock if it is held, and fails waiting take-overs. The state stays as it is, which
     * is incomplete if a snapshot was being loaded.
     */
    @Override
    public void close() {
        replica.cancel();
        update(replica::close);
        end(null);
    }

    @Override
    public String toString() {
        return "ReplicatedLog[" + NameText.printable(name()) + "]";
    }

    void update(final Runnable change) {
        locked(() -> {
            change.run();
            return null;
        });
    }

    <T> T locked(final Supplier<T> action) {
        stateLock.lock();
        try {
            return action.get();
        } finally {
            unlock();
        }
    }

    private void updateInterruptibly(final Runnable change) throws InterruptedException {
        stateLock.lockInterruptibly();
        try {
            change.run();
        } catch (final NotReachableException unreachable) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw unreachable;
        } finally {
            unlock();
        }
    }

    /** Then does what the replica's new state calls for, which may block or run the application's code. */
    private void unlock() {
        final HeldLog ended = held != null && !replica.isHeldBy(held.writer()) ? held : null;
        final RuntimeException failure = replica.isCancelled() ? null : replica.failure();
        held = ended == null ? held : null;
        stateLock.unlock();
        if (ended != null) {
            ended.release();
        }
        if (failure != null && end(failure)) {
            reads.reportEnd("The log " + name(), failure);
        }
    }

    /** Returns false if the log has ended already. */
    private boolean end(final RuntimeException failure) {
        final boolean isFirst = failure == null ? completion.complete(null) : completion.completeExceptionally(failure);
        acquires.forEach(acquire -> acquire.cancel(false));
        return isFirst;
    }
}
