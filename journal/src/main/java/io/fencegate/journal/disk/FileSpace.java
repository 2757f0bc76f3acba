package io.fencegate.journal.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import net.openhft.posix.PosixAPI;
import org.agrona.BufferUtil;

/**
 * Makes files whose space is theirs from the beginning: a store into a mapped file that finds no space kills the process.
 *
 * <p>Pure functions; any thread but the line's.
 */
public final class FileSpace {
    private static final int READ_WRITE = 2;
    private static final long FS_IOC_GETFLAGS = 0x8008_6601L;
    private static final long FS_IOC_SETFLAGS = 0x4008_6602L;
    private static final int FS_NOCOW_FL = 0x0080_0000;

    private FileSpace() {}

    /**
     * Refuses what would take space that is left alone.
     *
     * @param directory on the disk
     * @param length that is wanted, in bytes
     * @param freeFloorBytes space of the disk that must stay free
     * @throws IOException if there is too little
     */
    public static void check(final Path directory, final long length, final long freeFloorBytes) throws IOException {
        if (Files.getFileStore(directory).getUsableSpace() - length < freeFloorBytes) {
            throw new IOException("free space would fall below the disk reserve: freeFloorBytes=" + freeFloorBytes);
        }
    }

    /**
     * Makes a file of zeros.
     *
     * @param file that does not exist
     * @param length in bytes, all of them allocated
     * @throws IOException if there is no space, or the file cannot be made
     */
    public static void allocate(final Path file, final long length) throws IOException {
        Files.createFile(file);
        disableCopyOnWrite(file);
        extend(file, length);
    }

    /**
     * Asks the file system to overwrite a file in place, as {@code chattr +C} does. Otherwise btrfs needs new space for each
     * write to an allocated block. Other file systems ignore or refuse the request, which is no error.
     *
     * @param file that is still empty
     */
    public static void disableCopyOnWrite(final Path file) {
        final PosixAPI posix = PosixAPI.posix();
        final int descriptor = posix.open(file.toString(), READ_WRITE, 0);
        if (descriptor < 0) {
            return;
        }
        final ByteBuffer flags = ByteBuffer.allocateDirect(Long.BYTES).order(ByteOrder.nativeOrder());
        try {
            if (FileIdentity.LIBRARY.ioctl(descriptor, FS_IOC_GETFLAGS, BufferUtil.address(flags)) == 0) {
                flags.putInt(0, flags.getInt(0) | FS_NOCOW_FL);
                FileIdentity.LIBRARY.ioctl(descriptor, FS_IOC_SETFLAGS, BufferUtil.address(flags));
            }
        } finally {
            BufferUtil.free(flags);
            posix.close(descriptor);
        }
    }

    /**
     * Puts zeros behind a file's end.
     *
     * @param file that exists
     * @param length that it has at least afterwards, in bytes, all of them allocated
     * @throws IOException if there is no space
     */
    public static void extend(final Path file, final long length) throws IOException {
        if (!reserve(file, length)) {
            // Not every file system can reserve; one that cannot says here whether it has the space.
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                writeZeros(channel, length);
            }
        }
    }

    private static boolean reserve(final Path file, final long length) {
        final PosixAPI posix = PosixAPI.posix();
        final int descriptor = posix.open(file.toString(), READ_WRITE, 0);
        if (descriptor < 0) {
            return false;
        }
        try {
            return reserve(posix, descriptor, length);
        } finally {
            posix.close(descriptor);
        }
    }

    private static boolean reserve(final PosixAPI posix, final int descriptor, final long length) {
        long stepLength = Background.STEP_LENGTH;
        long reserved = 0;
        while (reserved < length) {
            final long beginNs = System.nanoTime();
            if (posix.fallocate(descriptor, 0, reserved, Math.min(stepLength, length - reserved)) != 0) {
                return false;
            }
            reserved += stepLength;
            // A disk's file system notes what is reserved, whatever its length; one in memory fills every page of it.
            final boolean isQuick = System.nanoTime() - beginNs < Background.STEP_NS;
            stepLength = isQuick || stepLength == Background.STEP_LENGTH ? 2 * stepLength : Background.STEP_LENGTH;
            Background.rest();
        }
        return true;
    }

    private static void writeZeros(final FileChannel channel, final long length) throws IOException {
        final ByteBuffer zeros = ByteBuffer.allocateDirect(Background.STEP_LENGTH);
        long offset = channel.size();
        while (offset < length) {
            Background.rest();
            zeros.position(0).limit((int) Math.min(Background.STEP_LENGTH, length - offset));
            offset += channel.write(zeros, offset);
        }
    }
}
