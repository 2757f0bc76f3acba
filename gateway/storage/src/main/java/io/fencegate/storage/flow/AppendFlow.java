package io.fencegate.storage.flow;

import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.BatchHeader;
import io.fencegate.storage.session.BatchProgress;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.Session;

/**
 * Decides and journals batches. Each part is checked as it arrives, and is staged only while its batch could still be
 * accepted. The verdict is that of the last part: the fence is checked and all records are appended in one step, so no
 * other request comes between them.
 *
 * <p>Event loop only. Allocates only when a staging buffer is first used, or the queue for them grows.
 */
final class AppendFlow {
    private final StagingPool pool = new StagingPool();
    private final WriteRequest write = new WriteRequest();
    private final RecordRef record = new RecordRef();
    private final FenceTable fences;
    private final Recorder recorder;
    private final WriteCheck writes;
    private final RefusalAudit refusals;
    private final EventLoopCounters counters;
    private final SnapshotQuota quota;
    private long nowNs;

    /** Whether the batch that is being completed goes to the disk reserve. */
    private boolean isInReserve;

    AppendFlow(
            final RulesContext context,
            final WriteCheck writes,
            final RefusalAudit refusals,
            final EventLoopCounters counters) {
        this.writes = writes;
        this.refusals = refusals;
        this.counters = counters;
        fences = context.fences();
        recorder = context.recorder();
        quota = new SnapshotQuota(recorder);
    }

    /** Returns whether a part begins or continues a batch, and its payloads add up to the announced length. */
    static boolean isConsistent(final BatchProgress progress, final AppendRequest part) {
        if (!part.isFirst() && !progress.isContinuedBy(part.header(), part.index())) {
            return false;
        }
        final long lengthLeft = (long) part.header().payloadLength() - (part.isFirst() ? 0 : progress.payloadLength());
        return part.isLast() ? part.payloadLength() == lengthLeft : part.payloadLength() <= lengthLeft;
    }

    void onDutyCycle(final long nowNs) {
        this.nowNs = nowNs;
        quota.onDutyCycle();
    }

    /** Forgets the session's unfinished batch, if it has one. */
    void drop(final Session session) {
        session.batch().clear();
        pool.release(session);
    }

    /** Handles a consistent part. Returns false if it has to wait for a staging buffer or for room in the journal. */
    boolean tryPart(final Session session, final AppendRequest part) {
        final BatchProgress progress = session.batch();
        if (part.isFirst()) {
            pool.release(session);
            progress.begin(part.header());
        }
        final Verdict verdict = decideHeader(session, part);
        final boolean isWanted = verdict == Verdict.ACCEPTED && (part.isFirst() || pool.find(session) != null);
        final Recorder.Room room = isWanted ? reserve(session, part) : null;
        if (room == Recorder.Room.SOON) {
            // A session that is held back by the gateway must not time out as silent.
            session.heard(nowNs);
            return false;
        }
        progress.onPart(part.count(), part.payloadLength());
        if (isWanted) {
            checkPayloads(session, part, room == Recorder.Room.AVAILABLE);
        } else {
            // Decides only if the header passes at the last part. The client then sends the batch again.
            progress.refuse(Verdict.OVERLOADED);
        }
        final StagingBuffer staging = stage(session, part);
        if (part.isLast()) {
            final boolean isIncomplete = verdict == Verdict.ACCEPTED && progress.refusal() != null;
            respond(session, isIncomplete ? progress.refusal() : verdict, part, staging);
            drop(session);
        }
        return true;
    }

    /** Appends a batch of one part if it can be accepted now. Queues no response, and journals no refusal. */
    boolean tryAppend(final Session session, final AppendRequest whole) {
        final BatchHeader batch = whole.header();
        if (decideHeader(session, whole) != Verdict.ACCEPTED
                || decidePayloads(session, whole) != Verdict.ACCEPTED
                || recorder.roomForBatch(batch.count(), batch.payloadLength()) != Recorder.Room.AVAILABLE) {
            return false;
        }
        append(batch, whole.records());
        return true;
    }

    /** Applies the rules that need no payload. */
    private Verdict decideHeader(final Session session, final AppendRequest part) {
        final BatchHeader batch = part.header();
        if (batch.sequenceLast() <= 0
                || batch.offsetExpected() < WireLimits.NO_OFFSET
                || !RecordFlags.isValid(batch.flags())) {
            return Verdict.MALFORMED;
        }
        final Verdict verdict = writes.decideNext(session, batch.handle(), batch.token(), batch.sequence());
        if (verdict != Verdict.ACCEPTED) {
            // Before the condition, because a repeated batch has moved the offset itself.
            return verdict == Verdict.DUPLICATE && !isRepeat(part) ? Verdict.PAYLOAD_MISMATCH : verdict;
        }
        if (batch.offsetExpected() != WireLimits.NO_OFFSET
                && batch.offsetExpected() != fences.offsetNext(batch.handle())) {
            return Verdict.OFFSET_MISMATCH;
        }
        return batch.count() > WireLimits.BATCH_COUNT_MAX || batch.payloadLength() > WireLimits.BATCH_LENGTH_MAX
                ? Verdict.TOO_LARGE
                : Verdict.ACCEPTED;
    }

