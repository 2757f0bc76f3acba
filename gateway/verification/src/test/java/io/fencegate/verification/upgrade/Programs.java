package io.fencegate.verification.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.app.Fencegate;
import io.fencegate.assembly.output.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Runs a program, checks its exit code, and returns its output. */
final class Programs {
    private Programs() {}

    static String run(final String... command) throws IOException, InterruptedException {
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    /** A command of this release, in this process. */
    static String fencegate(final String input, final String... args) {
        return fencegate(0, input, args);
    }

    /** Returns standard output, or standard error if a failure is expected. */
    static String fencegate(final int exitCode, final String input, final String... args) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final ByteArrayOutputStream err = new ByteArrayOutputStream();
        final Terminal terminal = new Terminal(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                Map.of());
        assertEquals(exitCode, Fencegate.run(terminal, args), () -> List.of(args) + ": " + out + err);
        return (exitCode == 0 ? out : err).toString(StandardCharsets.UTF_8);
    }
}
