package io.fencegate.journal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Internal: the layout of a directory of backups.
 *
 * <pre>
 *   backup.lock               locked while a backup is made
 *   incomplete/               that backup, or an interrupted one
 *   backup-000001/manifest    a whole backup
 *   backup-000001/journal/
 *   backup-000001/restored    its {@link RestoreRecord}, after a restore
 * </pre>
 *
 * @param root the directory
 */
public record Backups(Path root) {
    private static final String PREFIX = "backup-";
    private static final String NUMBERED = PREFIX + "\\d{6,9}";

    /** Returns the journal directory within a backup. */
    public static Path journalOf(final Path backup) {
        return backup.resolve("journal");
    }

    /** {@return the file that is locked while a backup is made} */
    public Path lock() {
        return root.resolve("backup.lock");
    }

    /** {@return the staging directory in which a backup is made} */
    public Path incomplete() {
        return root.resolve("incomplete");
    }

    /** Returns whether the directory is a single backup and not a series: it has a manifest or a journal. */
    public boolean isOneBackup() {
        return Files.exists(root.resolve(Manifest.FILE_NAME)) || Files.exists(journalOf(root));
    }

    /** Returns whether the directory has no entries other than those of one backup. */
    public boolean hasOnlyOneBackup() throws IOException {
        return Files.isReadable(root)
                && names().stream()
                        .allMatch(name -> name.equals(Manifest.FILE_NAME)
                                || name.equals(RestoreRecord.FILE_NAME)
                                || root.resolve(name).equals(journalOf(root)));
    }

    /** Returns whether the directory is a backup target: it has the lock file and no unrelated entries. */
    public boolean isSeries() throws IOException {
        return Files.exists(lock()) && Files.isReadable(root) && foreignEntry().isEmpty();
    }

    /** Returns the name of an entry that does not belong in a backup target, if there is one. */
    public Optional<String> foreignEntry() throws IOException {
        return names().stream()
                .filter(name -> !name.matches(NUMBERED + "|backup\\.lock|incomplete|lost\\+found"))
                .findFirst();
    }

    /** Returns the directory of the newest backup, if there is one. */
    public Optional<Path> newest() throws IOException {
        return Optional.of(lastNumber()).filter(number -> number > 0).map(this::numbered);
    }

    /** Returns the directories of all finished backups, the newest first. */
    public List<Path> newestFirst() throws IOException {
        return names().stream()
                .filter(name -> name.matches(NUMBERED))
                .map(name -> Integer.valueOf(name.substring(PREFIX.length())))
                .sorted(Comparator.reverseOrder())
                .map(this::numbered)
                .toList();
    }

    /** Returns the directory for the next backup, which does not exist yet. */
    public Path next() throws IOException {
        return numbered(lastNumber() + 1);
    }

    private int lastNumber() throws IOException {
        return names().stream()
                .filter(name -> name.matches(NUMBERED))
                .mapToInt(name -> Integer.parseInt(name.substring(PREFIX.length())))
                .max()
                .orElse(0);
    }

    private Path numbered(final int number) {
        return root.resolve(String.format(Locale.ROOT, PREFIX + "%06d", number));
    }

    private List<String> names() throws IOException {
        try (Stream<Path> entries = Files.list(root)) {
            return entries.map(entry -> entry.getFileName().toString()).toList();
        }
    }
}
