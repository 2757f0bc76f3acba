package io.fencegate.app.output;

import io.fencegate.codecs.text.NameText;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.event.Level;

/**
 * A command's standard streams and environment. All threads of the process share the streams.
 *
 * @param in standard input
 * @param out standard output, only for data
 * @param err standard error, only for messages
 * @param environment the environment variables
 * @param screen whether the outputs are terminals, and coloured
 */
public record Terminal(
        InputStream in, PrintStream out, PrintStream err, Map<String, String> environment, Screen screen) {
    private static final int OUT_BUFFER_LENGTH = 1 << 16;

    /** Wraps streams that are not connected to a terminal. */
    public Terminal(
            final InputStream in, final PrintStream out, final PrintStream err, final Map<String, String> environment) {
        this(in, out, err, environment, Screen.NONE);
    }

    /** Returns this process's streams and environment. Output is UTF-8 in any locale. */
    public static Terminal ofProcess() {
        return new Terminal(
                System.in,
                new PrintStream(
                        new BufferedOutputStream(new StandardOutput(), OUT_BUFFER_LENGTH),
                        false,
                        StandardCharsets.UTF_8),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8),
                System.getenv(),
                Screen.ofProcess(System.getenv()));
    }

    /** Returns a copy with {@code --color} applied. */
    public Terminal with(final ColorChoice choice) {
        return new Terminal(in, out, err, environment, screen.with(choice));
    }

    /**
     * Returns whether standard input is a pipe, or any other stream of this process than a regular file. Its end then
     * looks the same whether its producer has finished or failed.
     */
    public boolean isInputPiped() {
        return in == System.in && !Files.isRegularFile(Path.of("/dev/stdin"));
    }

    /** Returns a writer for standard output that flushes after each line. */
    public PrintWriter outWriter() {
        return new PrintWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8), true);
    }

    /** Returns a writer for standard error that flushes after each line. */
    public PrintWriter errWriter() {
        return new PrintWriter(new OutputStreamWriter(err, StandardCharsets.UTF_8), true);
    }

    /** Prints a message on standard error, as a log line if a {@link ServerLog} is open. */
    public void printNotice(final String message) {
        ServerLog.write(err, Level.INFO, message);
    }

    /** Like {@link #printNotice}, but on a background thread, for callers that must not block. */
    public void printNoticeAsync(final String message) {
        AsyncOutput.submit(() -> printNotice(message));
    }

    /** Prints an error message on standard error. */
    public void printError(final String message) {
        err.println(screen.err(TextStyle.RED, "fencegate:") + " " + NameText.printable(message));
        err.flush();
    }

    /**
     * Prints and flushes one line on standard output.
     *
     * @throws OutputClosedException if standard output is closed
     */
    public void print(final String line) {
        out.println(line);
        flush();
    }

    /**
     * Flushes standard output.
     *
     * @throws OutputClosedException if it is closed
     */
    public void flush() {
        if (out.checkError()) {
            throw new OutputClosedException();
        }
    }
}
