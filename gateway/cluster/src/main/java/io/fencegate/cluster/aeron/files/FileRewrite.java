package io.fencegate.cluster.aeron.files;

import io.fencegate.cluster.integrity.StoredBytes;
import io.fencegate.codecs.internal.Buffers;
import io.fencegate.codecs.internal.LostBlocks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes a part of a file again, unchanged, and syncs it. After a failed sync the kernel may mark pages clean that never
 * reached the disk. They read back correctly, but later syncs skip them unless they are written again.
 * {@link LostBlocks} handles the pages for which that is not enough.
 */
final class FileRewrite {
    private static final int PAGE_LENGTH = 4096;

    private FileRewrite() {}

    /** Rewrites a whole file, if it exists. */
    static void rewrite(final Path file) throws IOException {
        rewrite(file, 0, Long.MAX_VALUE);
    }

    /** Rewrites the pages that hold the bytes from {@code from} to {@code to}, exclusive, if the file exists. */
    static void rewrite(final Path file, final long from, final long to) throws IOException {
        if (Files.notExists(file)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            final ByteBuffer page = ByteBuffer.allocate(PAGE_LENGTH);
            long offset = from & -PAGE_LENGTH;
            while (offset < to && channel.read(page.clear(), offset) > 0) {
                // A page of zeros may be a hole, for which a full disk has no space.
                if (!StoredBytes.isZero(page.flip(), 0, page.limit())) {
                    Buffers.write(page, channel, offset);
                }
                offset += page.limit();
            }
            channel.force(true);
        }
        LostBlocks.repair(file, from, to);
    }
}
