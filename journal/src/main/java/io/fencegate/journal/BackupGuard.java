package io.fencegate.journal;

import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.backup.Manifest;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Internal: prevents writes to backups. A change would invalidate the backup's manifest, and those of other backups
 * that share its segments.
 */
public final class BackupGuard {
    private BackupGuard() {}

    /**
     * Checks a directory that is about to be created or changed.
     *
     * @param directory which need not exist
     * @throws JournalForeignException if it is a backup or a directory of backups, or is inside one
     * @throws UncheckedIOException if a directory cannot be read
     */
    public static void requireOutside(final Path directory) {
        try {
            for (Path path = nearestExisting(directory); path != null; path = path.getParent()) {
                if (isBackupJournal(path) || isBackup(path, directory)) {
                    throw refusal(directory, "it is a backup, which must not be changed: backup=" + path);
                }
                if (new Backups(path).isSeries()) {
                    throw refusal(
                            directory, "it is a directory of backups, which must not be changed: backups=" + path);
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("directory cannot be read: directory=" + directory, e);
        }
    }

    /** A partly copied backup may lack its role file. It is then recognised by its manifest and missing origin file. */
    static boolean isBackupJournal(final Path journal) throws IOException {
        if (!Files.isDirectory(journal)) {
            return false;
        }
        if (JournalRole.BACKUP.isStoredIn(journal)) {
            return true;
        }
        final Path backup = journal.toRealPath().getParent();
        return backup != null
                && Backups.journalOf(backup).equals(journal.toRealPath())
                && Files.notExists(new JournalDirectory(journal).writerOrigin())
                && Manifest.isIn(backup);
    }

    /**
     * A parent directory that holds a backup's files counts only if it holds nothing else, such as a live gateway's
     * data.
     */
    private static boolean isBackup(final Path path, final Path changed) throws IOException {
        return isBackupJournal(Backups.journalOf(path))
                && (Files.exists(changed) && Files.isSameFile(path, changed) || new Backups(path).hasOnlyOneBackup());
    }

    private static Path nearestExisting(final Path directory) throws IOException {
        Path path = directory.toAbsolutePath();
        while (!Files.exists(path)) {
            path = path.getParent();
        }
        return path.toRealPath();
    }

    private static JournalForeignException refusal(final Path directory, final String problem) {
        return new JournalForeignException(
                directory.toString(), problem + "; run fencegate restore into another directory, and use that");
    }
}
