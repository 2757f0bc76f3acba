package io.fencegate.client.session.reader;

import io.fencegate.client.session.writer.GatewayIdentity;
import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;

/**
 * Reads one resource by offset. It decides on each {@code Fetch}, verifies the responses, and queues whole batches
 * without a gap or a repeat, whatever connections are lost. Anything else ends in a {@link #failure()}.
 *
 * <p>When {@link #wantsFetch()}, the transport sends a request with this cursor's fields and calls {@link #onSent()}.
 * It then calls either {@link #onResponse} with the response to that request, or {@link #onConnectionLost()}.
 *
 * <p>Before it passes on a response, the transport may call {@link #tryReadAhead} and send the next request, so that
 * the gateway reads while this one is verified.
 *
 * <p>The first fetch, and the first after a lost connection, is linearizable and does not wait. It fixes the end of a
 * read that does not follow, and shows at once whether the history has changed.
 *
 * <p>Not thread-safe. Deterministic, and does not allocate per record.
 */
public final class FetchCursor {
    /** How long the gateway may hold a follower's fetch, in milliseconds. */
    public static final int WAIT_MS = 2000;

    /** The most bytes of records in one response. */
    public static final int LENGTH_MAX = WireLimits.MESSAGE_LENGTH_MAX - WireLimits.FETCHED_FIXED_LENGTH;

    /** Above the queued length of one response, so that the next is on its way while that one is processed. */
    private static final int READY_LENGTH_MAX = 96 << 10;

    /** Above the queued length of the longest batch. */
    private static final int BATCH_LENGTH_MAX = 2 * WireLimits.BATCH_LENGTH_MAX;

    private static final long NO_END = Long.MAX_VALUE;

    /** What a cursor does with the chunks of snapshots. */
    public enum Snapshots {
        /** They are not queued. */
        SKIP,
        /** They are queued like other records. */
        DELIVER,
        /**
         * If the next record was trimmed, or the cursor starts at the first offset, the snapshot at the first offset is
         * queued with {@link RecordQueue#LOAD}. That may start again before its last chunk. Other chunks are queued too,
         * but may lack their payloads.
         */
        LOAD
    }

    private enum Loading {
        NO,
        FIRST_CHUNK_DUE,
        IN_PROGRESS
    }

    private final RecordQueue records = new RecordQueue();
    private final PayloadCrc crc = new PayloadCrc();
    private final Mark received = new Mark();

    /** The end of the last whole batch. */
    private final Mark committed = new Mark();

    /** The end of the response that is about to be verified. */
    private final Mark ahead = new Mark();

    private final boolean isFollowing;
    private final Snapshots snapshots;
    private Loading loading = Loading.NO;

    /** Where the next request starts: {@link #received} or {@link #ahead}. */
    private Mark requested = received;

    private GatewayIdentity gateway;
    private long incarnation;
    private long offsetEnd = NO_END;
    private long offsetFirst;
    private long offsetNext;
    private int firstCountMax = Integer.MAX_VALUE;
    private boolean isInFlight;
    private boolean isVerified;
    private boolean hasStarted;
    private boolean wereChunksOmitted;
    private Verdict failure;
    private String failedCheck = "";
    private GatewayIdentity gatewayFound;

    /** A cursor that does not follow ends with the last record that was acknowledged before its first fetch. */
    public FetchCursor(final LogPosition start, final boolean isFollowing, final Snapshots snapshots) {
        this.isFollowing = isFollowing;
        this.snapshots = snapshots;
        gateway = start.gateway();
        incarnation = start.incarnation();
        hasStarted = start.offset() > 0 && start.gateway() != null;
        committed.offset = start.offset();
        committed.generation = start.generationLast();
        committed.position = start.positionLast();
        received.set(committed);
        if (snapshots == Snapshots.LOAD && start.offset() == FetchModes.OFFSET_FIRST) {
            loading = Loading.FIRST_CHUNK_DUE;
        }
    }

    /** Returns whether a request is due: none is in flight, and the consumer keeps up. */
    public boolean wantsFetch() {
        return !isInFlight && !isEnded() && records.readyLength() <= READY_LENGTH_MAX;
    }

    public long recordOffset() {
        return requested.offset;
    }

    public long incarnation() {
        return incarnation;
    }

    public long generationLast() {
        return requested.generation;
    }

    public long positionLast() {
        return requested.position;
    }

    /** Limits the records of the first response, for a consumer that may need no more. */
    public void limitFirstFetch(final int count) {
        firstCountMax = count;
    }

    public int countMax() {
        if (received.offset == FetchModes.OFFSET_NEXT) {
            return 0;
        }
        if (!hasStarted) {
            return firstCountMax;
        }
        return offsetEnd == NO_END
                ? Integer.MAX_VALUE
                : (int) Math.max(1, Math.min(offsetEnd - requested.offset, Integer.MAX_VALUE));
    }

