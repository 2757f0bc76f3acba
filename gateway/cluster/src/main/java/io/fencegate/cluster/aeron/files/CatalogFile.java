package io.fencegate.cluster.aeron.files;

import io.aeron.Aeron;
import io.aeron.archive.ArchiveMarkFile;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.archive.codecs.RecordingState;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.integrity.StoredBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.BitUtil;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the archive's catalog and verifies its checksums, which Aeron writes but does not check at start-up. It also
 * stores the ends of the recordings that a kill has left open.
 */
final class CatalogFile {
    static final String NAME = "archive.catalog";

    private static final int HEADER = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
    private static final int ALIGNMENT = BitUtil.CACHE_LINE_LENGTH;

    private CatalogFile() {}

    /** Returns the recordings that have not been purged, by ID. */
    static Map<Long, Recording> read(final Path file) throws IOException {
        final ByteBuffer bytes = StoredBytes.read(file);
        final CatalogHeaderDecoder header = new CatalogHeaderDecoder()
                .wrap(
                        new UnsafeBuffer(bytes),
                        0,
                        CatalogHeaderDecoder.BLOCK_LENGTH,
                        CatalogHeaderDecoder.SCHEMA_VERSION);
        if (bytes.capacity() < CatalogHeaderDecoder.BLOCK_LENGTH
                || SemanticVersion.major(header.version()) != ArchiveMarkFile.MAJOR_VERSION
                || header.alignment() != ALIGNMENT) {
            throw new CorruptFileException(file, "invalid or missing header");
        }
        final Map<Long, Recording> recordings = new TreeMap<>();
        long count = 0;
        int offset = CatalogHeaderDecoder.BLOCK_LENGTH;
        while (offset + HEADER <= bytes.capacity() && bytes.getInt(offset) != 0) {
            final int length = bytes.getInt(offset);
            if (length < RecordingDescriptorDecoder.BLOCK_LENGTH
                    || length > bytes.capacity() - offset - HEADER
                    || (HEADER + length) % ALIGNMENT != 0) {
                throw new CorruptFileException(file, "invalid entry length at offset " + offset);
            }
            final int state = bytes.getInt(offset + RecordingDescriptorHeaderDecoder.stateEncodingOffset());
            if (state == RecordingState.VALID.value()) {
                final Recording recording = entry(file, bytes, offset);
                recordings.put(recording.id(), recording);
            } else if (state != RecordingState.INVALID.value() && state != RecordingState.DELETED.value()) {
                throw new CorruptFileException(file, "invalid entry state at offset " + offset);
            }
            count = bytes.getLong(offset + HEADER + RecordingDescriptorDecoder.recordingIdEncodingOffset()) + 1;
            offset += HEADER + length;
        }
        if (header.nextRecordingId() != count) {
            throw new CorruptFileException(file, "has " + count + " of " + header.nextRecordingId() + " recordings");
        }
        return recordings;
    }

    /**
     * Stores the end of an open recording, so that Aeron's {@code Catalog.recoverStopOffset} does not look for it. That
     * method rejects an undamaged last frame if it is padding or lies at the edge of its read buffer, and can crash the
     * JVM. Aeron's pull requests 2217, 2238 and 2263 fix some of these cases, but not the padding.
     *
     * <p>As in Aeron, the entry keeps its checksum. So this is one atomic write, and the next start verifies the end again.
     */
    static void storeStop(final Path file, final Recording recording, final long stop) throws IOException {
        final ByteBuffer bytes =
                ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(0, stop);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.position(
                    recording.entryOffset() + HEADER + RecordingDescriptorDecoder.stopPositionEncodingOffset());
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(false);
        }
    }

    private static Recording entry(final Path file, final ByteBuffer bytes, final int offset) {
        final int body = offset + HEADER;
        final RecordingDescriptorDecoder entry = new RecordingDescriptorDecoder()
                .wrap(
                        new UnsafeBuffer(bytes),
                        body,
                        RecordingDescriptorDecoder.BLOCK_LENGTH,
                        RecordingDescriptorDecoder.SCHEMA_VERSION);
        final long stop = entry.stopPosition();
        final boolean isExact = matchesChecksum(bytes, offset);
        // After a kill, these two fields are filled in without updating the checksum.
        bytes.putLong(body + RecordingDescriptorDecoder.stopPositionEncodingOffset(), Aeron.NULL_VALUE);
        bytes.putLong(body + RecordingDescriptorDecoder.stopTimestampEncodingOffset(), Aeron.NULL_VALUE);
        if (!isExact && !matchesChecksum(bytes, offset)) {
            throw new CorruptFileException(file, "checksum mismatch at offset " + offset);
        }
        return new Recording(
                entry.recordingId(),
                offset,
                entry.startPosition(),
                stop,
                isExact && stop != Aeron.NULL_VALUE,
                entry.initialTermId(),
                entry.segmentFileLength(),
                entry.termBufferLength(),
                entry.mtuLength(),
                entry.streamId());
    }

    /** An entry that replication replaced by a shorter one keeps its length, but its checksum covers less. */
    private static boolean matchesChecksum(final ByteBuffer bytes, final int offset) {
        final int recorded = bytes.getInt(offset + RecordingDescriptorHeaderDecoder.checksumEncodingOffset());
        for (int length = bytes.getInt(offset); length > 0; length -= ALIGNMENT) {
            if (StoredBytes.crc(bytes, offset + HEADER, length) == recorded) {
                return true;
            }
        }
        return false;
    }
}
