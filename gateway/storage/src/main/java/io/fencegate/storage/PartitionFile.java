package io.fencegate.storage;

import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.core.grant.Partition;
import io.fencegate.storage.recovery.ScopeMismatchException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file that ties a gateway's data to its partition. Data without it is unpartitioned. Any thread. */
public final class PartitionFile {
    /** The file's name. It holds one line, {@code index/count}. */
    public static final String NAME = "partition";

    private PartitionFile() {}

    /**
     * Checks a directory against the gateway's partition, and records that in a directory that has no fences yet.
     *
     * @param directory which exists, and which the caller has locked
     * @param partition of the gateway
     * @param hasFences whether the data has ever had a fence
     * @throws ScopeMismatchException if the data belongs to another partition
     * @throws UncheckedIOException if the file cannot be read or written
     */
    public static void claim(final Path directory, final Partition partition, final boolean hasFences) {
        check(directory, partition);
        final Path file = directory.resolve(NAME);
        if (Files.exists(file) || partition.equals(Partition.WHOLE)) {
            return;
        }
        if (hasFences) {
            throw ScopeMismatchException.of(Partition.WHOLE, partition, directory.toString());
        }
        try {
            SyncedFile.replace(file, partition + "\n");
        } catch (final IOException e) {
            throw unusable(file, e);
        }
    }

    /** Like {@link #claim}, but changes nothing, and accepts any directory that records no partition. */
    public static void check(final Path directory, final Partition partition) {
        final Path file = directory.resolve(NAME);
        try {
            final Partition stored = Files.exists(file) ? read(file) : partition;
            if (!stored.equals(partition)) {
                throw ScopeMismatchException.of(stored, partition, directory.toString());
            }
        } catch (final IOException e) {
            throw unusable(file, e);
        }
    }

    private static UncheckedIOException unusable(final Path file, final IOException cause) {
        return new UncheckedIOException("cannot use the partition file: file=" + file, cause);
    }

    private static Partition read(final Path file) throws IOException {
        try {
            return Partition.parse(
                    Files.readString(file, StandardCharsets.ISO_8859_1).strip());
        } catch (final IllegalArgumentException damaged) {
            throw new IOException("it is damaged: " + damaged.getMessage(), damaged);
        }
    }
}
