package io.fencegate.client;

import io.fencegate.client.log.LogListener;
import io.fencegate.client.log.LogState;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.takeover.LogReplica;
import io.fencegate.client.takeover.LogSource;
import io.fencegate.client.takeover.LogTenure;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.agrona.DirectBuffer;

/**
 * The polling client's form of {@code ReplicatedLog}, with its guarantees and exceptions: a {@link LogState} that is
 * built from a resource's records. With a {@link io.fencegate.client.log.BufferState}, a steady holder and a steady
 * standby allocate nothing.
 *
 * <pre>{@code
 * log.campaign(Duration.ofSeconds(2), listener);
 * while (isRunning) {
 *     int work = client.poll() + log.poll();
 *     if (hasOrder() && log.offer(order, 0, length) >= 0) {
 *         nextOrder(); // the state applies it in a later poll
 *     }
 *     idle.idle(work);
 * }
 * }</pre>
 *
 * <p>{@link #campaign}, {@link #poll} and the offers do not block. The other writing methods do, and first wait for what
 * was offered.
 *
 * <p>Not thread-safe: use it on its client's thread. The state is called only inside this class's methods, and never
 * inside an offer.
 */
public final class PolledLog implements AutoCloseable {
    /** Offer result: too many records are pending, or a snapshot is in progress. Call {@link #poll}, then retry. */
    public static final long BACK_PRESSURED = FencedWriter.BACK_PRESSURED;

    /** Offer result: this log is a standby. */
    public static final long NOT_HOLDER = FencedWriter.NOT_OPEN;

    private final BatchPool records = new BatchPool();
    private final BatchPool chunks = new BatchPool();
    private final FencegateClient client;
    private final String resource;
    private final LogReplica replica;
    private final LogCampaign campaign;

    /** Null in the warm-up's own logs. */
    private final LogWarmUp warmUp;

    // Both are null before the first take-over, and then belong to the latest.
    private PolledWriter writer;
    private LogTenure tenure;

    PolledLog(
            final FencegateClient client,
            final String resource,
            final LogState state,
            final LogSource source,
            final LogWarmUp warmUp) {
        this.client = client;
        this.resource = resource;
        this.warmUp = warmUp;
        replica = new LogReplica(resource, Objects.requireNonNull(state, "state"), source);
        campaign = new LogCampaign(client, resource, this, replica);
        replica.follow();
    }

    /**
     * From now on, becomes the holder whenever it can get the lock. As this log and its client are polled, it catches up,
     * waits for the lock, takes over and renews the lease. If that fails in an outage, or the tenure ends, it starts
     * again. {@link #stepDown()} ends the campaign, and so does a refusal that {@link #poll} throws, such as of the login.
     * An {@link OutOfMemoryError} outside the state is thrown too, but the campaign goes on.
     *
     * <p>The first wait in a process rehearses the take-over in memory, which allocates a few megabytes.
     *
     * @param ttl how long the lease outlives its last renewal, 50 ms to 24 h
     * @param listener receives the events, inside {@link #poll}
     * @throws IllegalStateException if it is the holder or is closed, or a log of its client campaigns for the resource
     */
    public void campaign(final Duration ttl, final LogListener listener) {
        replica.checkUsable();
        if (campaign.isActive() || isHolder()) {
            throw new IllegalStateException(
                    "The log campaigns or is the holder already: resource=" + resource + ". Call stepDown() first.");
        }
        campaign.start(Objects.requireNonNull(ttl, "ttl"), Objects.requireNonNull(listener, "listener"));
    }

    /**
     * Runs one duty cycle. A standby applies the records that have arrived, and the holder those that are acknowledged.
     * It also advances the campaign, a snapshot, and the load of one. It does not replace {@link FencegateClient#poll()}.
     *
     * <p>A snapshot is kept in memory between the state and the gateway. Only for one that is larger than an eighth of the
     * heap does this method block, and poll the client meanwhile.
     *
     * <p>It throws why the log has stopped, and what the state's {@code save} has thrown. Without a campaign, whose
     * listener gets them, it also throws the failures of offers, as {@link #append} would.
     *
     * @return the work count; 0 if idle
     */
    public int poll() {
        client.thread().enterAlone();
        client.thread().exit(true);
        try {
            final int workCount = replica.poll(false);
            if (campaign.isActive()) {
                return workCount + campaign.poll() + warmUp();
            }
            return isHolder() ? tenure.poll() : workCount;
        } catch (final RuntimeException | Error failure) {
            if (replica.failure() != null) {
                campaign.stop();
            }
            throw failure;
        }
    }

    private int warmUp() {
        if (warmUp == null) {
            return 0;
        }
        if (campaign.isQueued()) {
            return warmUp.poll();
        }
        warmUp.close();
        return 0;
    }

