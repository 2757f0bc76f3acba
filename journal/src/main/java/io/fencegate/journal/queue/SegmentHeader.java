package io.fencegate.journal.queue;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.journal.MessageHeaderDecoder;
import io.fencegate.codecs.journal.MessageHeaderEncoder;
import io.fencegate.codecs.journal.SegmentHeaderDecoder;
import io.fencegate.codecs.journal.SegmentHeaderEncoder;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The first document of a segment, which holds the segment's identity and the salt of its records' checksums. It is
 * synced before the first record is appended, so power loss cannot explain a damaged header.
 *
 * <p>Stateless.
 */
public final class SegmentHeader {
    private SegmentHeader() {}

    /** Encodes a header into an off-heap buffer of at least {@link JournalLimits#SEGMENT_HEADER_LENGTH} bytes. */
    public static void encode(final UnsafeBuffer buffer, final SegmentId id, final int salt) {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        new SegmentHeaderEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .journalId(id.journalId())
                .generation(id.generation())
                .segment(id.number())
                .salt(salt & 0xFFFF_FFFFL);
        header.length(JournalLimits.SEGMENT_HEADER_LENGTH).version(JournalLimits.UNCHANGED_RECORD_VERSION);
        header.crc(RecordAdapter.checksum(buffer, 0, JournalLimits.SEGMENT_HEADER_LENGTH, 0) & 0xFFFF_FFFFL);
    }

    /** Returns whether an intact header of any segment is stored at an offset. */
    static boolean isAt(final UnsafeBuffer buffer, final int offset, final int available) {
        return isLikelyAt(buffer, offset, available)
                && buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN)
                        == RecordAdapter.checksum(buffer, offset, JournalLimits.SEGMENT_HEADER_LENGTH, 0);
    }

    /** Like {@link #isAt}, but does not verify the checksum. */
    static boolean isLikelyAt(final UnsafeBuffer buffer, final int offset, final int available) {
        return available >= JournalLimits.SEGMENT_HEADER_LENGTH
                && buffer.getInt(offset + MessageHeaderDecoder.lengthEncodingOffset(), ByteOrder.LITTLE_ENDIAN)
                        == JournalLimits.SEGMENT_HEADER_LENGTH
                && buffer.getShort(offset + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN)
                        == SegmentHeaderDecoder.TEMPLATE_ID;
    }

    /** Describes how an intact header differs from the expected one, or returns null if it matches. */
    static String defectOf(final UnsafeBuffer buffer, final int offset, final SegmentId expected) {
        final SegmentHeaderDecoder header = decoder(buffer, offset);
        final SegmentId found = new SegmentId(header.journalId(), header.generation(), header.segment());
        if (found.journalId() != expected.journalId()) {
            return "segment belongs to another journal: journalId=" + Long.toHexString(found.journalId());
        }
        return found.equals(expected)
                ? null
                : "segment header does not match the file's path: generation=" + found.generation() + " segment="
                        + found.number();
    }

    static int salt(final UnsafeBuffer buffer, final int offset) {
        return (int) decoder(buffer, offset).salt();
    }

    private static SegmentHeaderDecoder decoder(final UnsafeBuffer buffer, final int offset) {
        return new SegmentHeaderDecoder()
                .wrap(
                        buffer,
                        offset + JournalLimits.HEADER_LENGTH,
                        SegmentHeaderDecoder.BLOCK_LENGTH,
                        SegmentHeaderDecoder.SCHEMA_VERSION);
    }
}
