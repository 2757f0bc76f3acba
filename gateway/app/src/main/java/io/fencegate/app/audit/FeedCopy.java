package io.fencegate.app.audit;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.BookmarkFile;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.codecs.internal.Buffers;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.CloseHelper;

/**
 * The file of {@code audit --url --out}, which gets each row once. The file beside it stores a bookmark and the length
 * that the rows before that bookmark have. A run begins by truncating what a killed one has written after that length.
 *
 * <p>Not thread-safe.
 */
final class FeedCopy implements FeedOutput {
    private final Path file;
    private final FileChannel channel;
    private final Terminal terminal;
    private final BookmarkFile<Mark> marks;
    private long length;
    private Mark printed;

    /** A place in the feed, and in the file. */
    private record Mark(FeedBookmark bookmark, long length) {
        static Mark parse(final String text) {
            final String[] words = text.strip().split(" ");
            if (words.length != 2 || !words[1].matches("\\d{1,18}")) {
                throw new IllegalArgumentException("it must hold a bookmark and a length, as --out stores them");
            }
            return new Mark(FeedBookmark.parse(words[0]), Long.parseLong(words[1]));
        }

        @Override
        public String toString() {
            return bookmark + " " + length;
        }
    }

    /** Opens or creates the file, and removes the rows after its bookmark. */
    FeedCopy(final Path file, final Terminal process) {
        this.file = file;
        try {
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (final IOException failed) {
            throw failure(FailureText.reason(failed));
        }
        final PrintStream out = new PrintStream(new Appender(), false, StandardCharsets.UTF_8);
        terminal = new Terminal(process.in(), out, process.err(), process.environment());
        try {
            marks = resume(Path.of(file + ".bookmark"));
        } catch (final IOException | CommandException failed) {
            close();
            throw failed instanceof CommandException refused ? refused : failure(FailureText.reason(failed));
        }
    }

    private BookmarkFile<Mark> resume(final Path markFile) throws IOException {
        if (channel.tryLock() == null) {
            throw failure("another process is writing it");
        }
        final BookmarkFile<Mark> stored = new BookmarkFile<>(markFile, terminal, Mark::parse);
        if (stored.saved() == null && channel.size() > 0) {
            throw failure("it is not empty, and " + markFile + " is missing; choose a new file");
        }
        length = stored.saved() == null ? 0 : stored.saved().length();
        if (channel.size() < length) {
            throw failure("it has lost rows, so restore it, or delete " + markFile + " and choose a new file: length="
                    + channel.size() + " expected=" + length);
        }
        channel.truncate(length);
        return stored;
    }

    @Override
    public Terminal terminal() {
        return terminal;
    }

    @Override
    public FeedBookmark saved() {
        return marks.saved() == null ? null : marks.saved().bookmark();
    }

    @Override
    public void onPrinted(final FeedBookmark bookmark) {
        printed = new Mark(bookmark, length);
        marks.saveIfDue(this::sync);
    }

    @Override
    public void save() {
        marks.save(sync());
    }

    /** Makes the rows durable, so that the stored mark is never ahead of them, and returns that mark. */
    private Mark sync() {
        try {
            channel.force(false);
            return printed;
        } catch (final IOException failed) {
            throw failure(FailureText.reason(failed));
        }
    }

    private CommandException failure(final String reason) {
        return new CommandException(ExitCode.USAGE, "cannot write --out " + file + ": " + reason);
    }

    @Override
    public void close() {
        CloseHelper.quietClose(channel);
    }

    /** Fails with the cause, which a {@link PrintStream} would swallow. */
    private final class Appender extends OutputStream {
        @Override
        public void write(final int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(final byte[] bytes, final int offset, final int count) {
            try {
                Buffers.write(ByteBuffer.wrap(bytes, offset, count), channel);
                length += count;
            } catch (final IOException failed) {
                throw failure(FailureText.reason(failed));
            }
        }
    }
}
