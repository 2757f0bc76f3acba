package io.fencegate.verification.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A child process whose output goes to files. Closing it kills it and its descendants. */
public final class Program implements AutoCloseable {
    private static final long TIMEOUT_S = 300;

    private final List<String> command;
    private final Process process;
    private final Path out;
    private final Path err;

    private Program(final ProcessBuilder builder, final Path directory) throws IOException {
        command = builder.command();
        out = Files.createTempFile(directory, "program", ".out");
        err = Files.createTempFile(directory, "program", ".err");
        process =
                builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        process.getOutputStream().close();
    }

    /** Starts a process, with its output in {@code directory}. */
    public static Program start(final ProcessBuilder builder, final Path directory) throws IOException {
        return new Program(builder, directory);
    }

    /** Starts a command, with its output in {@code directory}. */
    public static Program start(final Path directory, final String... command) throws IOException {
        return start(new ProcessBuilder(command), directory);
    }

    /** Skips the test unless all these programs are on the PATH. */
    public static void assumeInstalled(final String... names) {
        for (final String name : names) {
            assumeTrue(
                    Stream.of(System.getenv("PATH").split(File.pathSeparator))
                            .anyMatch(directory -> Files.isExecutable(Path.of(directory, name))),
                    name + " is not installed");
        }
    }

    static void assertContains(final String text, final String... parts) {
        for (final String part : parts) {
            assertTrue(text.contains(part), () -> "no " + part + " in:\n" + text);
        }
    }

    public Process process() {
        return process;
    }

    /** Returns the standard output so far. */
    public String out() {
        return read(out);
    }

    /** Returns the standard error so far. */
    public String err() {
        return read(err);
    }

    /** Waits for the end, and returns the exit code. */
    public int exitCode() throws InterruptedException {
        try {
            if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
                throw new AssertionError("did not end: " + this);
            }
            return process.exitValue();
        } finally {
            close();
        }
    }

    /** Waits for exit code 0, and returns the standard output. */
    public String succeed() throws InterruptedException {
        assertEquals(0, exitCode(), this::toString);
        return out();
    }

    /** Waits for an exit code other than 0, and returns the standard error. */
    public String fail() throws InterruptedException {
        assertNotEquals(0, exitCode(), this::toString);
        return err();
    }

    /** Waits until a server has printed READY. */
    public Program awaitReady() throws InterruptedException {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        while (!out().contains("READY")) {
            final boolean hasEnded = process.waitFor(100, TimeUnit.MILLISECONDS);
            assertTrue(!hasEnded && System.nanoTime() - deadlineNs < 0, () -> "not ready: " + this);
        }
        return this;
    }

    @Override
    public void close() {
        final List<ProcessHandle> descendants = process.descendants().toList();
        descendants.forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }

    @Override
    public String toString() {
        // A container's command line starts with a long script.
        final String line = String.join(" ", command);
        return line.substring(Math.max(0, line.length() - 200)) + "\n" + out() + err();
    }

    private static String read(final Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
