package io.fencegate.cluster.integrity;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A position that the log is known to have reached. After a kill the catalog has no stop position, so a log that lost
 * its tail would look complete without this mark.
 *
 * <p>Format, little-endian: position (8 bytes), boot (4), CRC-32C. An unsynced log may lose its tail in a power
 * failure, so its mark holds a hash of the kernel's boot ID and expires at a reboot. A synced log's mark holds 0.
 *
 * <p>Not thread-safe.
 */
public final class CommitMark {
    public static final String FILE_NAME = "commit.mark";

    private static final int LENGTH = 16;
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private final Path file;
    private final int boot;
    private long position;

    /**
     * Prepares to write marks.
     *
     * @param run the directory of the file
     * @param isSynced whether the log is synced before its position advances
     * @throws IOException if the boot ID cannot be read
     */
    public CommitMark(final Path run, final boolean isSynced) throws IOException {
        file = run.resolve(FILE_NAME);
        boot = isSynced ? 0 : currentBoot();
    }

    /** Stores a position that is both committed and recorded on this node. Does not sync the file. */
    public void update(final long committed) throws IOException {
        if (committed > 0 && committed != position) {
            final ByteBuffer bytes = ByteBuffer.allocate(LENGTH)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(committed)
                    .putInt(boot);
            Files.write(file, StoredBytes.withCrc(bytes), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            position = committed;
        }
    }

    /** Returns the position stored in a directory, or 0 if the mark is missing, damaged or expired. */
    public static long read(final Path run) throws IOException {
        final ByteBuffer bytes = StoredBytes.read(run.resolve(FILE_NAME), LENGTH);
        if (bytes.capacity() != LENGTH || !StoredBytes.endsWithCrc(bytes)) {
            return 0;
        }
        final int written = bytes.getInt(Long.BYTES);
        return written == 0 || written == currentBoot() ? bytes.getLong(0) : 0;
    }

    /** Returns a non-zero hash of the boot ID. Without a boot ID, the mark expires with the process. */
    private static int currentBoot() throws IOException {
        return 1
                | (Files.isReadable(BOOT_ID)
                        ? Files.readAllLines(BOOT_ID).hashCode()
                        : Long.hashCode(ProcessHandle.current().pid() << 1));
    }
}
