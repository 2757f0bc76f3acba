package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.secret.AtomicFile;
import io.fencegate.codecs.text.TextFiles;
import io.fencegate.codecs.text.UnusableFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The file of {@code --bookmark-file}. Its bookmark is never ahead of the output. Runs on the main thread.
 *
 * @param <B> the bookmark, whose {@code toString} is its text
 */
public final class BookmarkFile<B> {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int LENGTH_MAX = 32 << 10;

    private final Path file;
    private final Terminal terminal;
    private final Function<String, B> parser;
    private B saved;
    private long checkedNs = System.nanoTime() - INTERVAL_NS;

    /** Reads the file if it exists. Fails now, before any record is printed, if it could not be replaced. */
    public BookmarkFile(final Path file, final Terminal terminal, final Function<String, B> parser) {
        this.parser = parser;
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

    private B read() {
        if (!Files.isRegularFile(file)) {
            throw failure("read", "it is not an accessible regular file");
        }
        try {
            return parse("--bookmark-file " + file, TextFiles.read(file, LENGTH_MAX), parser);
        } catch (final UnusableFileException unusable) {
            throw new CommandException(ExitCode.USAGE, "--bookmark-file " + unusable.getMessage());
        } catch (final IOException e) {
            throw failure("read", e.toString());
        }
    }

    /** Parses the text that an option has led to. */
    public static <B> B parse(final String option, final String text, final Function<String, B> parser) {
        try {
            return parser.apply(text);
        } catch (final IllegalArgumentException invalid) {
            throw new CommandException(ExitCode.USAGE, option + ": " + invalid.getMessage());
        }
    }

    /** Returns the file's bookmark, or null if there is no file yet. */
    public B saved() {
        return saved;
    }

    /** Saves at the first call, and then a few times a second. */
    public void saveIfDue(final Supplier<B> reached) {
        if (System.nanoTime() - checkedNs >= INTERVAL_NS) {
            save(reached.get());
            checkedNs = System.nanoTime();
        }
    }

    /** Flushes the output, and saves the bookmark after it. Does nothing if the output is closed. */
    public void save(final B reached) {
        if (!reached.equals(saved) && !terminal.out().checkError()) {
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
