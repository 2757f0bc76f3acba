package io.fencegate.journal.disk;

import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;

/**
 * The properties of a journal's file system. Network file systems are refused: a lost connection releases their locks,
 * so that two gateways could write one journal, and they do not always report a failed write-back.
 *
 * <p>Immutable. Only {@link #below} does I/O.
 */
public final class FileSystemKind {
    private static final Set<String> REMOTE = Set.of(
            "nfs",
            "nfs4",
            "cifs",
            "smb3",
            "smbfs",
            "afs",
            "ceph",
            "lustre",
            "gpfs",
            "ocfs2",
            "gfs2",
            "9p",
            "davfs",
            "glusterfs",
            "sshfs",
            "s3fs",
            "rclone",
            "gcsfuse",
            "juicefs");
    private static final Set<String> WITH_STABLE_INODES =
            Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "bcachefs", "tmpfs");
    private static final Set<String> COPY_ON_WRITE = Set.of("btrfs", "zfs", "bcachefs");
    private static final String FUSE = "fuse.";

    private final String type;

    /** Creates the kind for a type name from the kernel's mount table. */
    public FileSystemKind(final String type) {
        final String lower = type.toLowerCase(Locale.ROOT);
        this.type = lower.startsWith(FUSE) ? lower.substring(FUSE.length()) : lower;
    }

    /** Returns the file system that a directory is on, or will be on once it is created. */
    public static FileSystemKind below(final Path directory) {
        Path existing = directory.toAbsolutePath();
        while (Files.notExists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            return new FileSystemKind(Files.getFileStore(existing).type());
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot determine the file system type: directory=" + existing, e);
        }
    }

    /**
     * Checks that the file system can hold a journal.
     *
     * @param directory the journal directory, for the error message
     * @throws JournalForeignException if it is a network file system
     */
    public void check(final Path directory) {
        if (REMOTE.contains(type)) {
            throw new JournalForeignException(
                    directory.toString(),
                    "it is on a network file system, where locking and syncing are unreliable: type=" + type
                            + "; put the journal on a local disk");
        }
    }

    @Override
    public String toString() {
        return type;
    }

    /** Returns whether the files exist only in memory, so that none outlives a reboot. */
    public boolean isMemory() {
        return "tmpfs".equals(type);
    }

    /** Returns whether a write to an allocated block may need new space; false for unknown types. */
    public boolean isCopyOnWrite() {
        return COPY_ON_WRITE.contains(type);
    }

    /**
     * Returns whether inode numbers are stable, so that they distinguish a file from its copy; false for unknown types.
     */
    public boolean hasLastingInodes() {
        return WITH_STABLE_INODES.contains(type);
    }
}
