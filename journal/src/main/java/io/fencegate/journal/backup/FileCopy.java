package io.fencegate.journal.backup;

import io.fencegate.codecs.internal.Buffers;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.backup.Manifest.Content;
import io.fencegate.journal.disk.FileBytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Internal: copies, checksums and syncs files. It reads and writes the data, so that a copy shares no blocks with its
 * source. Runs of zeros become holes.
 *
 * <p>Not thread-safe.
 */
public final class FileCopy {
    private static final int BLOCK_LENGTH = 1 << 20;

    private final ByteBuffer block = ByteBuffer.allocate(BLOCK_LENGTH);
    private final ByteBuffer zeros = ByteBuffer.allocate(BLOCK_LENGTH);
    private final LongConsumer progress;
    private long bytesRead;

    /**
     * Creates a copier.
     *
     * @param progress receives the number of bytes read so far
     */
    public FileCopy(final LongConsumer progress) {
        this.progress = progress;
    }

    /** Copies a whole file to a new one, creating its parent directories. Returns the length and checksum. */
    public Content copy(final Path from, final Path to) throws IOException {
        try (FileChannel source = FileChannel.open(from, StandardOpenOption.READ)) {
            return copy(source, new byte[0], Long.MAX_VALUE, source.size(), to);
        }
    }

    /** Makes a copy of {@code length} bytes, which begins with {@code head} and has zeros from {@code end} on. */
    Content copy(final FileChannel source, final byte[] head, final long end, final long length, final Path to)
            throws IOException {
        Files.createDirectories(to.getParent());
        final CRC32C crc = new CRC32C();
        try (FileChannel target = FileChannel.open(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (long offset = 0; offset < length; offset += BLOCK_LENGTH) {
                final int blockLength = (int) Math.min(BLOCK_LENGTH, length - offset);
                final int wanted = (int) Math.max(0, Math.min(blockLength, end - offset));
                final int read = wanted == 0 ? 0 : FileBytes.fill(block.clear().limit(wanted), source, offset);
                block.clear()
                        .put(read, zeros.array(), 0, blockLength - read)
                        .put(0, head, 0, offset == 0 ? head.length : 0);
                crc.update(block.array(), 0, blockLength);
                block.limit(blockLength);
                if (offset + blockLength == length
                        || !block.equals(zeros.clear().limit(blockLength))) {
                    Buffers.write(block, target, offset);
                }
                bytesRead += read;
                progress.accept(bytesRead);
            }
            target.force(true);
        }
        return new Content(length, (int) crc.getValue());
    }

    /** Returns a file's length and checksum without copying it. */
    public Content checksum(final Path file) throws IOException {
        final CRC32C crc = new CRC32C();
        try (FileChannel source = FileChannel.open(file, StandardOpenOption.READ)) {
            while (source.read(block.clear()) >= 0) {
                crc.update(block.flip());
            }
            return new Content(source.position(), (int) crc.getValue());
        }
    }

    /** {@return the number of bytes read for copies} */
    public long bytesRead() {
        return bytesRead;
    }

    /** Syncs every directory in a tree. */
    public static void syncDirectories(final Path root) throws IOException {
        try (Stream<Path> tree = Files.walk(root)) {
            for (final Path directory : tree.filter(Files::isDirectory).toList()) {
                SyncedFile.sync(directory);
            }
        }
    }

    /** Reads at most {@code lengthMax} bytes from the start of a file, as one character per byte. */
    public static String readStart(final Path file, final int lengthMax) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(lengthMax), StandardCharsets.ISO_8859_1);
        }
    }

    static void write(final Path file, final byte[] bytes) throws IOException {
        try (FileChannel target = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            SyncedFile.write(target, bytes);
        }
    }
}
