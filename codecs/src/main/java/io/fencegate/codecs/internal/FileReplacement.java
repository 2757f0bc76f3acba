package io.fencegate.codecs.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;

/** Moves a file's content to new blocks, by renaming a synced copy over it. Open readers keep the original. */
final class FileReplacement {
    private static final int WINDOW_LENGTH = 64 << 10;

    private FileReplacement() {}

    static void replace(final Path file) throws IOException {
        final Path copy = copyOf(file);
        try (FileChannel source = FileChannel.open(file);
                FileChannel target = FileChannel.open(copy, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            copyAccess(file, copy);
            copyContent(source, target);
            target.force(true);
            SyncedFile.install(copy, file);
        } finally {
            removeUnfinished(file);
        }
    }

    /** Removes the copy that an interrupted replacement has left. */
    static void removeUnfinished(final Path file) throws IOException {
        Files.deleteIfExists(copyOf(file));
    }

    private static Path copyOf(final Path file) {
        // Aeron's archive finds a recording's segments by the start of their names.
        return file.resolveSibling("copy-" + file.getFileName() + ".new");
    }

    private static void copyAccess(final Path file, final Path copy) throws IOException {
        final PosixFileAttributes original = Files.readAttributes(file, PosixFileAttributes.class);
        final PosixFileAttributeView view = Files.getFileAttributeView(copy, PosixFileAttributeView.class);
        view.setPermissions(original.permissions());
        // An operator's command must not take the file from the server's user. Only root can give a file away.
        if ("root".equals(view.getOwner().getName())) {
            view.setOwner(original.owner());
            view.setGroup(original.group());
        }
    }

    /** Copies through a buffer, because the kernel's own copy may share the original's blocks. Zeros become holes. */
    private static void copyContent(final FileChannel source, final FileChannel target) throws IOException {
        final ByteBuffer zeros = ByteBuffer.allocate(WINDOW_LENGTH);
        final ByteBuffer window = ByteBuffer.allocate(WINDOW_LENGTH);
        final long length = source.size();
        for (long offset = 0; source.read(window.clear(), offset) > 0; offset += window.limit()) {
            window.flip();
            final boolean isLast = offset + window.limit() == length;
            if (isLast || !window.equals(zeros)) {
                Buffers.write(window, target, offset);
            }
        }
    }
}
