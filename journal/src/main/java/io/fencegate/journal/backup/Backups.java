package io.fencegate.journal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
 * </pre>
 *
 * @param root the directory
 */
public record Backups(Path root) {
    private static final String PREFIX = "backup-";
    private static final String NUMBERED = PREFIX + "\\d{6,9}";

    /**
     * Locates a backup's journal.
     *
     * @param backup its directory
     * @return the journal's directory
     */
    public static Path journalOf(final Path backup) {
        return backup.resolve("journal");
    }

    /** {@return the file that is locked while a backup is made} */
    public Path lock() {
        return root.resolve("backup.lock");
    }

    /** {@return where a backup is made} */
    public Path incomplete() {
        return root.resolve("incomplete");
    }

    /**
     * Checks whether the directory is one backup, and not a series of them.
     *
     * @return true if it has a manifest or a journal
     */
    public boolean isOneBackup() {
        return Files.exists(root.resolve(Manifest.FILE_NAME)) || Files.exists(journalOf(root));
    }

    /**
     * Checks whether the directory has nothing but the entries of one backup.
     *
     * @return true if it has at most a manifest and a journal
     * @throws IOException if the directory cannot be read
     */
    public boolean hasOnlyOneBackup() throws IOException {
        return Files.isReadable(root)
                && names().stream()
                        .allMatch(name -> name.equals(Manifest.FILE_NAME)
                                || root.resolve(name).equals(journalOf(root)));
    }

    /**
     * Checks whether the directory is the target of backups, and not one that merely has a copy of one.
     *
     * @return true if it has the lock file and nothing foreign
     * @throws IOException if the directory cannot be read
     */
    public boolean isSeries() throws IOException {
        return Files.exists(lock()) && Files.isReadable(root) && foreignEntry().isEmpty();
    }

    /**
     * Finds an entry that does not belong here.
     *
     * @return its name, if there is one
     * @throws IOException if the directory cannot be read
     */
    public Optional<String> foreignEntry() throws IOException {
        return names().stream()
                .filter(name -> !name.matches(NUMBERED + "|backup\\.lock|incomplete|lost\\+found"))
                .findFirst();
    }

    /**
     * Finds the newest backup.
     *
     * @return its directory, if there is one
     * @throws IOException if the directory cannot be read
     */
    public Optional<Path> newest() throws IOException {
        return Optional.of(lastNumber()).filter(number -> number > 0).map(this::numbered);
    }

    /**
     * Names the next backup.
     *
     * @return a directory that does not exist yet
     * @throws IOException if the directory cannot be read
     */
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
