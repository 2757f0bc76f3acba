package io.fencegate.journal;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.journal.FenceRaisedEncoder;
import io.fencegate.codecs.journal.FenceReclaimedEncoder;
import io.fencegate.codecs.journal.GenerationStartedEncoder;
import io.fencegate.codecs.journal.MessageHeaderEncoder;
import io.fencegate.codecs.journal.OffsetsAssignedEncoder;
import io.fencegate.codecs.journal.RecordAppendedEncoder;
import io.fencegate.codecs.journal.RecordHeadEncoder;
import io.fencegate.codecs.journal.RequestRefusedEncoder;
import io.fencegate.codecs.journal.ResourceTrimmedEncoder;
import io.fencegate.journal.queue.AcceptedRecord;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: encodes journal records into any buffer, without a journal. Choose the destination with {@link #wrap} and
 * the record's position in the chain with {@link #head}; both apply until they are called again.
 *
 * <p>Every byte of a record is written. Its checksum is 0, because it depends on the salt of the segment that stores
 * the record; see {@link io.fencegate.journal.queue.RecordAdapter#checksum}.
 *
 * <p>Not thread-safe. Does not allocate.
 */
public final class RecordEncoder {
    static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private static final int FLAGS_MAX = 0xFF;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final RecordHeadEncoder head = new RecordHeadEncoder();
    private final GenerationStartedEncoder started = new GenerationStartedEncoder();
    private final FenceRaisedEncoder raised = new FenceRaisedEncoder();
    private final FenceReclaimedEncoder reclaimed = new FenceReclaimedEncoder();

    private final RequestRefusedEncoder refused = new RequestRefusedEncoder();
    private final RecordAppendedEncoder appended = new RecordAppendedEncoder();
    private final ResourceTrimmedEncoder trimmed = new ResourceTrimmedEncoder();
    private final OffsetsAssignedEncoder assigned = new OffsetsAssignedEncoder();
    private MutableDirectBuffer buffer;
    private int offset;
    private long position;
    private long syncedPosition;
    private long timestampNs;
    private int previousCrc;
    private int batchIndex;
    private int batchCount = 1;
    private int flags;

    /** Creates an encoder without a destination, whose head fields are all 0. */
    public RecordEncoder() {}

    /**
     * Sets the destination.
     *
     * @param buffer with room for the record; {@link JournalLimits#RECORD_LENGTH_MAX} bytes hold any
     * @param offset of the record's first byte
     * @return this encoder
     */
    public RecordEncoder wrap(final MutableDirectBuffer buffer, final int offset) {
        this.buffer = buffer;
        this.offset = offset;
        return this;
    }

    /**
     * Sets the fields that every record begins with.
     *
     * @param position of the record
     * @param syncedPosition the highest position known to be on disk
     * @param timestampNs nanoseconds since the Unix epoch
     * @param previousCrc the stored checksum of the previous record
     * @return this encoder
     */
    public RecordEncoder head(
            final long position, final long syncedPosition, final long timestampNs, final int previousCrc) {
        this.position = position;
        this.syncedPosition = syncedPosition;
        this.timestampNs = timestampNs;
        this.previousCrc = previousCrc;
        return this;
    }

    /**
     * Encodes the first record of a generation.
     *
     * @param generation the new generation
     * @param journalId of the journal
     * @param floor the token floor, or 0
     * @return the record's length in bytes
     */
    public int encodeGenerationStarted(final long generation, final long journalId, final long floor) {
        started.wrapAndApplyHeader(buffer, offset, header)
                .generation(generation)
                .journalId(journalId)
                .floor(floor);
        return finish(Refusal.NO_HANDLE, started.limit());
    }

    /**
     * Encodes an accepted write.
     *
     * @param handle of the resource
     * @param token of the write
     * @param sequence of the write
     * @param payloadCrc CRC32C of the payload
     * @param payload buffer that holds the payload
     * @param payloadOffset of its first byte
     * @param payloadLength in bytes, 0 to 65,536
     * @return the record's length in bytes
     * @throws IllegalArgumentException if the payload is too long
     */
    public int encodeAccepted(
            final int handle,
            final long token,
            final long sequence,
            final int payloadCrc,
            final DirectBuffer payload,
            final int payloadOffset,
            final int payloadLength) {
        checkLength("payload", payloadLength, WireLimits.PAYLOAD_LENGTH_MAX);
        final int length = AcceptedRecord.PAYLOAD + payloadLength;
        buffer.checkLimit(offset + length);
        buffer.boundsCheck(offset, length);
        final byte[] array = buffer.byteArray();
        final long at = buffer.addressOffset() + offset;
        UnsafeApi.putInt(array, at + AcceptedRecord.CRC, 0);
        UnsafeApi.putInt(array, at + AcceptedRecord.LENGTH, length);
        UnsafeApi.putLong(array, at + AcceptedRecord.TYPE, AcceptedRecord.TYPE_WORD);
        UnsafeApi.putLong(array, at + AcceptedRecord.POSITION, position);
        UnsafeApi.putLong(array, at + AcceptedRecord.SYNCED_POSITION, syncedPosition);
        UnsafeApi.putLong(array, at + AcceptedRecord.TIMESTAMP, timestampNs);
        UnsafeApi.putInt(array, at + AcceptedRecord.PREVIOUS_CRC, previousCrc);
        UnsafeApi.putInt(array, at + AcceptedRecord.HANDLE, handle);
        UnsafeApi.putLong(array, at + AcceptedRecord.TOKEN, token);
        UnsafeApi.putLong(array, at + AcceptedRecord.SEQUENCE, sequence);
        UnsafeApi.putInt(array, at + AcceptedRecord.PAYLOAD_CRC, payloadCrc);
        UnsafeApi.putInt(array, at + AcceptedRecord.PAYLOAD_LENGTH, payloadLength);
        buffer.putBytes(offset + AcceptedRecord.PAYLOAD, payload, payloadOffset, payloadLength);
        return length;
    }

    /**
     * Sets the batch and the flags for {@link #encodeAppended}.
     *
     * @param index of the record in its batch, from 0
     * @param count of the batch's records, 1 to 1,000
     * @param flags of the record, 0 to 255
     * @return this encoder
     * @throws IllegalArgumentException if a value is out of range
     */
    public RecordEncoder batch(final int index, final int count, final int flags) {
        if (index < 0 || index >= count || count > WireLimits.BATCH_COUNT_MAX || (flags & ~FLAGS_MAX) != 0) {
            throw new IllegalArgumentException("invalid batch: index=" + index + " count=" + count + " flags=" + flags);
        }
        batchIndex = index;
        batchCount = count;
        this.flags = flags;
        return this;
    }

    /**
     * Encodes an accepted write with the values given to {@link #batch}. A batch of one record without flags is encoded
     * as by {@link #encodeAccepted}.
     *
     * @param handle of the resource
     * @param token of the write
     * @param sequence of the write
     * @param payloadCrc CRC32C of the payload
     * @param payload buffer that holds the payload
     * @param payloadOffset of its first byte
     * @param payloadLength in bytes, 0 to 65,536
     * @return the record's length in bytes, at most {@link JournalLimits#APPENDED_FIXED_LENGTH} more than the payload
     * @throws IllegalArgumentException if the payload is too long
     */
    public int encodeAppended(
            final int handle,
            final long token,
            final long sequence,
            final int payloadCrc,
            final DirectBuffer payload,
            final int payloadOffset,
            final int payloadLength) {
        if (batchCount == 1 && flags == 0) {
            return encodeAccepted(handle, token, sequence, payloadCrc, payload, payloadOffset, payloadLength);
        }
        checkLength("payload", payloadLength, WireLimits.PAYLOAD_LENGTH_MAX);
        appended.wrapAndApplyHeader(buffer, offset, header)
                .token(token)
                .sequence(sequence)
                .payloadCrc(Integer.toUnsignedLong(payloadCrc))
                .batchIndex(batchIndex)
                .batchCount(batchCount)
                .flags((short) flags)
                .putPayload(payload, payloadOffset, payloadLength);
        return finish(handle, appended.limit());
    }

    /**
     * Encodes a trim.
     *
     * @param handle of the resource
     * @param token of its fence
     * @param offsetBefore the lowest offset that stays readable
     * @return the record's length in bytes
     */
    public int encodeTrimmed(final int handle, final long token, final long offsetBefore) {
        trimmed.wrapAndApplyHeader(buffer, offset, header).token(token).offsetBefore(offsetBefore);
        return finish(handle, trimmed.limit());
    }

    /**
     * Encodes the offsets that a leader assigns to a resource, or the end of the assignments.
     *
     * @param handle of the resource; -1 for the end, whose other values are 0
     * @param token of its fence
     * @param offsetTrimmed the lowest offset that may be read
     * @param offsetNext the offset of the next write
     * @param incarnation of the resource; positive if it has a record
     * @return the record's length in bytes
     */
    public int encodeOffsetsAssigned(
            final int handle,
            final long token,
            final long offsetTrimmed,
            final long offsetNext,
            final long incarnation) {
        assigned.wrapAndApplyHeader(buffer, offset, header)
                .token(token)
                .offsetTrimmed(offsetTrimmed)
                .offsetNext(offsetNext)
                .incarnation(incarnation);
        return finish(handle, assigned.limit());
    }

    /**
     * Encodes a raised fence.
     *
     * @param fence the fence, which is not retained
     * @return the record's length in bytes, at most {@link JournalLimits#FENCE_LENGTH_MAX}
     * @throws IllegalArgumentException if the name, label or principal is too long
     */
    public int encodeFenceRaised(final RaisedFence fence) {
        checkLengths(fence.name(), fence.label(), fence.principal());
        raised.wrapAndApplyHeader(buffer, offset, header)
                .token(fence.token())
                .clientId(fence.clientId())
                .seal(fence.seal())
                .putResource(fence.name(), 0, fence.name().capacity())
                .putLabel(fence.label(), 0, fence.label().capacity())
                .putPrincipal(fence.principal(), 0, fence.principal().capacity());
        return finishUnchanged(fence.handle(), raised.limit());
    }

    /**
     * Encodes a reclaimed fence.
     *
     * @param handle that becomes vacant
     * @param token of its fence
     * @return the record's length in bytes
     */
    public int encodeFenceReclaimed(final int handle, final long token) {
        reclaimed.wrapAndApplyHeader(buffer, offset, header).token(token);
        return finishUnchanged(handle, reclaimed.limit());
    }

    /**
     * Encodes a refusal.
     *
     * @param refusal the refusal, which is not retained
     * @return the record's length in bytes, at most {@link JournalLimits#REFUSAL_LENGTH_MAX}
     * @throws IllegalArgumentException if the name, label or principal is too long
     */
    public int encodeRefused(final Refusal refusal) {
        checkLengths(refusal.name(), refusal.label(), refusal.principal());
        refused.wrapAndApplyHeader(buffer, offset, header)
                .token(refusal.token())
                .sequence(refusal.sequence())
                .clientId(refusal.clientId())
                .fenceToken(refusal.fenceToken())
                .omitted(refusal.omitted())
                .verdict((short) refusal.verdictCode())
                .payloadLength(refusal.payloadLength())
                .payloadCrc(Integer.toUnsignedLong(refusal.payloadCrc()))
                .putResource(refusal.name(), 0, refusal.name().capacity())
                .putLabel(refusal.label(), 0, refusal.label().capacity())
                .putPrincipal(refusal.principal(), 0, refusal.principal().capacity());
        return finishUnchanged(refusal.handle(), refused.limit());
    }

    private int finishUnchanged(final int handle, final int limit) {
        header.version(JournalLimits.UNCHANGED_RECORD_VERSION);
        return finish(handle, limit);
    }

    private int finish(final int handle, final int limit) {
        final int length = limit - offset;
        header.crc(0).length(length);
        head.wrap(buffer, offset + JournalLimits.HEADER_LENGTH)
                .position(position)
                .syncedPosition(syncedPosition)
                .timestampNs(timestampNs)
                .previousCrc(previousCrc & 0xFFFF_FFFFL)
                .handle(handle);
        return length;
    }

    private static void checkLengths(final DirectBuffer name, final DirectBuffer label, final DirectBuffer principal) {
        checkLength("name", name.capacity(), WireLimits.NAME_LENGTH_MAX);
        checkLength("label", label.capacity(), JournalLimits.LABEL_LENGTH_MAX);
        checkLength("principal", principal.capacity(), JournalLimits.PRINCIPAL_LENGTH_MAX);
    }

    static void checkLength(final String what, final int length, final int lengthMax) {
        if (length < 0 || length > lengthMax) {
            throw new IllegalArgumentException(what + " is too long: length=" + length + " max=" + lengthMax);
        }
    }
}