    /**
     * Queues a record and sends it if possible, without blocking or allocating. A later {@link #poll} applies it, once it
     * is acknowledged. Records are stored in the order of their offers, and none is stored after one that has failed.
     *
     * @param buffer contains the record; reusable once this method returns
     * @param index of the record's first byte
     * @param length of the record, in bytes
     * @return the record's offset; or, if it was not queued, {@link #BACK_PRESSURED} or {@link #NOT_HOLDER}
     * @throws io.fencegate.client.error.RefusedException with {@code TOO_LARGE} if it is too long; nothing is queued
     * @throws IndexOutOfBoundsException if the range is outside the buffer; nothing is queued
     */
    public long offer(final DirectBuffer buffer, final int index, final int length) {
        final long refusal = checkOffer();
        if (refusal < 0) {
            return refusal;
        }
        final Batch batch = tenure.newBatch();
        batch.add(buffer, index, length);
        // The record is copied by its address, and the application may have no further use for the buffer.
        Reference.reachabilityFence(buffer);
        return offer(batch);
    }

    /**
     * Queues records as one atomic batch, as {@link #offer} queues a record. One poll applies all of them.
     *
     * @param payloads one whole buffer for each of 1 to 1,000 records, of at most 1 MiB in total
     * @return the offset of the first record, or a negative result as from {@link #offer}
     * @throws io.fencegate.client.error.RefusedException with {@code TOO_LARGE} beyond those limits; nothing is queued
     * @throws IllegalArgumentException if there is no record
     */
    public long offerAtomic(final List<? extends DirectBuffer> payloads) {
        final long refusal = checkOffer();
        if (refusal < 0) {
            return refusal;
        }
        final Batch batch = tenure.newBatch().addAll(payloads);
        Reference.reachabilityFence(payloads);
        return offer(batch);
    }

    private long offer(final Batch batch) {
        final long offset = tenure.offer(batch);
        return offset < 0 ? BACK_PRESSURED : offset;
    }

    /**
     * Starts a {@link #snapshot()} of the state after the records that were offered. Offers return {@link
     * #BACK_PRESSURED} until later polls have stored it and have trimmed.
     *
     * @return 0 if it was started, or a negative result as from {@link #offer}
     */
    public long offerSnapshot() {
        return offerSnapshot(false);
    }

    /**
     * Starts a {@link #snapshotAndTrim()}, as {@link #offerSnapshot()} starts a snapshot.
     *
     * @return 0 if it was started, or a negative result as from {@link #offer}
     */
    public long offerSnapshotAndTrim() {
        return offerSnapshot(true);
    }

    private long offerSnapshot(final boolean trimsAll) {
        final long refusal = checkOffer();
        if (refusal == 0) {
            tenure.startSnapshot(trimsAll);
        }
        return refusal;
    }

    private long checkOffer() {
        replica.checkUsable();
        if (!isHolder()) {
            return NOT_HOLDER;
        }
        return tenure.acceptsOffers() ? 0 : BACK_PRESSURED;
    }

    /** {@return the number of records that the holder has offered and not applied; 0 on a standby} */
    public int pending() {
        return isHolder() ? tenure.pending() : 0;
    }

    /** Blocks until every record that was acknowledged before the call is applied. */
    public void catchUp() {
        replica.catchUp();
    }

    /**
     * Takes over under a lease that the caller acquires and renews, in place of a {@link #campaign}. It marks the
     * resource as kept, and blocks until the state reflects every record of the earlier holders. Call
     * {@link #catchUp()} before you acquire the lease, so that a standby that is behind does not keep it from others.
     *
     * @param opened a writer that was just opened, and that the caller uses for nothing else until {@link #stepDown()}
     * @throws IllegalArgumentException if it is a writer of another resource, or has written since its last open
     * @throws IllegalStateException if this log campaigns
     */
    public void takeOver(final FencedWriter opened) {
        if (campaign.isActive()) {
            throw new IllegalStateException("The log campaigns: resource=" + resource + ". Call stepDown() first.");
        }
        if (!opened.resource().equals(resource)) {
            throw new IllegalArgumentException(
                    "The writer is for another resource: resource=" + resource + " writer=" + opened.resource());
        }
        if (opened.pending() > 0 || opened.nextOffset() != opened.tail().offsetNext()) {
            throw new IllegalArgumentException(
                    "The writer has written since it was opened: resource=" + resource + ". Call reopen() first.");
        }
        startTakeOver(opened, () -> {}).await();
    }

    LogTenure startTakeOver(final FencedWriter opened, final Runnable onCaughtUp) {
        final PolledWriter next = opened.forLog(records, chunks, client.config().callTimeoutNs());
        tenure = replica.startTakeOver(next, onCaughtUp);
        writer = next;
        return tenure;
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
        return tenure != null && tenure.isLeading();
    }

    /**
     * Becomes a standby again. It ends a campaign, whose lock is released as the client is polled or closed. After {@link
     * #takeOver}, the caller closes the writer, and releases the lease. {@linkplain #pending() Pending} records may or
     * may not be stored, and the standby applies those that are. If a listener calls this during a blocking write of the
     * log, that call throws {@link io.fencegate.client.error.NotReachableException}.
     */
    public void stepDown() {
        campaign.stop();
        endTenure();
    }

    void endTenure() {
        final PolledWriter ended = writer;
        writer = null;
        tenure = null;
        if (replica.isHeldBy(ended)) {
            ended.abandon();
        }
        if (client.isOpen()) {
            replica.stepDown(ended);
        }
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

    /** Stops following, and ends a campaign as {@link #stepDown()} does. It does not close the caller's writer. */
    @Override
    public void close() {
        replica.cancel();
        stepDown();
        replica.close();
        if (warmUp != null) {
            warmUp.close();
        }
    }
}
