package io.fencegate.journal.kept;

import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Internal: where a journal has its kept files.
 *
 * <pre>
 *   retention.lock                   locked while retention runs
 *   retention.new                    the change that retention is about to commit by renaming this file
 *   kept/list-000000000812-000007    the kept files for the start of history 812; the highest version applies
 *   kept/5f0c3a9e1b7d2c48.records    a kept file, named by a random ID
 * </pre>
 *
 * @param journal the journal's directory
 */
public record KeptDirectory(JournalDirectory journal) {
    /** The name of the directory within the journal. */
    public static final String NAME = "kept";

    /** How the name of a kept file ends. */
    public static final String FILE_SUFFIX = ".records";

    /** A regular expression for the paths, within the journal, of the files that a copy of it needs. */
    public static final String PATHS = "kept/(list-\\d{12,19}-\\d{6,18}|[0-9a-f]{16}\\.records)";

    Path root() {
        return journal.root().resolve(NAME);
    }

    /** Returns the file that is locked while retention runs. */
    public Path lock() {
        return journal.root().resolve("retention.lock");
    }

    /** A gateway's start removes this file with all other temporary ones, which cancels the change. */
    Path pending() {
        return journal.root().resolve("retention.new");
    }

    /** The name of the pending change while it is not, or no longer, ready to be committed. */
    Path withdrawn() {
        return journal.root().resolve("retention-withdrawn.new");
    }

    /** Returns the path of a kept file. */
    public Path file(final long id) {
        return root().resolve(HexFormat.of().toHexDigits(id) + FILE_SUFFIX);
    }

    /** Returns the path of a list. */
    public Path list(final long positionStart, final long version) {
        return root().resolve(listPrefix(positionStart) + String.format(Locale.ROOT, "%06d", version));
    }

    /** Returns whether a file of a journal is a list. */
    public static boolean isList(final Path file) {
        return file.getFileName().toString().startsWith("list-");
    }

    /** Returns the highest version of the lists for a start of history, or 0 if there is none. */
    long versionLast(final long positionStart) {
        final String prefix = listPrefix(positionStart);
        return files().stream()
                .map(path -> path.getFileName().toString())
                .filter(name -> name.startsWith(prefix))
                .mapToLong(name -> Long.parseLong(name.substring(prefix.length())))
                .max()
                .orElse(0);
    }

    private static String listPrefix(final long positionStart) {
        return String.format(Locale.ROOT, "list-%012d-", positionStart);
    }

    /** Returns the position after which history starts, or 0 if retention has removed nothing. */
    long positionStart() {
        return journal.trimmed().stream().reduce(0L, Math::max);
    }

    /** Returns the bytes that are free on the journal's disk, including the disk reserve. */
    public long freeLength() {
        try {
            return Files.getFileStore(journal.root()).getUsableSpace();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot determine the free space: directory=" + journal.root(), e);
        }
    }

    /** Gives a file to the journal's owner, so that a command that root runs does not lock the gateway out of it. */
    public void adoptOwner(final Path file) throws IOException {
        final UserPrincipal owner = Files.getOwner(journal.root());
        try {
            if (!owner.equals(Files.getOwner(file))) {
                Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                        .setOwner(owner);
            }
        } catch (final FileSystemException notPermitted) {
            // Other users write to the journal through its group.
            return;
        }
    }

    /** Returns the temporary files that only retention writes. */
    List<Path> temporaryFiles() throws IOException {
        try (Stream<Path> paths = Files.list(journal.root())) {
            return paths.filter(path -> path.getFileName().toString().matches("(retention|trimmed-).*\\.new"))
                    .toList();
        }
    }

    /** Returns all lists and kept files, whether or not they apply. */
    List<Path> files() {
        try (Stream<Path> paths = Files.list(root())) {
            return paths.filter(path -> (NAME + "/" + path.getFileName()).matches(PATHS))
                    .sorted()
                    .toList();
        } catch (final NoSuchFileException none) {
            return List.of();
        } catch (final IOException e) {
            throw new UncheckedIOException("directory cannot be read: directory=" + root(), e);
        }
    }
}
