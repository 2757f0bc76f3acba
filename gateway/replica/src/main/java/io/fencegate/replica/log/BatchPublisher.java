package io.fencegate.replica.log;

import static io.fencegate.replica.log.BatchDescriptor.HEADER_LENGTH;
import static io.fencegate.replica.log.BatchDescriptor.RECORDS_LENGTH_MAX;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.journal.MessageHeaderDecoder;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.journal.RecordEncoder;
import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.replica.state.Proposals;
import io.fencegate.storage.eventloop.RecordValues;
import io.fencegate.storage.flow.RefusedRequest;
import io.fencegate.storage.session.BatchHeader;
import io.fencegate.storage.session.SessionIdentity;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the leader's records into a buffer, and sends them to the log in batches. While the log applies back pressure
 * the buffer fills, and the event loop stops reading writes.
 *
 * <p>The service thread; does not allocate.
 */
final class BatchPublisher implements Proposals {
    private static final int LENGTH_OFFSET = MessageHeaderDecoder.lengthEncodingOffset();

    /**
     * Once the members can spare nothing more for snapshots, fences, trims and deletions may use this many further bytes
     * of their disk reserve, so that a holder can still free space. Without a bound, the members would have to stop.
     */
    static final int RESERVE_LENGTH = 16 << 20;

    /** Trims and deletions leave half of it to fences. */
    static final int TRIM_RESERVE_LENGTH = RESERVE_LENGTH / 2;

    private final RecordEncoder encoder = new RecordEncoder();
    private final RecordValues values = new RecordValues();
    private final UnsafeBuffer buffer;
    private final BooleanSupplier isLowOnSpace;
    private final LongSupplier spareLength;
    private final long journalId;
    private final long generation;

    /** A batch's header is written before its first record, over what has been sent. */
    private int head = HEADER_LENGTH;

    private int tail = HEADER_LENGTH;
    private long timestampNs;
    private long position;
    private long sentPosition;
    private int sentFingerprint;

    /** The last barrier that an entry or a round has taken. Later requests get the next. */
    private long sentBarrier;

    private long loggedBarrier;
    private long requestedBarrier;
    private long readBarrier;
    private int reserveUsed;

    BatchPublisher(
            final UnsafeBuffer buffer,
            final LogPoint end,
            final long generation,
            final BooleanSupplier isLowOnSpace,
            final LongSupplier spareLength) {
        this.spareLength = spareLength;
        this.buffer = buffer;
        this.generation = generation;
        this.isLowOnSpace = isLowOnSpace;
        journalId = end.journalId();
        position = end.position();
        sentPosition = end.position();
        sentFingerprint = end.fingerprint();
    }

    /**
     * Sends what has been proposed, and an empty batch for a barrier without records. That waits for the previous batch,
     * so that a flood of refused requests does not become a flood of log entries.
     *
     * @return the number of batches sent
     */
    int flush(final LogOutput log, final long acknowledgedBarrier) {
        final int batches = flushRecords(log);
        final boolean isEmptyOneDue = lacksEntry(acknowledgedBarrier) && acknowledgedBarrier >= loggedBarrier;
        return isEmptyOneDue && trySendBatch(log) ? batches + 1 : batches;
    }

    /** Sends the proposed records, and returns the number of batches. */
    int flushRecords(final LogOutput log) {
        int batches = 0;
        while (head < tail && trySendBatch(log)) {
            batches++;
        }
        return batches;
    }

    /** Whether a read waits for a barrier, or another request for one that no records carry. */
    boolean needsRound(final long acknowledgedBarrier) {
        return readBarrier > acknowledgedBarrier || lacksEntry(acknowledgedBarrier);
    }

    /** Returns a barrier that includes all that have been requested, for a round that starts after this call. */
    long takeBarrier() {
        return ++sentBarrier;
    }

    private boolean lacksEntry(final long acknowledgedBarrier) {
        return head == tail && requestedBarrier > Math.max(loggedBarrier, acknowledgedBarrier);
    }

    /** Whether enough is buffered to fill a log entry. */
    boolean hasFullBatch() {
        return tail - head >= RECORDS_LENGTH_MAX;
    }

    private boolean trySendBatch(final LogOutput log) {
        int end = head;
        int records = 0;
        int fingerprint = sentFingerprint;
        while (end < tail && end + lengthAt(end) - head <= RECORDS_LENGTH_MAX) {
            fingerprint = buffer.getInt(end, LITTLE_ENDIAN);
            end += lengthAt(end);
            records++;
        }
        final boolean isLast = end == tail;
        final int start = head - HEADER_LENGTH;
        buffer.putInt(start, BatchDescriptor.BATCH_FORMAT, LITTLE_ENDIAN);
        buffer.putInt(start + BatchDescriptor.PREVIOUS_FINGERPRINT_OFFSET, sentFingerprint, LITTLE_ENDIAN);
        buffer.putLong(start + BatchDescriptor.JOURNAL_ID_OFFSET, journalId, LITTLE_ENDIAN);
        buffer.putLong(start + BatchDescriptor.PREVIOUS_POSITION_OFFSET, sentPosition, LITTLE_ENDIAN);
        buffer.putLong(start + BatchDescriptor.BARRIER_OFFSET, isLast ? sentBarrier + 1 : sentBarrier, LITTLE_ENDIAN);
        if (!log.tryAppend(buffer, start, end - start)) {
            return false;
        }

        sentPosition += records;
        sentFingerprint = fingerprint;
        head = end;
        if (isLast) {
            loggedBarrier = takeBarrier();
            head = HEADER_LENGTH;
            tail = HEADER_LENGTH;
        }
        return true;
    }

