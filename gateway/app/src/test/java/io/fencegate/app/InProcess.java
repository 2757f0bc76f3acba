package io.fencegate.app;

import io.fencegate.app.output.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * One command, run within the test's process.
 *
 * @param exitCode of the command
 * @param out what it printed on standard output
 * @param err what it printed on standard error
 */
record InProcess(int exitCode, String out, String err) {
    static InProcess run(final Map<String, String> environment, final String input, final String... args) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final ByteArrayOutputStream err = new ByteArrayOutputStream();
        final Terminal terminal = new Terminal(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                environment);
        final int exitCode = Fencegate.run(terminal, args);
        return new InProcess(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    static InProcess run(final String... args) {
        return run(Keyless.environmentOf(List.of(args), Map.of()), "", args);
    }

    /** Behind a pipe whose reader has gone. */
    static InProcess unread(final String... args) {
        final ByteArrayOutputStream err = new ByteArrayOutputStream();
        final int exitCode = Fencegate.run(unread(err), args);
        return new InProcess(exitCode, "", err.toString(StandardCharsets.UTF_8));
    }

    /** A terminal whose standard output nobody reads. */
    static Terminal unread(final OutputStream err) {
        final OutputStream closed = new OutputStream() {
            @Override
            public void write(final int b) throws IOException {
                throw new IOException("Broken pipe");
            }
        };
        return new Terminal(
                InputStream.nullInputStream(),
                new PrintStream(closed, false, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                Map.of());
    }
}
