package io.fencegate.cluster.aeron.files;

import io.aeron.Aeron;
import io.aeron.archive.ArchiveMarkFile;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.archive.codecs.RecordingState;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.integrity.StoredBytes;
import io.fencegate.codecs.internal.Buffers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.BitUtil;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the archive's catalog and verifies its checksums, which Aeron writes but does not check at start-up. It also
 * repairs what a crash leaves: recordings without an end, an unfinished last entry, and an interrupted change of an
 * entry. Not thread-safe.
 */
final class CatalogFile {
    static final String NAME = "archive.catalog";

    private static final int HEADER = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
    private static final int ALIGNMENT = BitUtil.CACHE_LINE_LENGTH;

    private static final Pattern SEGMENT = Pattern.compile("(\\d{1,18})-\\d+\\.rec");

    private final Map<Long, Recording> recordings = new TreeMap<>();
    private final Path file;
    private final ByteBuffer bytes;
    private final long nextId;

    /** The ID after that of the last complete entry. */
    private long count;

    /** The offset after the last complete entry. */
    private int end = CatalogHeaderDecoder.BLOCK_LENGTH;

    /** Reads and verifies the file, and does not change it. */
    CatalogFile(final Path file) throws IOException {
        this.file = file;
        bytes = StoredBytes.read(file);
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
        nextId = header.nextRecordingId();
        try {
            while (end + HEADER <= bytes.capacity() && bytes.getInt(end) != 0) {
                readEntry();
            }
            if (nextId != count) {
                throw new CorruptFileException(file, "has " + count + " of " + nextId + " recordings");
            }
        } catch (final CorruptFileException invalid) {
            if (!mayBeUnfinished()) {
                throw invalid;
            }
        }
    }

    /** Returns the recordings that have not been purged, by ID. */
    Map<Long, Recording> recordings() {
        return recordings;
    }

    /**
     * Takes back a new entry that a crash has interrupted. {@code Catalog.addNewRecording} writes the entry's fields and
     * the header's next ID one by one, and Aeron refuses to start if they disagree. No upstream fix is known.
     */
    void eraseUnfinishedEntry() throws IOException {
        if ((nextId != count || !StoredBytes.isZero(bytes, end, bytes.capacity())) && mayBeUnfinished()) {
            int limit = bytes.capacity();
            while (limit > end && bytes.get(limit - 1) == 0) {
                limit--;
            }
            write(end, ByteBuffer.allocate(limit - end));
            write(CatalogHeaderDecoder.nextRecordingIdEncodingOffset(), bytesOf(count));
        }
    }

    /**
     * Stores the end of an open recording, so that Aeron's {@code Catalog.recoverStopOffset} does not look for it. That
     * method rejects an undamaged last frame if it is padding or lies at the edge of its read buffer, and can crash the
     * JVM. Aeron's pull requests 2217, 2238 and 2263 fix some of these cases, but not the padding.
     *
     * <p>It also takes back an interrupted purge or truncation. As in Aeron, the entry keeps its checksum. So each write is
     * atomic, and the next start verifies the end again.
     */
    void storeExtent(final Recording recording, final long stop) throws IOException {
        final int body = recording.entryOffset() + HEADER;
        writeIfChanged(body + RecordingDescriptorDecoder.startPositionEncodingOffset(), recording.start());
        writeIfChanged(body + RecordingDescriptorDecoder.stopPositionEncodingOffset(), stop);
    }

    private void writeIfChanged(final int offset, final long value) throws IOException {
        if (bytes.getLong(offset) != value) {
            write(offset, bytesOf(value));
        }
    }

    private void write(final int offset, final ByteBuffer source) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            Buffers.write(source, channel, offset);
            channel.force(false);
        }
    }

    private static ByteBuffer bytesOf(final long value) {
        return ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(0, value);
    }

    /** The archive creates a recording's first segment only when its entry is complete and synced. */
    private boolean mayBeUnfinished() throws IOException {
        if (nextId != count && nextId != count + 1) {
            return false;
        }
        try (Stream<Path> files = Files.list(file.getParent())) {
            return files.map(any -> SEGMENT.matcher(any.getFileName().toString()))
                    .noneMatch(segment -> segment.matches() && Long.parseLong(segment.group(1)) >= count);
        }
    }

    private void readEntry() {
        final int length = bytes.getInt(end);
        if (length < RecordingDescriptorDecoder.BLOCK_LENGTH
                || length > bytes.capacity() - end - HEADER
                || (HEADER + length) % ALIGNMENT != 0) {
            throw new CorruptFileException(file, "invalid entry length at offset " + end);
        }
        final long id = bytes.getLong(end + HEADER + RecordingDescriptorDecoder.recordingIdEncodingOffset());
        if (id >= nextId) {
            throw new CorruptFileException(file, "has recording " + id + ", but its next ID is " + nextId);
        }
        final int state = bytes.getInt(end + RecordingDescriptorHeaderDecoder.stateEncodingOffset());
        if (state == RecordingState.VALID.value()) {
            recordings.put(id, entry(end));
        } else if (state != RecordingState.INVALID.value() && state != RecordingState.DELETED.value()) {
            throw new CorruptFileException(file, "invalid entry state at offset " + end);
        }
        count = id + 1;
        end += HEADER + length;
    }

    private Recording entry(final int offset) {
        final int length = HEADER + bytes.getInt(offset);
        final RecordingDescriptorDecoder entry = new RecordingDescriptorDecoder()
                .wrap(
                        new UnsafeBuffer(bytes),
                        offset + HEADER,
                        RecordingDescriptorDecoder.BLOCK_LENGTH,
                        RecordingDescriptorDecoder.SCHEMA_VERSION);
        final long stop = entry.stopPosition();
        final boolean isExact = matchesChecksum(bytes, offset);
        final OptionalLong start = isExact || matchesChecksumAsOpen(offset, length)
                ? OptionalLong.of(entry.startPosition())
                : EntryBackup.start(new UnsafeBuffer(bytes, offset, length));
        if (start.isEmpty()
                || !IndexEntry.isPosition(entry.startPosition())
                || stop != Aeron.NULL_VALUE && !IndexEntry.isPosition(stop)) {
            throw new CorruptFileException(file, "checksum mismatch at offset " + offset);
        }
        return new Recording(
                entry.recordingId(),
                offset,
                start.getAsLong(),
                stop,
                isExact && stop != Aeron.NULL_VALUE,
                entry.initialTermId(),
                entry.segmentFileLength(),
                entry.termBufferLength(),
                entry.mtuLength(),
                entry.streamId());
    }

    /** After a kill, two fields are filled in without updating the checksum. */
    private boolean matchesChecksumAsOpen(final int offset, final int length) {
        final ByteBuffer open = ByteBuffer.allocate(length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(0, bytes, offset, length)
                .putLong(HEADER + RecordingDescriptorDecoder.stopPositionEncodingOffset(), Aeron.NULL_VALUE)
                .putLong(HEADER + RecordingDescriptorDecoder.stopTimestampEncodingOffset(), Aeron.NULL_VALUE);
        return matchesChecksum(open, 0);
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
