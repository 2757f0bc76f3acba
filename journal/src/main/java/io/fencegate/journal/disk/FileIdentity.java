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
 * What a file has and no copy of it: the number of its inode, and the version of that. The number alone does not do: who
 * deletes a file and puts a copy in its place is often given the same one.
 *
 * <p>Pure functions; any thread but the line's.
 */
public final class FileIdentity {
    private static final int READ_ONLY = 0;

    /** FS_IOC_GETVERSION of machines with 64 bits. */
    private static final long GET_VERSION = 0x8008_7601L;

    static final CLibrary LIBRARY = LibraryLoader.create(CLibrary.class)
            .load(Platform.getNativePlatform().getStandardCLibraryName());

    private FileIdentity() {}

    /** The one function that is needed. */
    public interface CLibrary {
        /**
         * Asks a file system about a file.
         *
         * @param descriptor of the file
         * @param request what is asked
         * @param address of the answer
         * @return 0 if it answered
         */
        int ioctl(int descriptor, long request, long address);
    }

    /**
     * Tells a file's identity. Opens and closes it, which gives away all locks that this process has on it.
     *
     * @param file that exists
     * @return inode and version, 0 for a version where the file system has none
     * @throws IOException if the file cannot be read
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
            final ByteBuffer answer = BufferUtil.allocateDirectAligned(Long.BYTES, Long.BYTES);
            final int failed = LIBRARY.ioctl(descriptor, GET_VERSION, BufferUtil.address(answer));
            return failed == 0 ? answer.order(ByteOrder.nativeOrder()).getInt(0) : 0;
        } finally {
            posix.close(descriptor);
        }
    }
}
