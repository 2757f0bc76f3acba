package io.fencegate.journal.queue;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.journal.FenceRaisedDecoder;
import io.fencegate.codecs.journal.FenceReclaimedDecoder;
import io.fencegate.codecs.journal.GenerationStartedDecoder;
import io.fencegate.codecs.journal.MessageHeaderDecoder;
import io.fencegate.codecs.journal.NameEncodingDecoder;
import io.fencegate.codecs.journal.OffsetsAssignedDecoder;
import io.fencegate.codecs.journal.PayloadEncodingDecoder;
import io.fencegate.codecs.journal.RecordAppendedDecoder;
import io.fencegate.codecs.journal.RecordHeadDecoder;
import io.fencegate.codecs.journal.RequestRefusedDecoder;
import io.fencegate.codecs.journal.ResourceTrimmedDecoder;
import io.fencegate.codecs.journal.WriteAcceptedDecoder;
import io.fencegate.journal.recovery.RecordView;
import java.nio.ByteOrder;
import org.agrona.UnsafeApi;
import org.agrona.checksum.Crc32c;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Decodes a record into a {@link RecordView}, validating every length. It computes the checksum, and leaves the
 * comparison to the caller.
 *
 * <p>Not thread-safe. Allocates only to describe a defect.
 */
public final class RecordAdapter {
    private static final int LENGTH_OFFSET = MessageHeaderDecoder.lengthEncodingOffset();
    private static final int NAME_HEAD = NameEncodingDecoder.varDataEncodingOffset();
    private static final int SCHEMA_OFFSET = MessageHeaderDecoder.schemaIdEncodingOffset();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RecordHeadDecoder head = new RecordHeadDecoder();
    private final GenerationStartedDecoder started = new GenerationStartedDecoder();
    private final FenceRaisedDecoder raised = new FenceRaisedDecoder();
    private final FenceReclaimedDecoder reclaimed = new FenceReclaimedDecoder();
    private final WriteAcceptedDecoder accepted = new WriteAcceptedDecoder();
    private final RequestRefusedDecoder refused = new RequestRefusedDecoder();
    private final RecordAppendedDecoder appended = new RecordAppendedDecoder();
    private final ResourceTrimmedDecoder trimmed = new ResourceTrimmedDecoder();
    private final OffsetsAssignedDecoder assigned = new OffsetsAssignedDecoder();
    private int salt;

    public RecordAdapter() {}

    /** Sets the salt of the segment whose records are decoded next. */
    public void salt(final int segmentSalt) {
        salt = segmentSalt;
    }

    int salt() {
        return salt;
    }

    /** Returns whether the bytes at an offset have a record's length and schema ID. Does not verify the checksum. */
    static boolean isLikelyAt(final UnsafeBuffer buffer, final int offset, final int available) {
        if (available < JournalLimits.RECORD_LENGTH_MIN) {
            return false;
        }
        final int length = buffer.getInt(offset + LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN);
        return length >= JournalLimits.RECORD_LENGTH_MIN
                && length <= JournalLimits.RECORD_LENGTH_MAX
                && buffer.getShort(offset + SCHEMA_OFFSET, ByteOrder.LITTLE_ENDIAN) == MessageHeaderDecoder.SCHEMA_ID;
    }

    /**
     * Decodes a record.
     *
     * @param buffer an off-heap buffer
     * @param offset of the record's header
     * @param available the bytes that may be read from that offset
     * @param record receives the record or a defect; its bytes point into the buffer
     * @return the record's length in bytes, or 0 if it is malformed
     */
    public int decode(final UnsafeBuffer buffer, final int offset, final int available, final RecordView record) {
        final int length = tryDecodeAccepted(buffer, offset, available, record);
        return length > 0 ? length : decodeAny(buffer, offset, available, record);
    }

