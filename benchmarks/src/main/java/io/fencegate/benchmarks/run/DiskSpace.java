package io.fencegate.benchmarks.run;

import io.fencegate.codecs.JournalLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Checks beforehand that a disk has enough free space for a benchmark. */
public final class DiskSpace {
    /** The gateway's disk reserve, and as much again for other users of the disk. */
    private static final long RESERVE_LENGTH = 512L << 20;

    /** What a record costs beside its own length: the queue's header and padding, and its share of the index. */
    private static final int RECORD_OVERHEAD_LENGTH = 16;

    private final Disk disk;

    /** Reports free space. */
    @FunctionalInterface
    public interface Disk {
        /** Returns the bytes that this process may write to the disk of a directory. */
        long free(Path directory) throws IOException;
    }

    public DiskSpace(final Disk disk) {
        this.disk = disk;
    }

    /** Returns one that asks the file system. */
    public static DiskSpace ofSystem() {
        return new DiskSpace(directory -> Files.getFileStore(directory).getUsableSpace());
    }

    /** Returns the bytes that writes of a payload length take in a journal. */
    public static long journaled(final long writes, final int messageLength) {
        return writes * (JournalLimits.ACCEPTED_FIXED_LENGTH + messageLength + RECORD_OVERHEAD_LENGTH);
    }

    /** Returns why so many bytes do not fit, or nothing if they do. It creates the directory if it is missing. */
    public Optional<String> lacks(final Path directory, final long length) throws IOException {
        Files.createDirectories(directory);
        final long free = disk.free(directory);
        final long needed = length + RESERVE_LENGTH;
        return free >= needed
                ? Optional.empty()
                : Optional.of("the disk has no room: needed=" + needed + " bytes, free=" + free + " bytes, directory="
                        + directory + "; choose another with --dir");
    }
}
