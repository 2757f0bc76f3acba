package io.fencegate.client.connection;

import io.fencegate.client.Receipt;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.Request;
import io.fencegate.client.session.writer.ResourceTail;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.client.takeover.LogRecords;
import io.fencegate.client.takeover.LogReplica;
import io.fencegate.client.takeover.LogWriter;
import io.fencegate.codecs.RecordFlags;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One tenure as the holder of a {@link ReplicatedLog}. It ends when it is closed, when the lock is lost, and when a
 * write times out or has an unknown outcome. The log then follows again, and so applies such a write if it was stored.
 *
 * <p>Thread-safe; calls run one at a time. They ignore interrupts, and preserve the flag.
 */
public final class HeldLog implements AutoCloseable {
    private final ReplicatedLog log;
    private final LogReplica replica;
    private final HeldLock lock;
    private final LogWriter writer = new Writer();

    HeldLog(final ReplicatedLog log, final LogReplica replica, final HeldLock lock) {
        this.log = log;
        this.replica = replica;
        this.lock = lock;
    }

    /**
     * Appends records as one atomic batch, and applies them to the state on this thread once they are acknowledged.
     *
     * @param records 1 to 1,000 records of at most 1 MiB in total
     * @return the offset of the first one
     * @throws LockLostException if the lock is lost; nothing was written
     * @throws RefusedException if the batch is too large or the disk is full; nothing was
     *     written, and the tenure goes on. A full disk also trims the records before the newest snapshot.
     * @throws io.fencegate.client.error.NotReachableException on a timeout; the outcome may be unknown
     * @throws io.fencegate.client.error.InDoubtException if the response was lost and the lock was then fenced
     * @throws io.fencegate.client.error.StateFailedException if the records were written, and the state has thrown
     * @throws IllegalStateException if the tenure has ended for another reason than a lost lock
     */
    public long append(final List<byte[]> records) {
        return whileHeld(() -> replica.append(writer, records));
    }

    /**
     * Appends records as {@link #append(List)} does.
     *
     * @param records 1 to 1,000 records of at most 1 MiB in total
     * @return the offset of the first one
     */
    public long append(final byte[]... records) {
        return append(List.of(records));
    }

    /**
     * Appends text records in UTF-8, as {@link #append(List)} does.
     *
     * @param records 1 to 1,000 records of at most 1 MiB in total
     * @return the offset of the first one
     */
    public long append(final String... records) {
        return append(LogRecords.payloadsOf(records));
    }

    /**
     * Streams the state to the gateway, and then trims the records before the previous snapshot, so the first one trims
     * nothing. If the last append was refused for a full disk, it trims as {@link #snapshotAndTrim()} does. Appends and
     * queries wait meanwhile.
     *
     * <p>It throws what {@link #append(List)} throws. If the state's {@code save} throws, so does this; nothing is trimmed,
     * and the tenure goes on. If there is no record since the last snapshot, it stores nothing.
     *
     * @return the newest snapshot's offset; 0 if the resource has no record
     */
    public long snapshot() {
        return whileHeld(() -> replica.snapshot(writer));
    }

    /**
     * Takes a {@link #snapshot()}, and trims all records before it. That ends the followers that have not read them
     * yet, and leaves no history to replace a faulty snapshot.
     *
     * @return the snapshot's offset, which is now the resource's first
     */
    public long snapshotAndTrim() {
        return whileHeld(() -> replica.snapshotAndTrim(writer));
    }

    private long whileHeld(final Supplier<Long> write) {
        return log.locked(() -> {
            if (!replica.isHeldBy(writer)) {
                lock.tenure().checkNotLost();
            }
            return write.get();
        });
    }

    /** {@return the fencing token, which is higher than that of every earlier tenure} */
    public long token() {
        return lock.token();
    }

    /**
     * Checks the lease by this process's clock, as {@link HeldLock#isHeld()} does.
     *
     * @return false once the tenure has ended
     */
    public boolean isHeld() {
        return lock.isHeld();
    }

    /**
     * Adds a callback that runs once if the lock is lost, as {@link HeldLock#onLost} does.
     *
     * @param listener called on a background thread; it may block
     * @return this tenure
     */
    public HeldLog onLost(final Consumer<? super LockLostException> listener) {
        lock.onLost(listener);
        return this;
    }

    /** Releases the lock, and makes the log a standby again. It does not throw, and a second call does nothing. */
    @Override
    public void close() {
        log.update(() -> replica.stepDown(writer));
        release();
    }

    @Override
    public String toString() {
        return "HeldLog[" + lock + "]";
    }

    void release() {
        lock.release();
    }

    LogWriter writer() {
        return writer;
    }

    /** Writes under the lock. A log of this API always waits, and so only chunks are pipelined. */
    private final class Writer implements LogWriter {
        private final Queue<CompletableFuture<Receipt>> chunks = new ArrayDeque<>();
        private Listener listener;

        @Override
        public void reportTo(final Listener tenure) {
            listener = tenure;
        }

        @Override
        public long token() {
            return lock.token();
        }

        @Override
        public ResourceTail tail() {
            return lock.tenure().writes().tail();
        }

        @Override
        public int chunkLengthMax() {
            return lock.tenure().writes().batchPayloadLengthMax();
        }

        @Override
        public boolean offer(final Request request, final boolean waits) {
            if (!(request instanceof Batch batch)) {
                lock.forceTrim(((Trim) request).before());
            } else if (batch.flags() == RecordFlags.NONE) {
                final Receipt last = lock.tenure().writes().write(batch);
                listener.onRecords(batch, last.offset(), last.generation(), last.position());
            } else {
                offerChunk(batch);
            }
            return true;
        }

        private void offerChunk(final Batch chunk) {
            try {
                chunks.add(lock.tenure().writes().writeAsync(chunk));
            } catch (final RuntimeException failure) {
                try {
                    settle(true);
                } catch (final RefusedException ignored) {
                    // The chunks after a refused one are refused too.
                }
                throw failure;
            }
        }

        @Override
        public boolean settle(final boolean waits) {
            if (chunks.isEmpty()) {
                return true;
            }
            try {
                lock.flush();
                return true;
            } finally {
                reportChunks();
            }
        }

        private void reportChunks() {
            for (final CompletableFuture<Receipt> chunk : chunks) {
                if (!chunk.isDone() || chunk.isCompletedExceptionally()) {
                    break;
                }
                final Receipt receipt = chunk.join();
                listener.onChunk(receipt.offset(), receipt.generation(), receipt.position());
            }
            chunks.clear();
        }
    }
}
