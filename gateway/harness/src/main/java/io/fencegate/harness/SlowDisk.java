package io.fencegate.harness;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Delays each {@code fsync}, {@code fdatasync} and {@code msync} of some processes. Thread-safe.
 *
 * @param control a file whose length is the delay in milliseconds
 */
public record SlowDisk(Path control) {
    private static final String SOURCES = "gateway/harness/src/main/c";

    /** Returns the command that compiles the library for {@link #environment}. */
    public static String[] compileLibrary(final Path checkout, final Path library) {
        final Path source = checkout.resolve(SOURCES).resolve("sync-delay.c");
        return new String[] {"cc", "-shared", "-fPIC", "-o", library.toString(), source.toString()};
    }

    /** Returns the command that compiles the program for {@link #prefix}. */
    public static String[] compileWrapper(final Path checkout, final Path wrapper) {
        final Path source = checkout.resolve(SOURCES).resolve("sync-delay-exec.c");
        return new String[] {"cc", "-pthread", "-o", wrapper.toString(), source.toString()};
    }

    /** Returns the environment variables of a process that syncs through the C library, as a JVM does. */
    public List<String> environment(final Path library) {
        return List.of("LD_PRELOAD=" + library, "SYNC_DELAY=" + control);
    }

    /** Returns the words before the command of any other process. Its syncs each cost two more context switches. */
    public List<String> prefix(final Path wrapper) {
        return List.of("env", "SYNC_DELAY=" + control, wrapper.toString());
    }

    /** Sets the delay of each sync, including those in progress. */
    public void set(final Duration delay) {
        try (RandomAccessFile file = new RandomAccessFile(control.toFile(), "rw")) {
            file.setLength(delay.toMillis());
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
