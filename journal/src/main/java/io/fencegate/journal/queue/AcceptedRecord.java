package io.fencegate.journal.queue;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.journal.MessageHeaderEncoder;
import io.fencegate.codecs.journal.RecordHeadEncoder;
import io.fencegate.codecs.journal.WriteAcceptedEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: the offsets of an accepted write's fields, if it has no batch or flags. Nearly all records are accepted writes,
 * and one bounds check with plain loads or stores takes a fraction of the flyweights' time. Like Chronicle's framing, this
 * needs a little-endian processor.
 */
public final class AcceptedRecord {
    public static final int CRC = MessageHeaderEncoder.crcEncodingOffset();

    public static final int LENGTH = MessageHeaderEncoder.lengthEncodingOffset();

    /** The header's block length, template, schema and version: eight bytes that hold {@link #TYPE_WORD}. */
    public static final int TYPE = MessageHeaderEncoder.blockLengthEncodingOffset();

    public static final int POSITION = JournalLimits.HEADER_LENGTH + RecordHeadEncoder.positionEncodingOffset();

    public static final int SYNCED_POSITION =
            JournalLimits.HEADER_LENGTH + RecordHeadEncoder.syncedPositionEncodingOffset();

    public static final int TIMESTAMP = JournalLimits.HEADER_LENGTH + RecordHeadEncoder.timestampNsEncodingOffset();

    public static final int PREVIOUS_CRC = JournalLimits.HEADER_LENGTH + RecordHeadEncoder.previousCrcEncodingOffset();

    public static final int HANDLE = JournalLimits.HEADER_LENGTH + RecordHeadEncoder.handleEncodingOffset();

    public static final int TOKEN = JournalLimits.HEADER_LENGTH + WriteAcceptedEncoder.tokenEncodingOffset();

    public static final int SEQUENCE = JournalLimits.HEADER_LENGTH + WriteAcceptedEncoder.sequenceEncodingOffset();

    public static final int PAYLOAD_CRC = JournalLimits.HEADER_LENGTH + WriteAcceptedEncoder.payloadCrcEncodingOffset();

    public static final int PAYLOAD_LENGTH = JournalLimits.HEADER_LENGTH + WriteAcceptedEncoder.BLOCK_LENGTH;

    public static final int PAYLOAD = JournalLimits.ACCEPTED_FIXED_LENGTH;

    /** The value that every such write of this release has at {@link #TYPE}. */
    public static final long TYPE_WORD = typeWord();

    private AcceptedRecord() {}

    private static long typeWord() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[PAYLOAD]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        new WriteAcceptedEncoder().wrapAndApplyHeader(buffer, 0, header);
        header.version(JournalLimits.UNCHANGED_RECORD_VERSION);
        return buffer.getLong(TYPE);
    }
}
