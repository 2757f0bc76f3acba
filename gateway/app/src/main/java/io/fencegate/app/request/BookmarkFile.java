package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.secret.AtomicFile;
import io.fencegate.client.LogReader;
import io.fencegate.client.log.Bookmark;
import io.fencegate.codecs.text.TextFiles;
import io.fencegate.codecs.text.UnusableFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** The file of {@code read --bookmark-file}. Its bookmark is never ahead of the output. Runs on the main thread. */
final class BookmarkFile {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int LENGTH_MAX = 4096;

    private final Path file;
    private final Terminal terminal;
    private Bookmark saved;
    private boolean hasStarted;
    private long checkedNs = System.nanoTime();

    /** Reads the file if it exists. Fails now, before any record is printed, if it could not be replaced. */
    BookmarkFile(final Path file, final Terminal terminal) {
        this.file = file;
        this.terminal = terminal;
        if (!Files.notExists(file)) {
            saved = read();
        }
        final Path directory = file.toAbsolutePath().getParent();
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw failure("write", "its directory is missing or read-only");
        }
    }

    private Bookmark read() {
        if (!Files.isRegularFile(file)) {
            throw failure("read", "it is not an accessible regular file");
        }
        try {
            return parse("--bookmark-file " + file, TextFiles.read(file, LENGTH_MAX));
        } catch (final UnusableFileException unusable) {
            throw new CommandException(ExitCode.USAGE, "--bookmark-file " + unusable.getMessage());
        } catch (final IOException e) {
            throw failure("read", e.toString());
        }
    }

    /** Parses the text that an option has led to. */
    static Bookmark parse(final String option, final String text) {
        try {
            return Bookmark.parse(text);
        } catch (final IllegalArgumentException invalid) {
            throw new CommandException(ExitCode.USAGE, option + ": " + invalid.getMessage());
        }
    }

    /** Returns the file's bookmark, or null if there is no file yet. */
    Bookmark saved() {
        return saved;
    }

    /** Saves a few times a second. */
    void saveIfDue(final LogReader reader) {
        hasStarted |= reader.isConnected();
        if (System.nanoTime() - checkedNs >= INTERVAL_NS) {
            save(reader);
            checkedNs = System.nanoTime();
        }
    }

    /** Flushes the output, and saves the bookmark after it. Does nothing if the output is closed or the start was refused. */
    void save(final LogReader reader) {
        final Bookmark reached = reader.bookmark();
        hasStarted |= reader.isConnected();
        if (hasStarted && !reached.equals(saved) && !terminal.out().checkError()) {
            if (Files.exists(file) && !read().equals(saved)) {
                throw failure("write", "another reader has changed it; give each reader its own file");
            }
            try {
                AtomicFile.replace(file, reached + "\n");
            } catch (final IOException e) {
                throw failure("write", e.toString());
            }
            saved = reached;
        }
    }

    private CommandException failure(final String action, final String reason) {
        return new CommandException(ExitCode.USAGE, "cannot " + action + " --bookmark-file " + file + ": " + reason);
    }
}