    public int waitMs() {
        return isFollowing && isVerified ? WAIT_MS : 0;
    }

    /** Returns the request's {@link FetchModes}. */
    public int flags() {
        return (isVerified ? 0 : FetchModes.LINEARIZABLE) | (omitsChunks() ? FetchModes.WITHOUT_CHUNK_PAYLOADS : 0);
    }

    private boolean omitsChunks() {
        return snapshots != Snapshots.DELIVER && loading == Loading.NO;
    }

    public void onSent() {
        isInFlight = true;
        wereChunksOmitted = omitsChunks();
    }

    /** The request in flight, if any, will get no response. The next gateway may lack an incomplete batch. */
    public void onConnectionLost() {
        isInFlight = false;
        isVerified = false;
        requested = received;
        dropIncompleteBatch();
    }

    /**
     * Lets the next request start after a response that has not been verified yet. That is safe, because such a
     * response is either queued whole or ends the read.
     *
     * @return whether more records are known to follow, so that {@link #wantsFetch()} may be true now
     */
    public boolean tryReadAhead(final FetchResponse response) {
        if (!isVerified
                || loading != Loading.NO
                || response.verdict() != Verdict.FOUND
                || response.incarnation() != incarnation
                || response.recordOffset() != received.offset) {
            return false;
        }
        int queuedLength = 0;
        for (ahead.set(received); response.nextRecord(); ahead.offset++) {
            queuedLength += RecordQueue.entryLength(response.payloadLength());
            ahead.generation = response.recordGeneration();
            ahead.position = response.position();
        }
        response.rewind();
        if (ahead.offset == received.offset || ahead.offset >= Math.min(offsetEnd, response.offsetNext())) {
            return false;
        }
        if (records.readyLength() <= READY_LENGTH_MAX) {
            // The queue grows now, and not long after warm-up, when both responses first arrive in one poll.
            records.reserve(2 * queuedLength);
        }
        requested = ahead;
        isInFlight = false;
        return true;
    }

    /** Returns false if the gateway cannot serve the request now, so that the next one should be delayed. */
    public boolean onResponse(final FetchResponse response) {
        isInFlight &= requested == ahead;
        requested = received;
        switch (response.verdict()) {
            case RECOVERING, OVERLOADED, SESSION_LIMIT -> {
                return false;
            }
            case FOUND, TRIMMED, OFFSET_MISMATCH, HISTORY_CHANGED -> onHistory(response);
            default -> fail(response.verdict());
        }
        return true;
    }

    private void onHistory(final FetchResponse response) {
        if (!acceptsGateway(response.journalId(), response.generation())) {
            return;
        }
        offsetFirst = response.offsetFirst();
        offsetNext = response.offsetNext();
        final Verdict verdict = response.verdict();
        if (verdict == Verdict.HISTORY_CHANGED || incarnation != 0 && incarnation != response.incarnation()) {
            fail(Verdict.HISTORY_CHANGED);
        } else if (verdict == Verdict.TRIMMED) {
            onTrimmed();
        } else if (verdict == Verdict.OFFSET_MISMATCH || !isVerified && received.offset > offsetNext) {
            fail(hasStarted ? Verdict.HISTORY_CHANGED : Verdict.OFFSET_MISMATCH);
        } else {
            onFound(response);
        }
    }

    private boolean acceptsGateway(final long journalId, final long generation) {
        if (gateway != null && gateway.journalId() == journalId && gateway.generation() == generation) {
            return true;
        }
        final GatewayIdentity found = new GatewayIdentity(journalId, generation);
        if (gateway != null && !gateway.mayBecome(found)) {
            gatewayFound = found;
            fail(Verdict.HISTORY_CHANGED);
            return false;
        }
        gateway = found;
        return true;
    }

    private void onTrimmed() {
        if (snapshots != Snapshots.LOAD) {
            fail(Verdict.TRIMMED);
            return;
        }
        committed.set(new Mark());
        committed.offset = FetchModes.OFFSET_FIRST;
        dropIncompleteBatch();
        loading = Loading.FIRST_CHUNK_DUE;
        // The snapshot may lie after the end that was fixed earlier.
        offsetEnd = NO_END;
        isVerified = false;
    }

    private void onFound(final FetchResponse response) {
        if (received.offset < 0) {
            committed.offset = received.offset == FetchModes.OFFSET_FIRST ? offsetFirst : offsetNext;
            received.set(committed);
        }
        if (!isFollowing && offsetEnd == NO_END) {
            offsetEnd = offsetNext;
        }
        incarnation = response.incarnation();
        isVerified = true;
        hasStarted = true;
        records.identify(incarnation, gateway);
        if (!response.nextRecord()) {
            records.shrink();
        } else if (response.recordOffset() != received.offset) {
            failCheck("offset");
        } else {
            do {
                onRecord(response);
            } while (!isEnded() && response.nextRecord());
        }
        if (failure == null && loading != Loading.NO && received.offset >= Math.min(offsetEnd, offsetNext)) {
            fail(Verdict.TRIMMED);
        }
    }

