package io.fencegate.cluster.aeron.files;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.fencegate.cluster.integrity.StoredBytes;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Vouches for a catalog entry whose change a crash has interrupted. To extend, stop, truncate or purge a recording, Aeron
 * overwrites fields in place and then the checksum. It changes the segments only afterwards.
 *
 * <p>Unused bytes of the entry's header hold a CRC-32C of the fields that those changes leave alone (offset 12), and the
 * start position (offset 16). The segments show the stop position, and nothing reads the other fields after a restart.
 * Aeron and earlier releases ignore these bytes. No upstream issue is known.
 *
 * <p>Each method takes one whole entry, with its header.
 */
final class EntryBackup {
    private static final int HEADER = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
    private static final int CRC_OFFSET = 12;
    private static final int START_OFFSET = 16;

    private EntryBackup() {}

    /** Called when a change of the fields is complete. */
    static void store(final MutableDirectBuffer entry) {
        final long start =
                entry.getLong(HEADER + RecordingDescriptorDecoder.startPositionEncodingOffset(), LITTLE_ENDIAN);
        entry.putLong(START_OFFSET, start, LITTLE_ENDIAN);
        entry.putInt(CRC_OFFSET, crcOfFixedFields(entry), LITTLE_ENDIAN);
    }

    /** Returns the start position after the last complete change, unless the entry is damaged or has no backup. */
    static OptionalLong start(final DirectBuffer entry) {
        return entry.getInt(CRC_OFFSET, LITTLE_ENDIAN) == crcOfFixedFields(entry)
                ? OptionalLong.of(entry.getLong(START_OFFSET, LITTLE_ENDIAN))
                : OptionalLong.empty();
    }

    private static int crcOfFixedFields(final DirectBuffer entry) {
        final byte[] fields = new byte[entry.capacity() - HEADER];
        entry.getBytes(HEADER, fields);
        final ByteBuffer fixed = ByteBuffer.wrap(fields)
                .putLong(RecordingDescriptorDecoder.controlSessionIdEncodingOffset(), 0)
                .putLong(RecordingDescriptorDecoder.correlationIdEncodingOffset(), 0)
                .putLong(RecordingDescriptorDecoder.stopTimestampEncodingOffset(), 0)
                .putLong(RecordingDescriptorDecoder.startPositionEncodingOffset(), 0)
                .putLong(RecordingDescriptorDecoder.stopPositionEncodingOffset(), 0)
                .putInt(RecordingDescriptorDecoder.sessionIdEncodingOffset(), 0);
        return StoredBytes.crc(fixed, 0, fields.length);
    }
}
