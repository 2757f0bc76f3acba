package io.fencegate.codecs.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BufferUtil;

/**
 * Finds and repairs blocks that are only in the page cache even after a rewrite and a successful sync. If the first write
 * of a block fails, ext4 leaves its extent marked as unwritten. Later writes through the same cached page do not clear
 * the mark, so the block reads as zeros once the page is evicted.
 *
 * <p>A direct write would clear the mark, but first evicts the only copy of the data. So the file is replaced instead.
 */
public final class LostBlocks {
    private static final int WINDOW_LENGTH = 1 << 20;
    private static final OpenOption DIRECT = directOption();

    private final FileChannel cache;
    private final FileChannel disk;
    private final ByteBuffer cached;
    private final ByteBuffer stored;

    private LostBlocks(final FileChannel cache, final FileChannel disk, final ByteBuffer windows) {
        this.cache = cache;
        this.disk = disk;
        cached = windows.slice(0, WINDOW_LENGTH);
        stored = windows.slice(WINDOW_LENGTH, WINDOW_LENGTH);
    }

    /**
     * Compares a range of a synced file with the disk, and replaces the file with a copy if they differ. Only that copy
     * needs free space. Does nothing on a file system without direct I/O. Nobody else may have the file open to write.
     *
     * @param to the end of the range, exclusive, where appends may continue; may be beyond the end of the file
     * @throws IOException if the file cannot be read or replaced; it then still has its content
     */
    public static void repair(final Path file, final long from, final long to) throws IOException {
        FileReplacement.removeUnfinished(file);
        if (from < to && isAnyLost(file, from, to)) {
            try {
                FileReplacement.replace(file);
            } catch (final IOException e) {
                throw new IOException(
                        "a failed write left data only in the page cache, and the file cannot be copied; free space or"
                                + " repair the disk, and start again before a reboot: file=" + file + " cause=" + e,
                        e);
            }
        }
    }

    private static boolean isAnyLost(final Path file, final long from, final long to) throws IOException {
        final int blockLength;
        final FileChannel disk;
        try {
            blockLength = (int) Files.getFileStore(file).getBlockSize();
            if (blockLength <= 0 || WINDOW_LENGTH % blockLength != 0) {
                return false;
            }
            disk = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, DIRECT);
        } catch (final IOException | UnsupportedOperationException noDirectIo) {
            return false;
        }
        final ByteBuffer memory = ByteBuffer.allocateDirect(2 * WINDOW_LENGTH + blockLength);
        try (disk;
                FileChannel cache = FileChannel.open(file)) {
            final LostBlocks blocks = new LostBlocks(cache, disk, memory.alignedSlice(blockLength));
            if (!blocks.isStored(from & -blockLength, Math.min(to, cache.size()))) {
                return true;
            }
            if (to < cache.size() && to % blockLength != 0) {
                blocks.storeIfZero(to & -blockLength, blockLength);
            }
            return false;
        } finally {
            BufferUtil.free(memory);
        }
    }

    private boolean isStored(final long from, final long to) throws IOException {
        for (long offset = from; offset < to; offset += WINDOW_LENGTH) {
            cache.read(cached.clear(), offset);
            try {
                disk.read(stored.clear(), offset);
            } catch (final IOException unreadable) {
                return false;
            }
            if (!cached.flip().equals(stored.flip())) {
                return false;
            }
        }
        return true;
    }

    /** A lost block of zeros compares as equal, but would also lose whatever is appended to it. */
    private void storeIfZero(final long offset, final int blockLength) throws IOException {
        cache.read(cached.clear().limit(blockLength), offset);
        if (cached.flip().equals(ByteBuffer.allocate(blockLength))) {
            disk.write(cached, offset);
            disk.force(true);
        }
    }

    private static OpenOption directOption() {
        try {
            // Every JDK has this class (module jdk.unsupported), but naming it causes a compiler warning.
            return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("the Java runtime lacks the module jdk.unsupported", e);
        }
    }
}
