package io.fencegate.client;

import io.fencegate.client.log.LogState;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.ResourceTail;
import io.fencegate.client.takeover.LogReplica;
import io.fencegate.client.takeover.LogWriter;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * The polling client's form of {@code ReplicatedLog}, with its guarantees and exceptions: a {@link LogState} that is
 * built from a resource's records. The caller acquires and renews the lease, and opens the writer.
 *
 * <p>Not thread-safe: use it on its client's thread. The state is called only inside this class's methods.
 */
public final class PolledLog implements AutoCloseable {
    private final String resource;
    private final LogReplica replica;
    private Writer writer;

    PolledLog(final LogCalls calls, final String resource, final LogState state) {
        this.resource = resource;
        replica = new LogReplica(
                resource,
                Objects.requireNonNull(state, "state"),
                (request, isFollowing) -> new PolledFeed(calls, request));
        replica.follow();
    }

    /**
     * As a standby, applies the records that have arrived. It blocks only to find and load a snapshot, and polls the
     * client meanwhile. If an outage interrupts that, the state is incomplete while {@link #nextOffset()} throws.
     *
     * @return the work count; 0 if idle
     */
    public int poll() {
        return replica.poll();
    }

    /** Blocks until every record that was acknowledged before the call is applied. */
    public void catchUp() {
        replica.catchUp();
    }

    /**
     * Marks the resource as kept, and blocks until the state reflects every record of the earlier holders. Call
     * {@link #catchUp()} before you acquire the lease, so that a standby that is behind does not keep it from others.
     *
     * @param opened a writer that was just opened, and that the caller uses for nothing else until {@link #stepDown()}
     * @throws IllegalArgumentException if it is a writer of another resource, or has written since its last open
     */
    public void takeOver(final FencedWriter opened) {
        if (!opened.resource().equals(resource)) {
            throw new IllegalArgumentException(
                    "The writer is for another resource: resource=" + resource + " writer=" + opened.resource());
        }
        if (opened.nextOffset() != opened.tail().offsetNext()) {
            throw new IllegalArgumentException(
                    "The writer has written since it was opened: resource=" + resource + ". Call reopen() first.");
        }
        final Writer next = new Writer(opened);
        replica.takeOver(next, () -> {});
        writer = next;
    }

    /**
     * Appends records as one atomic batch, and applies them once they are acknowledged. Any failure of the write, other
     * than a refusal as too large or for a full disk, makes this a standby again. A full disk also trims the records
     * before the newest snapshot.
     *
     * @param records 1 to 1,000 records of at most 1 MiB in total
     * @return the offset of the first one
     * @throws IllegalStateException if this is a standby
     */
    public long append(final List<byte[]> records) {
        return replica.append(writer, records);
    }

    /**
     * Streams the state to the gateway, and then trims the records before the previous snapshot, so the first one trims
     * nothing. If the last append was refused for a full disk, it trims as {@link #snapshotAndTrim()} does. It fails as
     * {@link #append} does. If there is no record since the last snapshot, it stores nothing.
     *
     * @return the newest snapshot's offset; 0 if the resource has no record
     */
    public long snapshot() {
        return replica.snapshot(writer);
    }

    /**
     * Takes a {@link #snapshot()}, and trims all records before it. That ends the followers that have not read them
     * yet, and leaves no history to replace a faulty snapshot.
     *
     * @return the snapshot's offset, which is now the resource's first
     */
    public long snapshotAndTrim() {
        return replica.snapshotAndTrim(writer);
    }

    /** {@return whether this log has taken over, and has not become a standby since} */
    public boolean isHolder() {
        return replica.isHeldBy(writer);
    }

    /** Becomes a standby again. The caller closes the writer, and releases the lease. */
    public void stepDown() {
        replica.stepDown(writer);
    }

    /**
     * Returns the offset after the last record that the state reflects.
     *
     * @return the offset
     * @throws io.fencegate.client.error.NotReachableException while the load of a snapshot is incomplete
     */
    public long nextOffset() {
        replica.checkReadable();
        return replica.nextOffset();
    }

    /**
     * Returns the snapshot that the state was last loaded from. If that state is wrong, pass the offset to {@link
     * LogState#withoutSnapshot}.
     *
     * @return the snapshot's offset, or empty if the state was built from records alone
     */
    public OptionalLong loadedSnapshot() {
        return replica.loadedSnapshot();
    }

    /** Stops following. It does not close the writer. */
    @Override
    public void close() {
        replica.close();
    }

    /** Writes with the caller's writer. */
    private static final class Writer implements LogWriter {
        private final FencedWriter target;
        private Receipt lastChunk;

        Writer(final FencedWriter target) {
            this.target = target;
        }

        @Override
        public long token() {
            return target.grant().token();
        }

        @Override
        public ResourceTail tail() {
            return target.tail();
        }

        @Override
        public Written append(final long offset, final List<byte[]> payloads) {
            return written(target.writeAtomicIfNext(offset, payloads).get(payloads.size() - 1));
        }

        @Override
        public void trim(final long before) {
            target.forceTrim(before);
        }

        @Override
        public int chunkLengthMax() {
            return target.batchPayloadLengthMax();
        }

        @Override
        public void writeChunk(final Batch chunk) {
            target.queue(chunk);
        }

        @Override
        public void flushChunks() {
            lastChunk = target.awaitQueued();
        }

        @Override
        public Written lastChunk() {
            return written(lastChunk);
        }

        private static Written written(final Receipt receipt) {
            return new Written(receipt.offset(), receipt.generation(), receipt.position());
        }
    }
}
