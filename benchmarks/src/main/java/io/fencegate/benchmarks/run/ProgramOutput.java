package io.fencegate.benchmarks.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The result of a program that has run to its end.
 *
 * @param exitCode of its process
 * @param text its standard output and, unless that was redirected, its standard error; stripped
 */
public record ProgramOutput(int exitCode, String text) {
    private static final long TIMEOUT_S = 300;
    private static final long POLL_MS = 100;

    /** Runs a program, and throws an {@link IOException} if it does not exit in time. */
    public static ProgramOutput of(final ProcessBuilder program) throws IOException {
        return of(program, () -> false).orElseThrow();
    }

    /** The same, but kills the program and returns nothing once {@code stopped} turns true. */
    public static Optional<ProgramOutput> of(final ProcessBuilder program, final BooleanSupplier stopped)
            throws IOException {
        // Unlike a pipe, a file takes any amount of output while nobody reads it.
        try (Scratch scratch = new Scratch(Path.of(System.getProperty("java.io.tmpdir")))) {
            final Path output = scratch.directory().resolve("output");
            program.redirectErrorStream(program.redirectError() == ProcessBuilder.Redirect.PIPE);
            final Process process = program.redirectOutput(output.toFile()).start();
            if (!awaitExit(process, program.command().get(0), stopped)) {
                return Optional.empty();
            }
            final String text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            return Optional.of(new ProgramOutput(process.exitValue(), text.strip()));
        }
    }

    private static boolean awaitExit(final Process process, final String name, final BooleanSupplier stopped)
            throws IOException {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        try {
            while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
                if (stopped.getAsBoolean()) {
                    return false;
                }
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new IOException("the process did not exit: program=" + name + " seconds=" + TIMEOUT_S);
                }
            }
            return true;
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for a process: program=" + name, interrupted);
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    /** Returns the text, or throws an {@link IOException} with the program's name if the exit code is not 0. */
    public String checked(final String name) throws IOException {
        if (exitCode != 0) {
            throw new IOException(name + " failed: exitCode=" + exitCode + " output=" + text.replaceAll("\\s+", " "));
        }
        return text;
    }
}
