package io.fencegate.journal.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bindings reach the kernel. Their callers hide most failures, so other tests would not notice a wrong one. */
class LibcTest {
    private static final int LENGTH = 1 << 16;
    private static final int READ_WRITE = 2;
    private static final int MS_SYNC = 4;
    private static final int MADV_RANDOM = 1;
    private static final int ENOMEM = 12;
    private static final int EINVAL = 22;

    @TempDir
    private Path directory;

    @Test
    void eachAdviceReturnsItsOwnErrorNumber() throws IOException {
        final Path file = Files.write(directory.resolve("file"), new byte[LENGTH]);
        try (Arena arena = Arena.ofConfined();
                FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            final long address = channel.map(FileChannel.MapMode.READ_WRITE, 0, LENGTH, arena)
                    .address();

            assertEquals(EINVAL, Libc.madviseError(address + 1, 1, MADV_RANDOM));
            assertEquals(ENOMEM, Libc.madviseError(0, 1, MADV_RANDOM));
            assertEquals(0, Libc.madviseError(address, LENGTH, MADV_RANDOM));
            assertEquals(0, Libc.madvise(address, LENGTH, MADV_RANDOM));
            assertEquals(0, Libc.msync(address, LENGTH, MS_SYNC));
        }
    }

    /** A gateway makes these calls for every 256 KiB that it writes, also when it has no garbage collector. */
    @Test
    void theCallsOnMappingsDoNotAllocateAfterWarmUp() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long allocated = -1;
        for (int round = 0; round < 5 && allocated != 0; round++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int call = 0; call < 200; call++) {
                Libc.madvise(0, 0, MADV_RANDOM);
                Libc.msync(0, 0, MS_SYNC);
            }
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }

        assertEquals(0, allocated);
    }

    @Test
    void anAllocatedRangeExtendsTheFile() throws IOException {
        final Path file = Files.createFile(directory.resolve("file"));

        final int descriptor = Libc.open(file, READ_WRITE);

        assertEquals(0, Libc.posixFallocate(descriptor, LENGTH, LENGTH));
        assertEquals(0, Libc.close(descriptor));
        assertEquals(2 * LENGTH, Files.size(file));
    }

    @Test
    void aHoleReadsAsZeros() throws IOException {
        final Path file = Files.write(directory.resolve("file"), new byte[] {1, 2, 3, 4});

        assertTrue(FileSpace.tryPunchHole(file, 1, 2));
        assertEquals("\1\0\0\4", Files.readString(file));
        assertFalse(FileSpace.tryPunchHole(directory.resolve("missing"), 1, 2));
    }
}