    /** Returns 0 unless the record is a well-formed accepted write in the layout of {@link AcceptedRecord}. */
    private int tryDecodeAccepted(
            final UnsafeBuffer buffer, final int offset, final int available, final RecordView record) {
        if (available < AcceptedRecord.PAYLOAD
                || offset < 0
                || available > buffer.capacity() - offset
                || buffer.byteArray() != null) {
            return 0;
        }
        final long at = buffer.addressOffset() + offset;
        final int length = UnsafeApi.getInt(at + AcceptedRecord.LENGTH);
        final int payloadLength = length - AcceptedRecord.PAYLOAD;
        if (UnsafeApi.getLong(at + AcceptedRecord.TYPE) != AcceptedRecord.TYPE_WORD
                || length < AcceptedRecord.PAYLOAD
                || length > available
                || UnsafeApi.getInt(at + AcceptedRecord.PAYLOAD_LENGTH) != payloadLength) {
            return 0;
        }
        final int computed = checksum(buffer, offset, length, salt);
        record.accepted(buffer, offset, length, payloadLength)
                .position(
                        UnsafeApi.getLong(at + AcceptedRecord.POSITION),
                        UnsafeApi.getLong(at + AcceptedRecord.SYNCED_POSITION))
                .timestampNs(UnsafeApi.getLong(at + AcceptedRecord.TIMESTAMP))
                .handle(UnsafeApi.getInt(at + AcceptedRecord.HANDLE))
                .grant(UnsafeApi.getLong(at + AcceptedRecord.TOKEN), 0, 0)
                .write(
                        UnsafeApi.getLong(at + AcceptedRecord.SEQUENCE),
                        UnsafeApi.getInt(at + AcceptedRecord.PAYLOAD_CRC))
                .chain(
                        UnsafeApi.getInt(at + AcceptedRecord.PREVIOUS_CRC),
                        UnsafeApi.getInt(at + AcceptedRecord.CRC),
                        computed)
                .found(0, 0);
        return length;
    }

