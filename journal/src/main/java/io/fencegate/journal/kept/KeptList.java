package io.fencegate.journal.kept;

import io.fencegate.codecs.internal.Buffers;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Internal: the kept files that belong to a start of history, oldest first. It distinguishes a missing file from a
 * removed one, and a valid file from what an interrupted retention left.
 *
 * <pre>
 *   0 magic   8 positionStart   16 positionCopied   24 for each file: id, length, positionFirst, positionLast   crc
 * </pre>
 *
 * @param positionStart the position after which history starts
 * @param version rises with each list that is written; 0 if the journal has none
 * @param positionCopied the kept files have the survivors up to this position; the last records between it and the
 *     start of history are still in their segments, which they pin
 */
public record KeptList(long positionStart, long version, long positionCopied, List<Item> items) {
    /** "FENCEKL1" in little-endian order; the digit is the format's version. */
    private static final long MAGIC = 0x314C_4B45_434E_4546L;

    private static final int FIXED_LENGTH = 3 * Long.BYTES + Integer.BYTES;
    private static final int ITEM_LENGTH = 4 * Long.BYTES;
    private static final int LENGTH_MAX = 32 << 20;

    /** A kept file: its random ID, its length in bytes, and the lowest and highest position of its records. */
    public record Item(long id, long length, long positionFirst, long positionLast) {}

    /**
     * Reads the list that applies now. Retention may be running.
     *
     * @throws JournalCorruptException if it is damaged, or missing although there are kept files
     */
    public static KeptList read(final KeptDirectory directory) {
        while (true) {
            final long positionStart = directory.positionStart();
            final long version = directory.versionLast(positionStart);
            try {
                if (version > 0) {
                    return read(directory.list(positionStart, version), positionStart, version);
                }
            } catch (final NoSuchFileException replaced) {
                continue;
            } catch (final IOException e) {
                throw new UncheckedIOException("kept files cannot be read: directory=" + directory.root(), e);
            }
            // Retention writes its first list before any kept file.
            final boolean isEmpty = directory.files().isEmpty();
            final KeptList none = new KeptList(positionStart, 0, 0, List.of());
            if (none.isCurrent(directory)) {
                if (isEmpty) {
                    return none;
                }
                throw none.missing(directory);
            }
        }
    }

    private static KeptList read(final Path file, final long positionStart, final long version) throws IOException {
        final byte[] bytes = Files.size(file) > LENGTH_MAX ? new byte[0] : Files.readAllBytes(file);
        final ByteBuffer list = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        if (bytes.length < FIXED_LENGTH
                || (bytes.length - FIXED_LENGTH) % ITEM_LENGTH != 0
                || list.getInt(bytes.length - Integer.BYTES) != checksum(bytes)
                || list.getLong() != MAGIC
                || list.getLong() != positionStart) {
            throw new JournalCorruptException(file.toString(), positionStart, "the list of kept files is damaged");
        }
        final long positionCopied = list.getLong();
        final List<Item> items = new ArrayList<>();
        while (list.remaining() > Integer.BYTES) {
            items.add(new Item(list.getLong(), list.getLong(), list.getLong(), list.getLong()));
        }
        return new KeptList(positionStart, version, positionCopied, List.copyOf(items));
    }

    /** Returns whether retention has committed no later list. */
    public boolean isCurrent(final KeptDirectory directory) {
        return directory.versionLast(positionStart) == version && directory.positionStart() == positionStart;
    }

    /** Returns the total length of the kept files in bytes. */
    public long length() {
        return items.stream().mapToLong(Item::length).sum();
    }

    /** Returns where this list is stored, if its version is above 0. */
    public Path path(final KeptDirectory directory) {
        return directory.list(positionStart, version);
    }

    JournalCorruptException missing(final KeptDirectory directory) {
        return new JournalCorruptException(
                directory.root().toString(), positionStart, "the list of kept files is missing");
    }

    /** Writes the list to a new file, and syncs that. */
    void write(final Path file) throws IOException {
        final ByteBuffer list =
                ByteBuffer.allocate(FIXED_LENGTH + items.size() * ITEM_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
        list.putLong(MAGIC).putLong(positionStart).putLong(positionCopied);
        for (final Item item : items) {
            list.putLong(item.id)
                    .putLong(item.length)
                    .putLong(item.positionFirst)
                    .putLong(item.positionLast);
        }
        list.putInt(checksum(list.array())).flip();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            Buffers.write(list, channel);
            channel.force(true);
        }
    }

    private static int checksum(final byte[] bytes) {
        return KeptDescriptor.checksum(new CRC32C(), bytes, 0, bytes.length, 0);
    }
}
