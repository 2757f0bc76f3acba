package io.fencegate.journal;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.journal.MessageHeaderEncoder;
import io.fencegate.codecs.journal.RecordHeadEncoder;
import io.fencegate.journal.fencelog.FenceLog;
import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.segment.Segment;
import io.fencegate.journal.segment.Segments;
import java.nio.ByteOrder;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: appends records for the gateway. Each record is stored in the segment's mapping, chained to the previous one
 * by its CRC and then committed, so readers never see a partial record. An atomic batch is committed as a whole.
 *
 * <p>Event loop thread only. No method allocates, makes a system call or blocks, even at a segment boundary. After a
 * failed append the queue's state is unknown: the appender rejects further appends and the process must stop.
 */
public final class JournalAppender {
    private static final int DELETION_CRC = -1;

    private final Segments segments;
    private final FenceLog fenceLog;
    private final long generation;
    private final boolean isCopyOnWrite;
    private final UnsafeBuffer buffer =
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(JournalLimits.RECORD_LENGTH_MAX, Long.BYTES));

    private final RecordHeadEncoder head = new RecordHeadEncoder().wrap(buffer, JournalLimits.HEADER_LENGTH);
    private final RecordEncoder encoder = new RecordEncoder();
    private final RaisedFence anonymousFence = new RaisedFence();
    private final FollowedHandles followed = new FollowedHandles();
    private long timestampNs;
    private long position;
    private int crc;
    private long locator;
    private long prefetchedPosition;
    private boolean isFailed;
    private Segment batchSegment;
    private int batchIndex;
    private int batchCount;
    private int batchFlags;
    private int batchLengthLeft;

    JournalAppender(
            final Segments segments,
            final FenceLog fenceLog,
            final long generation,
            final long position,
            final int crc) {
        this.segments = segments;
        this.fenceLog = fenceLog;
        isCopyOnWrite = segments.isCopyOnWrite();
        this.generation = generation;
        this.position = position;
        this.crc = crc;
    }

    /**
     * Sets the timestamp of the following records. Call it once per duty cycle.
     *
     * @param epochNs nanoseconds since the Unix epoch
     */
    public void timestampNs(final long epochNs) {
        timestampNs = epochNs;
    }

    /** Loads the cache lines of the next record, so that its append does not wait for memory. Call it between requests. */
    public void prefetch() {
        if (prefetchedPosition != position) {
            prefetchedPosition = position;
            segments.current().prefetch();
        }
    }

    void appendGenerationStarted(final long journalId, final long floor) {
        append(nextEncoder().encodeGenerationStarted(generation, journalId, floor), true);
    }

    /**
     * Appends an accepted write. A deletion may use the same space as a {@linkplain #appendTrimmed trim}.
     *
     * @param handle of the resource
     * @param token of the write
     * @param sequence of the write
     * @param payloadCrc CRC32C of the payload
     * @param payload buffer that holds the payload
     * @param offset of its first byte
     * @param length in bytes, 0 to 65,536
     * @return the record's position
     */
    public long appendAccepted(
            final int handle,
            final long token,
            final long sequence,
            final int payloadCrc,
            final DirectBuffer payload,
            final int offset,
            final int length) {
        RecordEncoder.checkLength("payload", length, WireLimits.PAYLOAD_LENGTH_MAX);
        final int recordLength = JournalLimits.ACCEPTED_FIXED_LENGTH + length;
        followed.onWrite(handle, position + 1);
        final boolean isDeletion = length == 0 && payloadCrc == DELETION_CRC;
        if (isCopyOnWrite) {
            // Encoding in place makes stores that span two pages.
            nextEncoder().encodeAccepted(handle, token, sequence, payloadCrc, payload, offset, length);
            return append(recordLength, isDeletion);
        }
        final Segment segment = claim(recordLength, isDeletion);
        nextEncoder()
                .wrap(segment.mapped(), segment.recordOffset())
                .encodeAccepted(handle, token, sequence, payloadCrc, payload, offset, length);
        return commit(segment, recordLength);
    }

    /**
     * Starts an atomic batch. Append exactly {@code count} records next, with {@link #appendInBatch} or
     * {@link #appendReplicated}. No reader or sync sees any of them before the last one is appended.
     *
     * @param count of the records, 1 to 1,000
     * @param payloadLength of all records together, at most 1 MiB
     * @param flags that {@link #appendInBatch} gives to each record
     * @throws IllegalArgumentException if a value is out of range
     * @throws IllegalStateException if there is no room; check {@link #hasRoomForBatch} first
     */
    public void beginBatch(final int count, final int payloadLength, final int flags) {
        RecordEncoder.checkLength("batch", payloadLength, WireLimits.BATCH_LENGTH_MAX);
        encoder.batch(0, count, flags);
        checkUsable();
        batchSegment = segments.takeForBatch(Segment.batchLength(count, payloadLength), position);
        batchIndex = 0;
        batchCount = count;
        batchFlags = flags;
        batchLengthLeft = payloadLength;
        // Rejects every other append until the batch is complete.
        isFailed = true;
    }

    /**
     * Appends the next record of the batch that {@link #beginBatch} started.
     *
     * @param handle of the resource
     * @param token of the write
     * @param sequence of the write
     * @param payloadCrc CRC32C of the payload
     * @param payload buffer that holds the payload
     * @param offset of its first byte
     * @param length in bytes, 0 to 65,536
     * @return the record's position
     */
    public long appendInBatch(
            final int handle,
            final long token,
            final long sequence,
            final int payloadCrc,
            final DirectBuffer payload,
            final int offset,
            final int length) {
        checkNextInBatch(batchIndex, batchCount, length);
        followed.onWrite(handle, position + 1);
        final int recordLength = nextEncoder()
                .batch(batchIndex, batchCount, batchFlags)
                .encodeAppended(handle, token, sequence, payloadCrc, payload, offset, length);
        batchSegment.putByPage(buffer, 0, recordLength);
        return commitInBatch(recordLength, length);
    }

    private void checkNextInBatch(final int index, final int count, final int payloadLength) {
        if (batchSegment == null || index != batchIndex || count != batchCount || payloadLength > batchLengthLeft) {
            throw new IllegalStateException("record does not continue a batch: position=" + (position + 1)
                    + " batchIndex=" + index + " batchCount=" + count + " length=" + payloadLength);
        }
    }

    /** Completes the record that was stored in the batch's segment, and publishes the batch after its last one. */
    private long commitInBatch(final int length, final int payloadLength) {
        final Segment segment = batchSegment;
        putChecksum(segment, length);
        locator = batchIndex == 0 ? segment.beginBatch(length) : segment.commit(length);
        position++;
        batchLengthLeft -= payloadLength;
        if (++batchIndex == batchCount) {
            segment.commitBatch();
            batchSegment = null;
            isFailed = false;
            segments.appended(position);
        }
        return position;
    }

    /**
     * Appends a trim. It may use the space reserved for fences, because it is how a holder frees a full disk. Check
     * {@link Journal#hasRoomForTrim} first.
     *
     * @param handle of the resource
     * @param token of its fence
     * @param offsetBefore the lowest offset that stays readable, at most the resource's next offset
     * @return the record's position
     */
    public long appendTrimmed(final int handle, final long token, final long offsetBefore) {
        return append(nextEncoder().encodeTrimmed(handle, token, offsetBefore), true);
    }

    /**
     * Appends a raised fence without a label or principal. The caller must also append it to the fence log.
     *
     * @param handle of the resource
     * @param token of the fence
     * @param clientId of the grant
     * @param seal of the grant
     * @param nameBuffer that holds the name
     * @param nameOffset of its first byte
     * @param nameLength in bytes, 1 to 128
     * @return the record's position
     */
    public long appendFenceRaised(
            final int handle,
            final long token,
            final long clientId,
            final long seal,
            final DirectBuffer nameBuffer,
            final int nameOffset,
            final int nameLength) {
        RecordEncoder.checkLength("name", nameLength, WireLimits.NAME_LENGTH_MAX);
        return appendFenceRaised(
                anonymousFence.grant(handle, token, clientId, seal).name(nameBuffer, nameOffset, nameLength));
    }

    /**
     * Appends a raised fence. The caller must also append it to the fence log.
     *
     * @param fence the fence, which is not retained
     * @return the record's position
     */
    public long appendFenceRaised(final RaisedFence fence) {
        return append(nextEncoder().encodeFenceRaised(fence), true);
    }

    /**
     * Appends a reclaimed fence. The caller must also append it to the fence log.
     *
     * @param handle that becomes vacant
     * @param token of its fence
     * @return the record's position
     */
    public long appendFenceReclaimed(final int handle, final long token) {
        return append(nextEncoder().encodeFenceReclaimed(handle, token), true);
    }

    /**
     * Appends a refused request, for auditing. A reopen, which is stored like one, may use the reserve for fences.
     *
     * @param refusal the refusal, which is not retained
     * @return the record's position
     */
    public long appendRefused(final Refusal refusal) {
        return append(nextEncoder().encodeRefused(refusal), refusal.verdictCode() == RecordView.REOPENED_VERDICT_CODE);
    }

    /**
     * Appends a record that the leader of a replicated gateway has encoded. A batch of two or more records needs
     * {@link #beginBatch} first.
     *
     * @param record whose position is the next one
     * @return the record's position
     */
    public long appendReplicated(final RecordView record) {
        if (record.position() != position + 1) {
            throw new IllegalArgumentException(
                    "record is out of order: position=" + record.position() + " expected=" + (position + 1));
        }
        if (record.kind() == RecordView.Kind.WRITE_ACCEPTED) {
            followed.onWrite(record.handle(), record.position());
        }
        final int length = record.encoded().capacity();
        if (batchSegment == null && record.batchCount() <= 1) {
            final Segment segment = claim(length, false);
            putReplicated(segment, record.encoded());
            return commit(segment, length);
        }
        final int payloadLength = record.bytes().capacity();
        checkNextInBatch(record.batchIndex(), record.batchCount(), payloadLength);
        putReplicated(batchSegment, record.encoded());
        return commitInBatch(length, payloadLength);
    }

    /** Only the head differs from the leader's record, so the rest is copied straight into the segment. */
    private void putReplicated(final Segment segment, final DirectBuffer record) {
        buffer.putBytes(0, record, 0, JournalLimits.RECORD_LENGTH_MIN);
        head.syncedPosition(segments.syncedPosition()).previousCrc(Integer.toUnsignedLong(crc));
        segment.putByPage(buffer, 0, JournalLimits.RECORD_LENGTH_MIN);
        segment.putByPage(record, JournalLimits.RECORD_LENGTH_MIN, record.capacity());
    }

    /** Returns the encoder, set up for the next position. */
    private RecordEncoder nextEncoder() {
        return encoder.wrap(buffer, 0).head(position + 1, segments.syncedPosition(), timestampNs, crc);
    }

    /** Appends the record that was encoded in {@code buffer}. */
    private long append(final int length, final boolean isFence) {
        final Segment segment = claim(length, isFence);
        segment.putByPage(buffer, 0, length);
        return commit(segment, length);
    }

    private void checkUsable() {
        if (isFailed) {
            throw new IllegalStateException("journal is unusable after a failed append; restart the gateway");
        }
    }

    private Segment claim(final int length, final boolean isFence) {
        checkUsable();
        final Segment segment = segments.take(length, isFence, position);
        isFailed = true;
        return segment;
    }

    private void putChecksum(final Segment segment, final int length) {
        final UnsafeBuffer mapped = segment.mapped();
        final int offset = segment.recordOffset();
        crc = RecordAdapter.checksum(mapped, offset, length, segment.salt());
        mapped.putInt(offset + MessageHeaderEncoder.crcEncodingOffset(), crc, ByteOrder.LITTLE_ENDIAN);
    }

    private long commit(final Segment segment, final int length) {
        putChecksum(segment, length);
        locator = segment.commit(length);
        isFailed = false;
        position++;
        segments.appended(position);
        return position;
    }

    FollowedHandles followed() {
        return followed;
    }

    /** {@return the position of the last record, from 1} */
    public long position() {
        return position;
    }

    /** {@return the locator of the last record: its segment and offset} */
    public long lastLocator() {
        return locator;
    }

    /** {@return the generation being written, from 1} */
    public long generation() {
        return generation;
    }

    /**
     * Checks whether a write or a refusal fits, allowing for the longest label and principal.
     *
     * @param length of the payload or name, in bytes
     * @return false if it would use the space reserved for fences
     */
    public boolean hasRoom(final int length) {
        return segments.hasRoom(
                Math.max(JournalLimits.APPENDED_FIXED_LENGTH + length, JournalLimits.REFUSAL_LENGTH_MAX));
    }

    /**
     * Checks whether an atomic batch fits. Unless the disk is full, it soon will, whatever the segment length.
     *
     * @param count of the records, 1 to 1,000
     * @param payloadLength of all records together, at most 1 MiB
     * @return false if no allocated segment has room for all of it
     */
    public boolean hasRoomForBatch(final int count, final int payloadLength) {
        return segments.hasRoomForBatch(Segment.batchLength(count, payloadLength));
    }

    /** {@return whether both the journal and the fence log have room for a raised fence} */
    public boolean hasRoomForFence() {
        return fenceLog.hasRoom() && segments.hasRoomForFence(JournalLimits.FENCE_LENGTH_MAX);
    }

    /**
     * Returns how many records of any kind and length are sure to fit. The event loop polls at most this many requests,
     * so that it refuses none while more space is still being allocated. Ask again after a batch, which may use the room
     * of many records.
     *
     * @return the count; {@link Integer#MAX_VALUE} if the disk is full, so that requests are polled and refused
     */
    public int recordsMax() {
        return Math.min(segments.recordsMax(), fenceLog.entriesMax());
    }
}
