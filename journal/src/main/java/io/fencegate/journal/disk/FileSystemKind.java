package io.fencegate.journal.disk;

import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;

/**
 * What the file system below a journal can be trusted with. One over a network is refused: its lock is given away when
 * the connection is lost, so that two gateways would write one journal, and a page that it could not bring to its server
 * is not always told.
 *
 * <p>Pure but for {@link #below}; any thread.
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
    private static final Set<String> WITH_LASTING_INODES =
            Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "bcachefs", "tmpfs");
    private static final Set<String> COPY_ON_WRITE = Set.of("btrfs", "zfs", "bcachefs");
    private static final String FUSE = "fuse.";

    private final String type;

    /**
     * A kind by its name.
     *
     * @param type as the kernel lists it among its mounts
     */
    public FileSystemKind(final String type) {
        final String lower = type.toLowerCase(Locale.ROOT);
        this.type = lower.startsWith(FUSE) ? lower.substring(FUSE.length()) : lower;
    }

    /**
     * The file system that a directory is on, or will be.
     *
     * @param directory that may be missing
     * @return its kind
     */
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
     * Refuses what would break a promise.
     *
     * @param directory of the journal
     * @throws JournalForeignException if the file system is one over a network
     */
    public void check(final Path directory) {
        if (REMOTE.contains(type)) {
            throw new JournalForeignException(
                    directory.toString(),
                    "it is on a network file system, where locking and syncing are unreliable: type=" + type
                            + "; put the journal on a local disk");
        }
    }

    /** Its name. @return as the kernel lists it */
    @Override
    public String toString() {
        return type;
    }

    /** Whether a write to an allocated block may need new space. @return false if unsure */
    public boolean isCopyOnWrite() {
        return COPY_ON_WRITE.contains(type);
    }

    /** Whether a file keeps its inode's number for life, so that a copy is known by another one. @return false if unsure */
    public boolean hasLastingInodes() {
        return WITH_LASTING_INODES.contains(type);
    }
}
