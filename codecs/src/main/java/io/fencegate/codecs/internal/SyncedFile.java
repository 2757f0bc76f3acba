package io.fencegate.codecs.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Replaces small files atomically and durably: writes {@code FILE.new}, syncs it, renames it, and syncs the directory.
 * Only one thread may write each file.
 */
public final class SyncedFile {
    /** The content of a file that depends on the file itself, such as on its inode. */
    @FunctionalInterface
    public interface Content {
        /** Returns the bytes for the empty temporary file. */
        byte[] of(Path temporary) throws IOException;
    }

    private SyncedFile() {}

    /** Creates or replaces a file with a text in UTF-8. */
    public static void replace(final Path file, final String text) throws IOException {
        replace(file, temporary -> text.getBytes(StandardCharsets.UTF_8));
    }

    /** Creates or replaces a file. What an earlier attempt has left is removed, even if it is a link. */
    public static void replace(final Path file, final Content content) throws IOException {
        final Path temporary = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(temporary);
        try (FileChannel channel =
                FileChannel.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            write(channel, content.of(temporary));
        }
        install(temporary, file);
    }

    /** Creates or replaces a file, and durably creates its directory if that is missing. */
    public static void replaceWithDirectory(final Path file, final byte[] content) throws IOException {
        final Path directory = Files.createDirectories(file.toAbsolutePath().getParent());
        replace(file, temporary -> content);
        sync(directory.getParent());
    }

    /** Writes all bytes, and syncs them. */
    public static void write(final FileChannel channel, final byte[] content) throws IOException {
        Buffers.write(ByteBuffer.wrap(content), channel);
        channel.force(true);
    }

    /** Durably renames a synced file over another in the same directory. */
    public static void install(final Path temporary, final Path file) throws IOException {
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        sync(file.toAbsolutePath().getParent());
    }

    /** Makes a file's content, or a directory's entries, durable. */
    public static void sync(final Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
