package io.fencegate.journal.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import jnr.ffi.LibraryLoader;
import jnr.ffi.Platform;
import net.openhft.posix.PosixAPI;
import org.agrona.BufferUtil;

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

    static final CLibrary LIBRARY = LibraryLoader.create(CLibrary.class)
            .load(Platform.getNativePlatform().getStandardCLibraryName());

    private FileIdentity() {}

    /** The binding to the C library. */
    public interface CLibrary {
        /** Calls {@code ioctl(2)} with the address of its argument. Returns 0 on success. */
        int ioctl(int descriptor, long request, long address);
    }

    /**
     * Returns a file's identity as {@code INODE.VERSION}; the version is 0 if the file system has none. This opens and
     * closes the file, which releases all of this process's locks on it.
     */
    public static String of(final Path file) throws IOException {
        final long inode = ((Number) Files.getAttribute(file, "unix:ino")).longValue();
        return Long.toUnsignedString(inode) + '.' + Integer.toUnsignedString(versionOf(file));
    }

    private static int versionOf(final Path file) throws IOException {
        final PosixAPI posix = PosixAPI.posix();
        final int descriptor = posix.open(file.toString(), READ_ONLY, 0);
        if (descriptor < 0) {
            throw new IOException("file cannot be opened: file=" + file);
        }
        try {
            final ByteBuffer version = BufferUtil.allocateDirectAligned(Long.BYTES, Long.BYTES);
            final int result = LIBRARY.ioctl(descriptor, GET_VERSION, BufferUtil.address(version));
            return result == 0 ? version.order(ByteOrder.nativeOrder()).getInt(0) : 0;
        } finally {
            posix.close(descriptor);
        }
    }
}