    private int decodeAny(final UnsafeBuffer buffer, final int offset, final int available, final RecordView record) {
        if (available < JournalLimits.RECORD_LENGTH_MIN) {
            record.defect("record is too short: length=" + available);
            return 0;
        }
        header.wrap(buffer, offset);
        final long length = header.length();
        if (length < JournalLimits.RECORD_LENGTH_MIN || length > available) {
            record.defect("record has an invalid length: length=" + length + " available=" + available);
            return 0;
        }
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || header.version() > MessageHeaderDecoder.SCHEMA_VERSION) {
            record.defect(
                    "record has an unknown format: schemaId=" + header.schemaId() + " version=" + header.version());
            return 0;
        }
        if (!decodeBlock(buffer, offset, (int) length, record)) {
            record.defect("record is malformed: templateId=" + header.templateId() + " blockLength="
                    + header.blockLength() + " length=" + length);
            return 0;
        }
        head.wrap(buffer, offset + JournalLimits.HEADER_LENGTH);
        record.position(head.position(), head.syncedPosition())
                .timestampNs(head.timestampNs())
                .handle(head.handle())
                .encoded(buffer, offset, (int) length)
                .chain((int) head.previousCrc(), (int) header.crc(), checksum(buffer, offset, (int) length, salt));
        return (int) length;
    }

    private boolean decodeBlock(
            final UnsafeBuffer buffer, final int offset, final int length, final RecordView record) {
        final int block = offset + JournalLimits.HEADER_LENGTH;
        final int end = offset + length;
        return switch (header.templateId()) {
            case GenerationStartedDecoder.TEMPLATE_ID -> decodeStarted(buffer, block, end, record);
            case FenceRaisedDecoder.TEMPLATE_ID -> decodeRaised(buffer, block, end, record);
            case FenceReclaimedDecoder.TEMPLATE_ID -> decodeReclaimed(buffer, block, end, record);
            case WriteAcceptedDecoder.TEMPLATE_ID -> decodeAccepted(buffer, block, end, record);
            case RecordAppendedDecoder.TEMPLATE_ID -> decodeAppended(buffer, block, end, record);
            case RequestRefusedDecoder.TEMPLATE_ID -> decodeRefused(buffer, block, end, record);
            case ResourceTrimmedDecoder.TEMPLATE_ID -> decodeTrimmed(buffer, block, end, record);
            case OffsetsAssignedDecoder.TEMPLATE_ID -> decodeAssigned(buffer, block, end, record);
            default -> false;
        };
    }

    private boolean decodeStarted(final UnsafeBuffer buffer, final int block, final int end, final RecordView record) {
        if (!endsWithBlock(block, GenerationStartedDecoder.BLOCK_LENGTH, end)) {
            return false;
        }
        started.wrap(buffer, block, header.blockLength(), header.version());
        record.clear(RecordView.Kind.GENERATION_STARTED)
                .started(started.generation(), started.journalId())
                .numberedStart(header.version() > JournalLimits.UNCHANGED_RECORD_VERSION)
                .grant(started.floor(), 0, 0);
        return true;
    }

    private boolean decodeRaised(final UnsafeBuffer buffer, final int block, final int end, final RecordView record) {
        if (!holdsBlock(block, FenceRaisedDecoder.BLOCK_LENGTH, end)) {
            return false;
        }
        raised.wrap(buffer, block, header.blockLength(), header.version());
        record.clear(RecordView.Kind.FENCE_RAISED).grant(raised.token(), raised.clientId(), raised.seal());
        return decodeNames(buffer, block + header.blockLength(), end, FenceRaisedDecoder.labelSinceVersion(), record);
    }

    private boolean decodeReclaimed(
            final UnsafeBuffer buffer, final int block, final int end, final RecordView record) {
        if (!endsWithBlock(block, FenceReclaimedDecoder.BLOCK_LENGTH, end)) {
            return false;
        }
        reclaimed.wrap(buffer, block, header.blockLength(), header.version());
        record.clear(RecordView.Kind.FENCE_RECLAIMED).grant(reclaimed.token(), 0, 0);
        return true;
    }

    private boolean decodeRefused(final UnsafeBuffer buffer, final int block, final int end, final RecordView record) {
        if (!holdsBlock(block, RequestRefusedDecoder.BLOCK_LENGTH, end)) {
            return false;
        }
        refused.wrap(buffer, block, header.blockLength(), header.version());
        final boolean isReopen = refused.verdict() == RecordView.REOPENED_VERDICT_CODE;
        record.clear(isReopen ? RecordView.Kind.RESOURCE_REOPENED : RecordView.Kind.REQUEST_REFUSED)
                .grant(refused.token(), refused.clientId(), 0)
                .write(refused.sequence(), 0)
                .refusal(refused.verdict(), refused.fenceToken(), refused.omitted());
        if (header.version() >= RequestRefusedDecoder.payloadLengthSinceVersion()) {
            record.refusedPayload(refused.payloadLength(), (int) refused.payloadCrc());
        }
        return decodeNames(
                buffer, block + header.blockLength(), end, RequestRefusedDecoder.labelSinceVersion(), record);
    }

    private boolean decodeTrimmed(final UnsafeBuffer buffer, final int block, final int end, final RecordView record) {
        if (!endsWithBlock(block, ResourceTrimmedDecoder.BLOCK_LENGTH, end)) {
            return false;
        }
        trimmed.wrap(buffer, block, header.blockLength(), header.version());
        record.clear(RecordView.Kind.RESOURCE_TRIMMED)
                .grant(trimmed.token(), 0, 0)
                .offsets(trimmed.offsetBefore(), 0, 0);
        return true;
    }

    private boolean decodeAssigned(final UnsafeBuffer buffer, final int block, final int end, final RecordView record) {
        if (!endsWithBlock(block, OffsetsAssignedDecoder.BLOCK_LENGTH, end)) {
            return false;
        }
        assigned.wrap(buffer, block, header.blockLength(), header.version());
        record.clear(RecordView.Kind.OFFSETS_ASSIGNED)
                .grant(assigned.token(), 0, 0)
                .offsets(assigned.offsetTrimmed(), assigned.offsetNext(), assigned.incarnation());
        return true;
    }

    private boolean decodeAppended(final UnsafeBuffer buffer, final int block, final int end, final RecordView record) {
        final int data = block + header.blockLength() + PayloadEncodingDecoder.varDataEncodingOffset();
        if (header.blockLength() != actingLength(RecordAppendedDecoder.BLOCK_LENGTH) || data > end) {
            return false;
        }
        appended.wrap(buffer, block, header.blockLength(), header.version());
        if (appended.payloadLength() != end - data
                || appended.batchIndex() >= appended.batchCount()
                || appended.batchCount() > WireLimits.BATCH_COUNT_MAX) {
            return false;
        }
        record.clear(RecordView.Kind.WRITE_ACCEPTED)
                .grant(appended.token(), 0, 0)
                .write(appended.sequence(), (int) appended.payloadCrc())
                .batch(appended.batchIndex(), appended.batchCount(), appended.flags())
                .bytes(buffer, data, end - data);
        return true;
    }

    private boolean decodeAccepted(final UnsafeBuffer buffer, final int block, final int end, final RecordView record) {
        final int data = block + header.blockLength() + PayloadEncodingDecoder.varDataEncodingOffset();
        if (header.blockLength() != actingLength(WriteAcceptedDecoder.BLOCK_LENGTH) || data > end) {
            return false;
        }
        accepted.wrap(buffer, block, header.blockLength(), header.version());
        if (accepted.payloadLength() != end - data) {
            return false;
        }
        record.clear(RecordView.Kind.WRITE_ACCEPTED)
                .grant(accepted.token(), 0, 0)
                .write(accepted.sequence(), (int) accepted.payloadCrc())
                .bytes(buffer, data, end - data);
        return true;
    }

    private boolean endsWithBlock(final int block, final int newestLength, final int end) {
        return header.blockLength() == actingLength(newestLength) && block + header.blockLength() == end;
    }

    private boolean holdsBlock(final int block, final int newestLength, final int end) {
        return header.blockLength() == actingLength(newestLength) && block + header.blockLength() <= end;
    }

    /** Decodes the resource name and, from the given version on, label and principal. They must end the record. */
    private boolean decodeNames(
            final UnsafeBuffer buffer,
            final int nameAt,
            final int end,
            final int identityVersion,
            final RecordView record) {
        final int nameLength = textLength(buffer, nameAt, end, WireLimits.NAME_LENGTH_MAX);
        if (nameLength < 0) {
            return false;
        }
        record.bytes(buffer, nameAt + NAME_HEAD, nameLength);
        final int labelAt = nameAt + NAME_HEAD + nameLength;
        if (header.version() < identityVersion) {
            return labelAt == end;
        }
        final int labelLength = textLength(buffer, labelAt, end, JournalLimits.LABEL_LENGTH_MAX);
        if (labelLength < 0) {
            return false;
        }
        final int principalAt = labelAt + NAME_HEAD + labelLength;
        final int principalLength = textLength(buffer, principalAt, end, JournalLimits.PRINCIPAL_LENGTH_MAX);
        if (principalLength < 0) {
            return false;
        }
        record.labelBytes(buffer, labelAt + NAME_HEAD, labelLength)
                .principalBytes(buffer, principalAt + NAME_HEAD, principalLength);
        return principalAt + NAME_HEAD + principalLength == end;
    }

    /** Returns the length of a length-prefixed text, or -1 if it exceeds its limit or the record. */
    private static int textLength(final UnsafeBuffer buffer, final int at, final int end, final int lengthMax) {
        if (at + NAME_HEAD > end) {
            return -1;
        }
        final int length = buffer.getShort(at, NameEncodingDecoder.BYTE_ORDER) & 0xFFFF;
        return length <= lengthMax && at + NAME_HEAD + length <= end ? length : -1;
    }

    /**
     * Computes the checksum of the record at an offset in an off-heap buffer.
     *
     * @return the CRC-32C of everything after the checksum field, XORed with the segment's salt
     */
    public static int checksum(final UnsafeBuffer buffer, final int offset, final int length, final int salt) {
        final int start = offset + JournalLimits.CHECKED_OFFSET;
        return Crc32c.INSTANCE.compute(buffer.addressOffset(), start, length - JournalLimits.CHECKED_OFFSET) ^ salt;
    }

    /** Returns the block length of the current message in the version that its header names. */
    private int actingLength(final int newestLength) {
        return SchemaHistory.JOURNAL.blockLength(header.templateId(), header.version(), newestLength);
    }
}