    private void onRecord(final FetchResponse record) {
        final int flags = record.flags();
        final boolean isChunk = flags != RecordFlags.NONE;
        if (!isInOrder(record)) {
            failCheck("order");
        } else if (loading != Loading.NO) {
            onRecordWhileLoading(record, flags);
        } else if (isChunk && snapshots == Snapshots.SKIP || tryQueue(record, flags)) {
            advance(record);
        }
    }

    /** A read may start inside a batch, and so may a resource's history after a trim. */
    private boolean isInOrder(final FetchResponse record) {
        final int index = record.batchIndex();
        final int count = record.batchCount();
        final boolean isNextOfBatch = received.batchRemaining > 0
                ? index > 0 && count - index == received.batchRemaining
                : index == 0 || received.position == 0;
        return isNextOfBatch
                && index < count
                && count <= WireLimits.BATCH_COUNT_MAX
                && records.uncommittedLength() < BATCH_LENGTH_MAX
                && record.position() > received.position
                && RecordFlags.isValid(record.flags());
    }

    /** Verifies the queue's copy: a checksum of off-heap memory needs a JVM flag that applications do not have. */
    private boolean tryQueue(final FetchResponse record, final int flags) {
        final int copy = records.add(received.offset, flags, record);
        final boolean isOmitted = flags != RecordFlags.NONE && wereChunksOmitted;
        if (!isOmitted && crc.compute(records.buffer(), copy, record.payloadLength()) != record.payloadCrc()) {
            failCheck("checksum");
            return false;
        }
        return true;
    }

    /** Without one whole snapshot at the first offset, the trimmed records cannot be replaced. */
    private void onRecordWhileLoading(final FetchResponse record, final int flags) {
        final boolean isFirst = (flags & RecordFlags.CHUNK_FIRST) != 0;
        if (flags == RecordFlags.NONE || isFirst != (loading == Loading.FIRST_CHUNK_DUE)) {
            fail(Verdict.TRIMMED);
        } else if (tryQueue(record, flags | RecordQueue.LOAD)) {
            loading = (flags & RecordFlags.CHUNK_LAST) == 0 ? Loading.IN_PROGRESS : Loading.NO;
            advance(record);
        }
    }

    private void advance(final FetchResponse record) {
        received.offset++;
        received.generation = record.recordGeneration();
        received.position = record.position();
        received.batchRemaining = record.batchCount() - record.batchIndex() - 1;
        if (received.batchRemaining == 0) {
            records.commit();
            committed.set(received);
        }
    }

    private void dropIncompleteBatch() {
        records.dropUncommitted();
        received.set(committed);
    }

    private void failCheck(final String check) {
        failedCheck = check;
        fail(Verdict.CORRUPT_PAYLOAD);
    }

    /** Ends the read. The whole batches that are queued remain valid. */
    public void fail(final Verdict verdict) {
        if (!isEnded()) {
            failure = verdict;
            dropIncompleteBatch();
        }
    }

    /** Returns the queue from which the consumer takes the records. */
    public RecordQueue records() {
        return records;
    }

    /** Returns whether no more records will be queued: the read is complete, or has failed. */
    public boolean isEnded() {
        return failure != null || offsetEnd != NO_END && committed.offset >= offsetEnd && loading == Loading.NO;
    }

    /** Returns whether the gateway has accepted the position since the last lost connection. */
    public boolean isVerified() {
        return isVerified;
    }

    /** Returns whether the last response reported records that it did not contain. */
    public boolean isBehind() {
        return received.offset < offsetNext;
    }

    /** Returns the offset of the next record to deliver; negative while a special offset is not resolved. */
    public long offsetToDeliver() {
        return records.hasNext() ? records.nextOffset() : committed.offset;
    }

    /** Returns why the read has failed, or null. */
    public Verdict failure() {
        return failure;
    }

    /** Returns the name of the client's check that a response has failed; otherwise empty. */
    public String failedCheck() {
        return failedCheck;
    }

    /** Returns the resource's first offset as of the last response. */
    public long offsetFirst() {
        return offsetFirst;
    }

    /** Returns the resource's next offset as of the last response. */
    public long offsetNext() {
        return offsetNext;
    }

    /** Returns the journal that was read, or null before the first response. */
    public GatewayIdentity gateway() {
        return gateway;
    }

    /** Returns the gateway that ended the read because its journal was replaced or restored; otherwise null. */
    public GatewayIdentity gatewayFound() {
        return gatewayFound;
    }

    /** A point between two records. */
    private static final class Mark {
        private long offset;
        private long generation;
        private long position;
        private int batchRemaining;

        void set(final Mark other) {
            offset = other.offset;
            generation = other.generation;
            position = other.position;
            batchRemaining = other.batchRemaining;
        }
    }
}
