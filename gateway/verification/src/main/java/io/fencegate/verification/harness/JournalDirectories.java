package io.fencegate.verification.harness;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.codecs.internal.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Provides a directory for each journal of a test, and deletes it unless it is to be kept. Not thread-safe.
 */
public final class JournalDirectories implements AutoCloseable {
    private final Path directory;
    private int journals;
    private boolean isKept;

    private JournalDirectories(final Path directory) {
        this.directory = directory;
    }

    /** Creates a temporary directory in a parent, or in the system's default if that is null. */
    public static JournalDirectories open(final Path parent, final String prefix) {
        try {
            return new JournalDirectories(
                    parent == null
                            ? Files.createTempDirectory(prefix)
                            : Files.createTempDirectory(parent.toAbsolutePath(), prefix));
        } catch (final IOException unusable) {
            throw new CommandException(
                    ExitCode.USAGE, "cannot use the directory: --dir " + parent + " reason=" + unusable.getMessage());
        }
    }

    /** Returns the parent for directories in shared memory, or else the system's temporary directory. */
    public static Path memory() {
        final Path shared = Path.of("/dev/shm");
        return Files.isWritable(shared) ? shared : Path.of(System.getProperty("java.io.tmpdir"));
    }

    /** Deletes the last journal, and returns the path for the next one, which does not exist yet. */
    public Path next() {
        FileTree.tryDelete(journal());
        journals++;
        return journal();
    }

    /** Keeps the last journal after {@link #close}, and returns its path. */
    public Path keep() {
        isKept = true;
        return journal();
    }

    private Path journal() {
        return directory.resolve("journal-" + journals);
    }

    @Override
    public void close() {
        if (!isKept) {
            FileTree.tryDelete(directory);
        }
    }
}
