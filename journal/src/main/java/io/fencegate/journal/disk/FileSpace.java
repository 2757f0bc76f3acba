package io.fencegate.journal.disk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Preallocates files, because a store to a mapped page that has no disk space kills the process.
 *
 * <p>Stateless. Blocks on I/O, so the event loop must not use it.
 */
public final class FileSpace {
    private static final int READ_WRITE = 2;
    private static final int FALLOC_FL_KEEP_SIZE = 1;
    private static final int FALLOC_FL_PUNCH_HOLE = 2;
    private static final long FS_IOC_GETFLAGS = 0x8008_6601L;
    private static final long FS_IOC_SETFLAGS = 0x4008_6602L;
    private static final int FS_NOCOW_FL = 0x0080_0000;

    private FileSpace() {}

    /**
     * Checks that {@code length} more bytes fit on a directory's disk.
     *
     * @param freeFloorBytes the disk reserve: bytes to leave free
     * @throws IOException if free space would fall below the reserve
     */
    public static void check(final Path directory, final long length, final long freeFloorBytes) throws IOException {
        if (Files.getFileStore(directory).getUsableSpace() - length < freeFloorBytes) {
            throw new IOException("free space would fall below the disk reserve: freeFloorBytes=" + freeFloorBytes);
        }
    }

    /**
     * Creates a file of zeros with {@code length} bytes allocated.
     *
     * @throws IOException if there is no space, or the file cannot be created
     */
    public static void allocate(final Path file, final long length) throws IOException {
        Files.createFile(file);
        disableCopyOnWrite(file);
        extend(file, length);
    }

    /**
     * Sets an empty file to be overwritten in place, as {@code chattr +C} does. Otherwise btrfs needs new space for
     * each write to an allocated block. Other file systems ignore or refuse the request, which is not an error.
     */
    public static void disableCopyOnWrite(final Path file) {
        final int descriptor = Libc.open(file, READ_WRITE);
        if (descriptor < 0) {
            return;
        }
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment flags = arena.allocate(ValueLayout.JAVA_LONG);
            if (Libc.ioctl(descriptor, FS_IOC_GETFLAGS, flags) == 0) {
                flags.set(ValueLayout.JAVA_INT, 0, flags.get(ValueLayout.JAVA_INT, 0) | FS_NOCOW_FL);
                Libc.ioctl(descriptor, FS_IOC_SETFLAGS, flags);
            }
        } finally {
            Libc.close(descriptor);
        }
    }

    /**
     * Extends a file with zeros, so that at least {@code length} bytes are allocated.
     *
     * @throws IOException if there is no space
     */
    public static void extend(final Path file, final long length) throws IOException {
        if (!reserve(file, length)) {
            // Not every file system supports fallocate. Writing zeros also reports a full disk.
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                writeZeros(channel, length);
            }
        }
    }

    /** Frees the space of a range, which then reads as zeros. Returns false if the platform cannot do that. */
    public static boolean tryPunchHole(final Path file, final long offset, final long length) {
        final int descriptor = Libc.open(file, READ_WRITE);
        if (descriptor < 0) {
            return false;
        }
        try {
            return Libc.fallocate(descriptor, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, offset, length) == 0;
        } finally {
            Libc.close(descriptor);
        }
    }

    private static boolean reserve(final Path file, final long length) {
        final int descriptor = Libc.open(file, READ_WRITE);
        if (descriptor < 0) {
            return false;
        }
        try {
            return reserve(descriptor, length);
        } finally {
            Libc.close(descriptor);
        }
    }

    private static boolean reserve(final int descriptor, final long length) {
        long stepLength = Background.STEP_LENGTH;
        long reserved = 0;
        while (reserved < length) {
            final long startNs = System.nanoTime();
            if (Libc.posixFallocate(descriptor, reserved, Math.min(stepLength, length - reserved)) != 0) {
                return false;
            }
            reserved += stepLength;
            // On a disk, fallocate only updates metadata and steps can grow. On tmpfs it fills every page.
            final boolean isQuick = System.nanoTime() - startNs < Background.STEP_NS;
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
