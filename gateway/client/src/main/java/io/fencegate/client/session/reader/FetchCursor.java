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
 * read that does not follow, and shows at once whether the history has changed. It starts one record early if the
 * cursor has that record's fingerprint, and compares the two. Only if the record is gone does the cursor rely on the
 * gateway's check of generation and position, which a restored journal could pass with another record.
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
        /** They are queued like other records, but those that a trim has removed are not missed. */
        DELIVER_REMAINING,
        /**
         * If the next record was trimmed, or the cursor starts at the first offset, the snapshot at the first offset is
         * queued with {@link RecordQueue#LOAD}. That may start again before its last chunk. Other chunks are queued too,
         * but may lack their payloads.
         */
        LOAD
    }

    /** Who has chosen the start. An application may ask for a bookmark before the first record is delivered. */
    public enum Origin {
        /** The library. Another journal ends the read. */
        INTERNAL,
        /** An application. Another journal ends the read once it has begun. */
        OFFSET,
        /** An application. The read continues in any journal that has its last record. */
        BOOKMARK
    }

    private enum Loading {
        NO,
        FIRST_CHUNK_DUE,
        IN_PROGRESS
    }

    private final RecordQueue records = new RecordQueue();
    private final PayloadCrc crc = new PayloadCrc();
    private final ReadMark received = new ReadMark();

    /** The end of the last whole batch. */
    private final ReadMark committed = new ReadMark();

    /** The end of the response that is about to be verified. */
    private final ReadMark ahead = new ReadMark();

    private final boolean isFollowing;
    private final Snapshots snapshots;
    private final Origin origin;
    private Loading loading = Loading.NO;

    /** Where the next request starts: {@link #received} or {@link #ahead}. */
    private ReadMark requested = received;

    /** The gateway that has responded since the last lost connection, or null. */
    private GatewayIdentity peer;

    private long offsetEnd = NO_END;
    private long offsetFirst;
    private long offsetNext;
    private int firstCountMax = Integer.MAX_VALUE;
    private boolean isInFlight;
    private boolean isVerified;
    private boolean hasStarted;
    private boolean isAccepted;
    private boolean isInSnapshot;

    /** Whether the next request starts one record early. */
    private boolean isLastDue;

    private boolean wereChunksOmitted;
    private Verdict failure;
    private String failedCheck = "";
    private GatewayIdentity gatewayFound;

    /** A cursor that does not follow ends with the last record that was acknowledged before its first fetch. */
    public FetchCursor(final LogPosition start, final boolean isFollowing, final Snapshots snapshots) {
        this(start, isFollowing, snapshots, Origin.INTERNAL);
    }

    public FetchCursor(
            final LogPosition start, final boolean isFollowing, final Snapshots snapshots, final Origin origin) {
        this.isFollowing = isFollowing;
        this.snapshots = snapshots;
        this.origin = origin;
        committed.set(start);
        hasStarted = committed.hasHistory();
        isLastDue = needsLastRecord();
        received.set(committed);
        if (snapshots == Snapshots.LOAD && start.offset() == FetchModes.OFFSET_FIRST) {
            loading = Loading.FIRST_CHUNK_DUE;
        }
    }

    /** To compare it with the one that was read, or to have it for a bookmark of the start. */
    private boolean needsLastRecord() {
        return committed.offset > 0 && (committed.fingerprint != 0 || origin != Origin.INTERNAL && !isAccepted);
    }

    /** Returns whether a request is due: none is in flight, and the consumer keeps up. */
    public boolean wantsFetch() {
        return !isInFlight && !isEnded() && records.readyLength() <= READY_LENGTH_MAX;
    }

    public long recordOffset() {
        return requested.offset - (isLastDue ? 1 : 0);
    }

    public long incarnation() {
        return committed.incarnation;
    }

    /**
     * Returns the newest generation that is known to have had the last record. Its start has synced that record, and
     * the gateway is more likely to know where it ended.
     */
    public long generationLast() {
        if (positionLast() == 0) {
            return 0;
        }
        final boolean hadRecord = committed.gateway != null && (isVerified || committed.fingerprint != 0);
        return Math.max(requested.generation, hadRecord ? committed.gateway.generation() : 0);
    }

    public long positionLast() {
        return isLastDue ? 0 : requested.position;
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
                : (int) Math.max(1, Math.min(offsetEnd - recordOffset(), Integer.MAX_VALUE));
    }

    public int waitMs() {
        return isFollowing && isVerified ? WAIT_MS : 0;
    }

    /** Returns the request's {@link FetchModes}. */
    public int flags() {
        return (isVerified ? 0 : FetchModes.LINEARIZABLE) | (omitsChunks() ? FetchModes.WITHOUT_CHUNK_PAYLOADS : 0);
    }

    private boolean omitsChunks() {
        return snapshots == Snapshots.SKIP || snapshots == Snapshots.LOAD && loading == Loading.NO;
    }

    public void onSent() {
        isInFlight = true;
        wereChunksOmitted = omitsChunks();
    }

    /** The request in flight, if any, will get no response. The next gateway may lack an incomplete batch. */
    public void onConnectionLost() {
        isInFlight = false;
        isVerified = false;
        peer = null;
        requested = received;
        dropIncompleteBatch();
        isLastDue = needsLastRecord();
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
                || !isFrom(peer, response)
                || response.incarnation() != committed.incarnation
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
            default -> onRefused(response.verdict());
        }
        return true;
    }

    /** Damage to a record that was read earlier does not end the read. */
    private void onRefused(final Verdict verdict) {
        if (verdict == Verdict.CORRUPT_PAYLOAD && isLastDue) {
            isLastDue = false;
        } else {
            fail(verdict);
        }
    }

    private void onHistory(final FetchResponse response) {
        if ((peer == null || !isFrom(peer, response)) && !acceptsPeer(response)) {
            return;
        }
        offsetFirst = response.offsetFirst();
        offsetNext = response.offsetNext();
        final Verdict verdict = response.verdict();
        if (verdict == Verdict.HISTORY_CHANGED || incarnation() != 0 && incarnation() != response.incarnation()) {
            fail(Verdict.HISTORY_CHANGED);
        } else if (verdict == Verdict.OFFSET_MISMATCH || !isVerified && received.offset > offsetNext) {
            fail(hasStarted ? Verdict.HISTORY_CHANGED : Verdict.OFFSET_MISMATCH);
        } else if (isLastDue) {
            onLastRecord(response);
        } else if (committed.hasHistory() && !committed.gateway.mayBecome(peer)) {
            // In another journal only the record itself is evidence.
            fail(Verdict.HISTORY_CHANGED);
        } else if (verdict == Verdict.TRIMMED) {
            onTrimmed(response);
        } else {
            onFound(response, response.recordOffset());
        }
    }

    private static boolean isFrom(final GatewayIdentity gateway, final FetchResponse response) {
        return gateway.journalId() == response.journalId() && gateway.generation() == response.generation();
    }

    private boolean acceptsPeer(final FetchResponse response) {
        final GatewayIdentity found = new GatewayIdentity(response.journalId(), response.generation());
        final boolean allowsOther = origin == Origin.BOOKMARK || origin == Origin.OFFSET && !isAccepted;
        if (committed.gateway != null && !committed.gateway.mayBecome(found) && !allowsOther) {
            gatewayFound = found;
            fail(Verdict.HISTORY_CHANGED);
            return false;
        }
        if (peer != null) {
            // The request has relied on what another gateway has confirmed.
            onConnectionLost();
            return false;
        }
        peer = found;
        return true;
    }

    /** A {@code TRIMMED} response has the record's header for as long as the gateway stores it. */
    private void onLastRecord(final FetchResponse response) {
        isLastDue = false;
        final boolean isFound = response.verdict() == Verdict.FOUND;
        if (isFound && response.recordOffset() != committed.offset - 1) {
            failCheck("offset");
        } else if (response.nextRecord()) {
            final boolean isSame = committed.fingerprint != 0
                    ? committed.fingerprint == ReadMark.fingerprintOf(response)
                    : !committed.hasHistory() || committed.gateway.mayBecome(peer);
            if (!isSame) {
                fail(Verdict.HISTORY_CHANGED);
                return;
            }
            committed.setLast(response);
            received.set(committed);
            adoptHistory(response);
            if (isFound) {
                onFound(response, committed.offset);
            }
        }
    }

    private void adoptHistory(final FetchResponse response) {
        committed.incarnation = response.incarnation();
        committed.gateway = peer;
        received.incarnation = committed.incarnation;
        received.gateway = peer;
    }

    private void onTrimmed(final FetchResponse response) {
        if (lacksOnlyChunks(response)) {
            // Nothing is committed, because power loss may yet give the chunks' offsets to other records.
            accept(response);
            received.offset = offsetFirst;
            received.batchRemaining = ReadMark.BATCH_UNKNOWN;
        } else if (snapshots == Snapshots.LOAD) {
            committed.set(new LogPosition(FetchModes.OFFSET_FIRST, incarnation(), 0, 0, peer));
            dropIncompleteBatch();
            loading = Loading.FIRST_CHUNK_DUE;
            // The snapshot may lie after the end that was fixed earlier.
            offsetEnd = NO_END;
            isVerified = false;
        } else {
            fail(Verdict.TRIMMED);
        }
    }

    /** A standby must end at a record, which a take-over compares with the resource's last. */
    private boolean lacksOnlyChunks(final FetchResponse response) {
        return response.recordOffset() == offsetFirst
                && offsetFirst > received.offset
                && received.offset >= 0
                && received.batchRemaining <= 0
                && switch (snapshots) {
                    case SKIP, DELIVER_REMAINING -> true;
                    case DELIVER -> false;
                    case LOAD -> loading == Loading.NO && offsetFirst < Math.min(offsetEnd, offsetNext);
                };
    }

    private void accept(final FetchResponse response) {
        if (!isFollowing && !isVerified) {
            // Power loss or a restore may have taken records that have not been read yet.
            offsetEnd = Math.min(offsetEnd, offsetNext);
        }
        adoptHistory(response);
        hasStarted = true;
        isVerified = !isLastDue;
        isAccepted |= isVerified;
    }

    /** The response's next record, if it has one, is at {@code offset}. */
    private void onFound(final FetchResponse response, final long offset) {
        if (received.offset < 0) {
            committed.offset = received.offset == FetchModes.OFFSET_FIRST ? offsetFirst : offsetNext;
            received.set(committed);
            isLastDue = committed.offset == offsetNext && needsLastRecord();
        }
        accept(response);
        records.continueAt(committed);
        if (!response.nextRecord()) {
            records.shrink();
        } else if (offset != received.offset) {
            failCheck("offset");
        } else {
            for (boolean hasRecord = true; hasRecord && !isEnded(); hasRecord = response.nextRecord()) {
                onRecord(response);
            }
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

    private boolean isInOrder(final FetchResponse record) {
        final int index = record.batchIndex();
        final int count = record.batchCount();
        final boolean isNextOfBatch = received.batchRemaining > 0
                ? index > 0 && count - index == received.batchRemaining
                : index == 0 || received.batchRemaining == ReadMark.BATCH_UNKNOWN;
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
        received.setLast(record);
        isInSnapshot = record.flags() != RecordFlags.NONE;
        received.recordCount += isInSnapshot ? 0 : 1;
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
        return failure != null
                || isAccepted && received.offset >= offsetEnd && received.batchRemaining <= 0 && loading == Loading.NO;
    }

    /** Returns whether a read has delivered all its records. */
    public boolean isComplete() {
        return isEnded() && failure == null && !records.hasNext();
    }

    /** Returns whether the gateway has accepted the start. */
    public boolean isAccepted() {
        return isAccepted;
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
        if (records.hasNext()) {
            return records.nextOffset();
        }
        // At the end of a read, trimmed chunks may lie between the two.
        return isEnded() ? received.offset : committed.offset;
    }

    /** Returns the point after the delivered records. Only chunks lie between it and {@link #offsetToDeliver()}. */
    public ReadMark markDelivered() {
        return records.hasNext() ? records.markAfter() : committed;
    }

    /**
     * Returns how many records the gateway is known to have, from the start of the read on. Chunks that have been
     * fetched do not count, and nothing counts that lies beyond a snapshot which is being fetched.
     */
    public long recordCountKnown() {
        return received.recordCount + (isInSnapshot || !isAccepted ? 0 : Math.max(0, offsetNext - received.offset));
    }

    /** Returns the offset at which the read has got stuck; negative while a special offset is not resolved. */
    public long offsetFailed() {
        return received.offset;
    }

    public boolean loadsSnapshots() {
        return snapshots == Snapshots.LOAD;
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
        return committed.gateway;
    }

    /** Returns the gateway that ended the read because its journal was replaced or restored; otherwise null. */
    public GatewayIdentity gatewayFound() {
        return gatewayFound;
    }
}
