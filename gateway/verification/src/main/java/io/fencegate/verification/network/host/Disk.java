package io.fencegate.verification.network.host;

import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.Shell;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** One server's data directory, a tmpfs of its own. Not thread-safe. */
public final class Disk {
    private static final String SIZE = "size=4g";

    private final Path root;

    /** Mounts an empty disk. */
    public Disk(final Path root) {
        this.root = root;
        Shell.run("mount", "--mkdir", "-t", "tmpfs", "-o", SIZE, "disk", root.toString());
    }

    /** Returns the mount point. */
    public Path root() {
        return root;
    }

    /** Leaves no free space, by shrinking the file system to what is in use. */
    public void fill() {
        final File files = root.toFile();
        if (files.getFreeSpace() == 0) {
            return;
        }
        shrink(64 << 10);
        try (FileChannel rest =
                FileChannel.open(root.resolve("ballast"), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (files.getFreeSpace() > 0) {
                rest.write(ByteBuffer.allocate(4096));
            }
        } catch (final IOException expected) {
            // The disk is full.
        }
    }

    /** Leaves the given free space, by shrinking the file system. */
    public void shrink(final long freeBytes) {
        final File files = root.toFile();
        // The remount fails if the server has written more in the meantime.
        Await.system(
                () -> Shell.tryRun(
                        "mount",
                        "-o",
                        "remount,size=" + (files.getTotalSpace() - files.getFreeSpace() + freeBytes),
                        root.toString()),
                "the disk to shrink");
    }

    /** Undoes {@link #fill} and {@link #shrink}. */
    public void free() {
        Shell.run("mount", "-o", "remount," + SIZE, root.toString());
        IoUtil.delete(root.resolve("ballast").toFile(), false);
    }

    /** Deletes everything. */
    public void wipe() {
        Shell.run("find", root.toString(), "-mindepth", "1", "-delete");
    }

    /**
     * Inverts the second half of the data in the newest segment files of a directory.
     *
     * @param order sorts segment files from oldest to newest
     * @param count how many files to damage, not counting those that hold only zeros
     */
    public static void corrupt(
            final Path directory, final String suffix, final Comparator<Path> order, final int count) {
        int damaged = 0;
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.filter(path -> path.toString().endsWith(suffix))
                    .sorted(order.reversed())
                    .toList()) {
                final byte[] bytes = Files.readAllBytes(file);
                int end = bytes.length;
                while (end > 0 && bytes[end - 1] == 0) {
                    end--;
                }
                if (end > 0) {
                    for (int i = end / 2; i < end; i++) {
                        bytes[i] ^= -1;
                    }
                    Files.write(file, bytes, StandardOpenOption.WRITE);
                    if (++damaged == count) {
                        return;
                    }
                }
            }
            throw new IllegalStateException("nothing to corrupt: dir=" + directory + " suffix=" + suffix);
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
