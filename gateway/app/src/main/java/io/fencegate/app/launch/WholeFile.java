package io.fencegate.app.launch;

import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/**
 * Writes a small private file atomically, even if the disk is full, the process is killed or power is lost.
 *
 * <p>Thread-safe.
 */
final class WholeFile {
    private static final Set<PosixFilePermission> OWNER_ONLY =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private WholeFile() {}

    /**
     * Creates a file that only its owner can access.
     *
     * @throws IOException if it cannot be written; a {@code FileAlreadyExistsException} if it exists
     */
    static void create(final Path file, final String text) throws IOException {
        final Path fresh = write(file, text);
        try {
            Files.createLink(file, fresh);
        } finally {
            Files.delete(fresh);
        }
        JournalDirectory.sync(file.toAbsolutePath().getParent());
    }

    /**
     * Creates or replaces a file. A concurrent reader sees either the old content or the new. The owner and mode are
     * preserved, and a symbolic link is followed.
     */
    static void replace(final Path file, final String text) throws IOException {
        final boolean exists = Files.exists(file);
        final Path real = exists ? file.toRealPath() : file;
        final Path fresh = write(real, text);
        try {
            if (exists) {
                final Set<PosixFilePermission> mode = Files.getPosixFilePermissions(real);
                if (mode.contains(PosixFilePermission.GROUP_READ)) {
                    Files.setAttribute(fresh, "posix:group", Files.getAttribute(real, "posix:group"));
                }
                Files.setPosixFilePermissions(fresh, mode);
                Files.setOwner(fresh, Files.getOwner(real));
            }
            Files.move(fresh, real, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(fresh);
        }
        JournalDirectory.sync(real.toAbsolutePath().getParent());
    }

    private static Path write(final Path file, final String text) throws IOException {
        final Path fresh = Files.createTempFile(
                file.toAbsolutePath().getParent(),
                file.getFileName().toString(),
                ".new",
                PosixFilePermissions.asFileAttribute(OWNER_ONLY));
        try (FileChannel channel = FileChannel.open(fresh, StandardOpenOption.WRITE)) {
            final ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
            return fresh;
        } catch (final IOException e) {
            Files.delete(fresh);
            throw e;
        }
    }
}
