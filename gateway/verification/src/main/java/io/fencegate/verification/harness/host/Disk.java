package io.fencegate.verification.harness.host;

import io.fencegate.codecs.internal.FileTree;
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

/** One server's data directory, a file system of its own: a tmpfs, or ext4 in an image file. Not thread-safe. */
public final class Disk implements AutoCloseable {
    private static final String SIZE_DEFAULT = "4g";
    private static final String BALLAST = "ballast";

    private final Path root;
    private final boolean isImage;
    private final String size;

    /** Mounts an empty tmpfs. */
    public Disk(final Path root) {
        this(root, null);
    }

    /**
     * Mounts an empty disk.
     *
     * @param images the directory for an ext4 image, whose syncs reach that directory's device; or null for a tmpfs
     */
    public Disk(final Path root, final Path images) {
        this(root, images, SIZE_DEFAULT);
    }

    /** Like {@link #Disk(Path, Path)}, with a size such as {@code 160m}. */
    public Disk(final Path root, final Path images, final String size) {
        this.root = root;
        this.size = size;
        isImage = images != null;
        if (isImage) {
            mountImage(images);
        } else {
            Shell.run("mount", "--mkdir", "-t", "tmpfs", "-o", "size=" + size, "disk", root.toString());
        }
    }

    /** The image is deleted at once. Its space and its loop device are freed when the mount namespace ends. */
    private void mountImage(final Path images) {
        final String image = Shell.output("mktemp", "--tmpdir=" + images, "fencegate-XXXXXXXX.img");
        try {
            Shell.run("truncate", "--size=" + size, image);
            Shell.run("mkfs.ext4", "-q", "-m", "0", "-E", "lazy_itable_init=1,lazy_journal_init=1", image);
            // Discards keep the image sparse.
            Shell.run("mount", "--mkdir", "-o", "loop,discard,noinit_itable", image, root.toString());
        } finally {
            Shell.run("rm", image);
        }
    }

    /** Returns why images cannot be mounted here, or null if they can. */
    public static String imageObstacle() {
        return Files.isWritable(Path.of("/dev/loop-control")) && Shell.tryRun("mkfs.ext4", "-V")
                ? null
                : "disk images need /dev/loop-control and the package e2fsprogs";
    }

    /** Returns the mount point. */
    public Path root() {
        return root;
    }

    /** Leaves no free space. */
    public void fill() {
        if (root.toFile().getUsableSpace() == 0) {
            return;
        }
        if (isImage) {
            // It takes what there is, without writing it, and then fails.
            Shell.tryRun("fallocate", "--length", size, root.resolve(BALLAST).toString());
        } else {
            shrink(64 << 10);
        }
        occupy(Long.MAX_VALUE);
    }

    /** Appends a number of bytes to an unrelated file, or as many as fit. */
    public void occupy(final long bytes) {
        try (FileChannel ballast =
                FileChannel.open(root.resolve(BALLAST), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            long written = 0;
            while (written < bytes) {
                written += ballast.write(ByteBuffer.allocate(4096));
            }
        } catch (final IOException expected) {
            // The disk is full.
        }
    }

    /** Leaves the given free space, by shrinking a tmpfs. */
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

    /** Undoes {@link #fill}, {@link #occupy} and {@link #shrink}. */
    public void free() {
        if (!isImage) {
            Shell.run("mount", "-o", "remount,size=" + size, root.toString());
        }
        FileTree.deleteUnchecked(root.resolve(BALLAST));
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

    /** Unmounts it. */
    @Override
    public void close() {
        Shell.run("umount", "--lazy", root.toString());
    }
}
