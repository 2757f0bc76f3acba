package io.fencegate.journal.sender;

import io.fencegate.codecs.internal.Buffers;
import io.fencegate.journal.disk.Background;
import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.fencelog.HistorySummary;
import io.fencegate.journal.index.segment.LongArray;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the arrays of a {@link SenderTable} in a {@code trimmed} file, between its resources and its summary. Earlier
 * releases read the one from the start and the other from the end, and so skip them.
 *
 * <pre>
 *   16 zeros | the arrays' words | each array's number of words, 8 bytes | crc of the words, 8 bytes | magic 8
 * </pre>
 */
final class SenderFile {
    private static final Logger LOGGER = LoggerFactory.getLogger(SenderFile.class);

    /** "FENCESN1". */
    private static final long MAGIC = 0x314E5345434E4546L;

    private static final int GAP_LENGTH = 16;
    private static final int CHUNK_WORDS = 8 << 10;

    private SenderFile() {}

    /** Appends the arrays, without syncing. After a failure the file is deleted. */
    static void append(final Path trimmed, final List<LongArray> arrays) throws IOException {
        final ByteBuffer chunk = allocate(CHUNK_WORDS);
        final ByteBuffer footer = allocate(arrays.size() + 2);
        final CRC32C crc = new CRC32C();
        try (FileChannel channel = FileChannel.open(trimmed, StandardOpenOption.APPEND)) {
            Buffers.write(ByteBuffer.allocate(GAP_LENGTH), channel);
            for (final LongArray array : arrays) {
                for (int word = 0; word < array.size(); chunk.clear()) {
                    while (word < array.size() && chunk.hasRemaining()) {
                        chunk.putLong(array.get(word++));
                    }
                    crc.update(chunk.array(), 0, chunk.position());
                    Background.rest();
                    Buffers.write(chunk.flip(), channel);
                }
                footer.putLong(array.size());
            }
            Buffers.write(footer.putLong(crc.getValue()).putLong(MAGIC).flip(), channel);
        } catch (final IOException e) {
            Files.deleteIfExists(trimmed);
            throw e;
        }
    }

    /** Replaces the content of the arrays. Returns false, with any content in them, if the file's is missing or damaged. */
    static boolean tryRead(final Path trimmed, final List<LongArray> arrays) throws IOException {
        try (FileChannel channel = FileChannel.open(trimmed, StandardOpenOption.READ)) {
            final ByteBuffer footer = allocate(arrays.size() + 2);
            long offset = HistorySummary.startIn(channel) - footer.capacity();
            if (offset < 0) {
                return false;
            }
            FileBytes.fill(footer, channel, offset);
            if (footer.getLong(footer.capacity() - Long.BYTES) != MAGIC) {
                return false;
            }
            footer.clear();
            for (final LongArray array : arrays) {
                final long size = footer.getLong();
                if (size < 0 || size > Math.min(Integer.MAX_VALUE, offset / Long.BYTES)) {
                    return false;
                }
                offset -= size * Long.BYTES;
                array.clear();
                array.growTo((int) size);
            }
            final boolean isIntact = readWords(channel, offset, arrays) == footer.getLong();
            if (!isIntact) {
                LOGGER.warn("the senders of removed records are damaged, and count as unknown: file={}", trimmed);
            }
            return isIntact;
        }
    }

    /** Returns their checksum. */
    private static long readWords(final FileChannel channel, final long start, final List<LongArray> arrays)
            throws IOException {
        final ByteBuffer chunk = allocate(CHUNK_WORDS);
        final CRC32C crc = new CRC32C();
        long offset = start;
        for (final LongArray array : arrays) {
            for (int word = 0; word < array.size(); offset += chunk.limit()) {
                chunk.clear().limit(Math.min(CHUNK_WORDS, array.size() - word) * Long.BYTES);
                FileBytes.fill(chunk, channel, offset);
                crc.update(chunk.array(), 0, chunk.limit());
                for (chunk.position(0); chunk.hasRemaining(); word++) {
                    array.set(word, chunk.getLong());
                }
            }
        }
        return crc.getValue();
    }

    private static ByteBuffer allocate(final int words) {
        return ByteBuffer.allocate(words * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    }
}
