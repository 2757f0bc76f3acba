package io.fencegate.cluster.membership;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Replaces the small files of a node's {@code cluster/} directory. Only one thread may write each file. */
public final class SyncedFile {
    private SyncedFile() {}

    /** Atomically and durably replaces a file. Its directory is created if it is missing. */
    public static void replace(final Path file, final byte[] content) throws IOException {
        final Path directory = file.toAbsolutePath().getParent();
        final Path temporary = file.resolveSibling(file.getFileName() + ".new");
        Files.createDirectories(directory);
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            final ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        sync(directory);
        sync(directory.getParent());
    }

    /** Makes a file's content, or a directory's entries, durable. */
    public static void sync(final Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
