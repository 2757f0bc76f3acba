package io.fencegate.journal;

import io.fencegate.codecs.internal.FileTree;
import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.journal.backup.Manifest;
import io.fencegate.journal.backup.UnusableDirectoryException;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecoveryHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Internal: turns a backup into a single gateway's journal. No gateway starts on it before the token floor is on disk, and
 * after an interruption the same call starts again. The backup is only read.
 */
public final class JournalRestore {
    private static final int MIB_SHIFT = 20;
    private static final List<String> IGNORED_ENTRIES =
            List.of("writer.lock", "writer.role", "writer.role.new", "journal.reserved", "lost+found");

    private final Path backup;
    private final Manifest manifest;
    private final JournalConfig target;

    private JournalRestore(final Path backup, final Manifest manifest, final JournalConfig target) {
        this.backup = backup;
        this.manifest = manifest;
        this.target = target;
    }

    /**
     * Checks that a backup has all its files, and that the target is empty. Changes nothing.
     *
     * @param source one backup, or a directory of backups, of which the newest is chosen
     * @param target the journal to create
     * @return the restore, ready to run
     * @throws IOException if a directory cannot be read
     * @throws UnusableDirectoryException if there is no backup, or the target is not empty
     * @throws JournalCorruptException if the backup is incomplete
     */
    public static JournalRestore prepare(final Path source, final JournalConfig target) throws IOException {
        final Backups backups = new Backups(source);
        if (!Files.isDirectory(source)) {
            throw new UnusableDirectoryException("no such directory", source);
        }
        final Path backup = backups.isOneBackup()
                ? source
                : backups.newest()
                        .orElseThrow(() -> new UnusableDirectoryException(
                                Files.exists(backups.incomplete())
                                        ? "there is only an interrupted backup"
                                        : "there is no backup; name the target of fencegate backup, or one backup in it"
                                                + " (for a plain copy of a journal, see \"Move a gateway\" in"
                                                + " docs/reference/role-procedures.md)",
                                source));
        final JournalRestore restore = new JournalRestore(backup, Manifest.read(backup), target);
        for (final Map.Entry<String, Manifest.Content> file :
                restore.manifest.files().entrySet()) {
            final Path path = Backups.journalOf(backup).resolve(file.getKey());
            if (Files.notExists(path) || Files.size(path) != file.getValue().length()) {
                throw new JournalCorruptException(
                        path.toString(), 0, "the backup is incomplete: this file is missing or has another length");
            }
        }
        restore.requireEmptyTarget();
        return restore;
    }

    /** {@return the directory of the chosen backup} */
    public Path backup() {
        return backup;
    }

    /** {@return the position of the backup's last record} */
    public long position() {
        return manifest.position();
    }

    /**
     * Restores the journal. After a failure the target is empty.
     *
     * @param floor a token above all that the lost gateway has seen
     * @param progress receives a description of the current step
     * @throws IOException if reading or writing fails
     * @throws JournalCorruptException if the backup is damaged
     * @throws FloorMissingException if the backup has a fence that is not below the floor
     */
    public void run(final Floor floor, final Consumer<String> progress) throws IOException {
        final JournalDirectory directory = new JournalDirectory(target.directory());
        directory.make();
        final WriterLock lock = WriterLock.acquire(directory);
        try {
            requireEmptyTarget();
            directory.makePrivate();
            JournalRole.RESTORING.store(directory.root());
            copyVerified(progress);
        } finally {
            lock.close();
        }
        try {
            Journal.open(target, floor, new FloorCheck(floor), true).close();
        } catch (final FloorMissingException tooLow) {
            discard();
            throw tooLow;
        }
        JournalRole.SINGLE.store(directory.root());
    }

    private void copyVerified(final Consumer<String> progress) throws IOException {
        final Path from = Backups.journalOf(backup);
        final long totalMiB = manifest.length() >> MIB_SHIFT;
        final FileCopy copier = new FileCopy(bytes ->
                progress.accept("copying the backup: copiedMiB=" + (bytes >> MIB_SHIFT) + " totalMiB=" + totalMiB));
        try {
            deleteContent();
            for (final Map.Entry<String, Manifest.Content> file :
                    manifest.files().entrySet()) {
                if (!copier.copy(from.resolve(file.getKey()), target.directory().resolve(file.getKey()))
                        .equals(file.getValue())) {
                    throw new JournalCorruptException(
                            from.resolve(file.getKey()).toString(),
                            0,
                            "the backup is damaged: this file has another checksum");
                }
            }
            FileCopy.syncDirectories(target.directory());
            progress.accept("verifying the journal: position=" + manifest.position());
            JournalBackup.verify(target.directory(), manifest.position(), from);
        } catch (final IOException | RuntimeException failed) {
            discard();
            throw failed;
        }
    }

    private void requireEmptyTarget() throws IOException {
        final Path directory = target.directory();
        BackupGuard.requireOutside(directory);
        if (Files.exists(directory)
                && !JournalRole.of(directory).equals(JournalRole.RESTORING)
                && !content().isEmpty()) {
            throw new UnusableDirectoryException(
                    "the journal directory is not empty; stop the gateway and move it away first", directory);
        }
    }

    private void discard() throws IOException {
        deleteContent();
        JournalRole.SINGLE.store(target.directory());
    }

    private void deleteContent() throws IOException {
        for (final Path entry : content()) {
            FileTree.delete(entry);
        }
    }

    private List<Path> content() throws IOException {
        try (Stream<Path> entries = Files.list(target.directory())) {
            return entries.filter(entry ->
                            !IGNORED_ENTRIES.contains(entry.getFileName().toString()))
                    .toList();
        }
    }

    /** A floor that is not above the backup's own fences cannot be above the lost ones. */
    private final class FloorCheck implements RecoveryHandler {
        private final Floor floor;

        FloorCheck(final Floor floor) {
            this.floor = floor;
        }

        @Override
        public void onRecovering() {
            // No clients are waiting.
        }

        @Override
        public void onResource(final FenceState resource) {
            final long token = Math.max(resource.token(), resource.reclaimedToken());
            if (token >= floor.token()) {
                throw new FloorMissingException(
                        backup, "the floor " + floor.token() + " is not above the backup's fence " + token);
            }
        }
    }
}