    private int lengthAt(final int offset) {
        return BatchDescriptor.align(buffer.getInt(offset + LENGTH_OFFSET, LITTLE_ENDIAN));
    }

    @Override
    public long requestBarrier() {
        requestedBarrier = sentBarrier + 1;
        return requestedBarrier;
    }

    @Override
    public long requestReadBarrier() {
        readBarrier = requestBarrier();
        return readBarrier;
    }

    @Override
    public void onDutyCycle(final long epochNs) {
        timestampNs = epochNs;
        if (reserveUsed > 0 && !isInFenceReserve()) {
            reserveUsed = 0;
        }
    }

    @Override
    public long generation() {
        return generation;
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public long lastLocator() {
        return 0;
    }

    @Override
    public boolean hasRoom(final int length) {
        return free() >= RECORDS_LENGTH_MAX && !isLowOnSpace.getAsBoolean();
    }

    @Override
    public boolean hasRoomForFence() {
        return free() >= BatchDescriptor.align(JournalLimits.FENCE_LENGTH_MAX) && reserveUsed < RESERVE_LENGTH;
    }

    @Override
    public boolean hasRoomForTrim() {
        return hasRoomForFence() && reserveUsed < TRIM_RESERVE_LENGTH;
    }

    @Override
    public int recordsMax() {
        return free() / RECORDS_LENGTH_MAX;
    }

    @Override
    public long appendAccepted(final WriteRequest write) {
        final int length = next().encodeAccepted(
                        write.handle(),
                        write.token(),
                        write.sequence(),
                        write.payloadCrc(),
                        write.payloadBuffer(),
                        write.payloadOffset(),
                        write.payloadLength());
        return write.isDeletion() ? addUsingReserve(length) : add(length);
    }

    @Override
    public Room roomForBatch(final int count, final int payloadLength) {
        return isLowOnSpace.getAsBoolean() ? Room.NONE : roomInReserve(count, payloadLength);
    }

    @Override
    public long snapshotReserveLength() {
        return spareLength.getAsLong();
    }

    @Override
    public Room roomInReserve(final int count, final int payloadLength) {
        final int lengthMax = payloadLength + count * (JournalLimits.APPENDED_FIXED_LENGTH + Long.BYTES - 1);
        if (lengthMax > buffer.capacity() - HEADER_LENGTH) {
            return Room.NONE;
        }
        return lengthMax <= free() ? Room.AVAILABLE : Room.SOON;
    }

    @Override
    public long appendBatch(final BatchHeader batch, final AppendRecords records) {
        for (int index = 0; records.next(); index++) {
            add(next().batch(index, batch.count(), batch.flags())
                    .encodeAppended(
                            batch.handle(),
                            batch.token(),
                            batch.sequence() + index,
                            records.payloadCrc(),
                            records.buffer(),
                            records.payloadOffset(),
                            records.payloadLength()));
        }
        return position;
    }

    @Override
    public long appendTrimmed(final int handle, final long token, final long offsetBefore) {
        return addUsingReserve(next().encodeTrimmed(handle, token, offsetBefore));
    }

    /** Proposes a resource's offsets. The record's own position becomes the resource's incarnation. */
    void appendOffsetsAssigned(final int handle, final long token, final long offsetTrimmed, final long offsetNext) {
        add(next().encodeOffsetsAssigned(handle, token, offsetTrimmed, offsetNext, position + 1));
    }

    /** Proposes the record that makes all offsets final, and returns its position. */
    long appendNumbered() {
        return add(next().encodeOffsetsAssigned(FenceTable.NO_HANDLE, 0, 0, 0, 0));
    }

    @Override
    public void appendFenceRaised(final int handle, final OpenRequest open) {
        addUsingReserve(next().encodeFenceRaised(values.of(handle, open)));
    }

    @Override
    public void appendFenceRaised(final int handle, final OpenRequest open, final SessionIdentity identity) {
        addUsingReserve(next().encodeFenceRaised(values.of(handle, open, identity)));
    }

    @Override
    public void appendReopened(final int handle, final OpenRequest open, final SessionIdentity identity) {
        addUsingReserve(next().encodeRefused(values.reopened(handle, open, identity)));
    }

    @Override
    public long logFence(final int handle, final OpenRequest open) {
        return requestBarrier();
    }

    @Override
    public void reclaim(final int handle, final long token) {
        addUsingReserve(next().encodeFenceReclaimed(handle, token));
    }

    @Override
    public long requestFenceSync() {
        return requestBarrier();
    }

    @Override
    public void appendRefused(final RefusedRequest refused) {
        add(next().encodeRefused(values.of(refused)));
    }

    private int free() {
        return buffer.capacity() - tail;
    }

    private RecordEncoder next() {
        return encoder.wrap(buffer, tail).head(position + 1, 0, timestampNs, 0);
    }

    private long addUsingReserve(final int length) {
        if (isInFenceReserve()) {
            reserveUsed += length;
        }
        return add(length);
    }

    private boolean isInFenceReserve() {
        return isLowOnSpace.getAsBoolean() && spareLength.getAsLong() == 0;
    }

    private long add(final int length) {
        final int alignedLength = BatchDescriptor.align(length);
        buffer.putInt(tail, RecordAdapter.checksum(buffer, tail, length, 0), LITTLE_ENDIAN);
        buffer.setMemory(tail + length, alignedLength - length, (byte) 0);
        tail += alignedLength;
        return ++position;
    }
}
