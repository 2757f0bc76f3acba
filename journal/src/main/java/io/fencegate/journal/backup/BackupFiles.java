package io.fencegate.journal.backup;

import io.fencegate.journal.backup.LiveCopy.SourceFile;
import io.fencegate.journal.backup.Manifest.Content;
import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Internal: writes the files of one backup's journal, and lists them for its manifest. Not thread-safe. */
public final class BackupFiles implements LiveCopy.Target {
    private final Map<String, Content> files = new LinkedHashMap<>();
    private final Path directory;
    private final FileCopy copier;
    private Path previous;
    private Map<String, Content> reusable = Map.of();

    /** Creates a writer for the backup's journal {@code directory}, without touching any file. */
    public BackupFiles(final Path directory, final FileCopy copier) {
        this.directory = directory;
        this.copier = copier;
    }

    /**
     * Hard-links the complete segments and the kept files of an earlier backup of the same journal, instead of copying them again.
     *
     * @param journal the directory of that backup's journal
     * @param manifest of that backup
     */
    public void reuse(final Path journal, final Manifest manifest) {
        previous = journal;
        reusable = new LinkedHashMap<>(manifest.files());
        reusable.keySet().stream()
                .filter(path -> path.endsWith(JournalDirectory.QUEUE_FILE))
                .reduce((earlier, later) -> later)
                .ifPresent(reusable::remove);
    }

    @Override
    public void copy(final SourceFile file, final long end) throws IOException {
        final long length = file.length(end);
        if (end != Long.MAX_VALUE || !tryLink(file, length)) {
            final Path copy = directory.resolve(file.name());
            files.put(file.name(), copier.copy(file.channel(), file.head(), end, length, copy));
        }
    }

    @Override
    public void discard(final String name) throws IOException {
        files.remove(name);
        Path path = directory.resolve(name);
        do {
            Files.delete(path);
            path = path.getParent();
        } while (!path.equals(directory) && isEmpty(path));
    }

    /** Copies a file that does not change into the journal's directory, under the same name. */
    public void add(final Path file) throws IOException {
        final String name = file.getFileName().toString();
        files.put(name, copier.copy(file, directory.resolve(name)));
    }

    /** Lists a file that was written or changed in the journal's directory. */
    public void update(final Path file) throws IOException {
        files.put(file.getFileName().toString(), copier.checksum(file));
    }

    /** {@return the files so far, by path within the journal} */
    public Map<String, Content> files() {
        return files;
    }

    private boolean tryLink(final SourceFile file, final long length) throws IOException {
        final String name = file.name();
        final Content known = reusable.get(name);
        if (known == null
                || known.length() != length
                || Files.notExists(previous.resolve(name))
                || !known.equals(copier.checksum(previous.resolve(name)))) {
            return false;
        }
        Files.createDirectories(directory.resolve(name).getParent());
        try {
            Files.createLink(directory.resolve(name), previous.resolve(name));
        } catch (final FileSystemException | UnsupportedOperationException noLinks) {
            return false;
        }
        files.put(name, known);
        return true;
    }

    private static boolean isEmpty(final Path path) throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.findAny().isEmpty();
        }
    }
}