    /** A batch of which only some sequences are taken cannot be the one that took them. */
    private boolean isRepeat(final AppendRequest part) {
        final BatchHeader batch = part.header();
        final long sequenceStored = fences.sequenceLast(batch.handle());
        return batch.sequenceLast() < sequenceStored
                || batch.sequenceLast() == sequenceStored
                        && lastPayloadCrc(part) == fences.lastPayloadCrc(batch.handle());
    }

    /** Looks for what a part needs: a staging buffer for the first of several, and room in the journal for the last. */
    private Recorder.Room reserve(final Session session, final AppendRequest part) {
        if (!part.isFirst()) {
            pool.find(session).onUsed(nowNs);
        }
        if (part.isLast()) {
            final Recorder.Room room =
                    recorder.roomForBatch(part.header().count(), part.header().payloadLength());
            isInReserve = room == Recorder.Room.NONE;
            return isInReserve ? quota.roomFor(part.header()) : room;
        }
        return !part.isFirst() || pool.tryTake(session, nowNs) ? Recorder.Room.AVAILABLE : Recorder.Room.SOON;
    }

    private void checkPayloads(final Session session, final AppendRequest part, final boolean hasRoom) {
        final Verdict verdict = decidePayloads(session, part);
        if (verdict != Verdict.ACCEPTED) {
            session.batch().refuse(verdict);
        } else if (!hasRoom) {
            session.batch().refuse(Verdict.STORAGE_FULL);
        }
    }

    /** Checks each record as if it were the next write, so that a batch has the limits of a write. */
    private Verdict decidePayloads(final Session session, final AppendRequest part) {
        final BatchHeader batch = part.header();
        final AppendRecords records = part.records();
        while (records.next()) {
            write.header(batch.handle(), batch.token(), batch.sequence(), records.payloadCrc())
                    .payload(records.buffer(), records.payloadOffset(), records.payloadLength());
            final Verdict verdict =
                    write.isDeletion() ? Verdict.CORRUPT_PAYLOAD : fences.checkWrite(session.number(), write, true);
            if (verdict != Verdict.ACCEPTED) {
                return verdict;
            }
        }
        return Verdict.ACCEPTED;
    }

    /** Returns the buffer with all parts so far; null if the batch has only one, or can no longer be accepted. */
    private StagingBuffer stage(final Session session, final AppendRequest part) {
        if (session.batch().refusal() != null) {
            pool.release(session);
        }
        final StagingBuffer staging = pool.find(session);
        if (staging != null) {
            staging.add(part);
        }
        return staging;
    }

    private void respond(
            final Session session, final Verdict verdict, final AppendRequest last, final StagingBuffer staging) {
        final BatchHeader batch = last.header();
        final PendingResponse response = session.responses().reserve();
        if (verdict == Verdict.ACCEPTED) {
            accept(response, batch, last.isFirst() ? last.records() : staging.records());
        } else if (verdict == Verdict.DUPLICATE) {
            writes.duplicate(response, batch.handle(), batch.token(), batch.sequenceLast());
        } else {
            response.writeRefused(verdict, batch.handle(), batch.token(), batch.sequence());
            writes.explain(response, batch.handle(), batch.token());
            refusals.onBatch(verdict, session, batch, lastPayloadCrc(last));
        }
        session.responses().add();
        counters.count(verdict);
    }

    private void accept(final PendingResponse response, final BatchHeader batch, final AppendRecords records) {
        final long position = append(batch, records);
        if (isInReserve) {
            quota.onAccepted(batch);
        }
        response.writeAccepted(Verdict.ACCEPTED, batch.handle(), batch.token(), batch.sequenceLast(), position);
        response.record().set(record.generation(), position, record.locator());
    }

    /** Journals a batch and updates the fence table. Returns the last record's position. */
    private long append(final BatchHeader batch, final AppendRecords records) {
        final long position = recorder.appendBatch(batch, records);
        counters.accepted(batch.payloadLength());
        // The table keeps only the last record's location, but folds every checksum into its running CRC.
        record.set(recorder.generation(), position, recorder.lastLocator());
        records.rewind();
        for (long sequence = batch.sequence(); records.next(); sequence++) {
            fences.accepted(batch.handle(), batch.token(), sequence, records.payloadCrc(), record);
        }
        return position;
    }

    private static int lastPayloadCrc(final AppendRequest part) {
        final AppendRecords records = part.records();
        int crc = 0;
        while (records.next()) {
            crc = records.payloadCrc();
        }
        return crc;
    }
}
