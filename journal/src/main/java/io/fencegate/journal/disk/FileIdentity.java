package io.fencegate.journal.disk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Identifies a file by its inode number and inode version, which no copy shares. The number alone is not enough: a copy
 * that replaces a deleted file often reuses it.
 *
 * <p>Stateless. Makes system calls, so the event loop must not use it.
 */
public final class FileIdentity {
    private static final int READ_ONLY = 0;

    /** {@code FS_IOC_GETVERSION} on 64-bit platforms. */
    private static final long GET_VERSION = 0x8008_7601L;

    private FileIdentity() {}

    /**
     * Returns a file's identity as {@code INODE.VERSION}; the version is 0 if the file system has none. This opens and
     * closes the file, which releases all of this process's locks on it.
     */
    public static String of(final Path file) throws IOException {
        final long inode = ((Number) Files.getAttribute(file, "unix:ino")).longValue();
        return Long.toUnsignedString(inode) + '.' + Integer.toUnsignedString(versionOf(file));
    }

    private static int versionOf(final Path file) throws IOException {
        final int descriptor = Libc.open(file, READ_ONLY);
        if (descriptor < 0) {
            throw new IOException("file cannot be opened: file=" + file);
        }
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment version = arena.allocate(ValueLayout.JAVA_LONG);
            return Libc.ioctl(descriptor, GET_VERSION, version) == 0 ? version.get(ValueLayout.JAVA_INT, 0) : 0;
        } finally {
            Libc.close(descriptor);
        }
    }
}
