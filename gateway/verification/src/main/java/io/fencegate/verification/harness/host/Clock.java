package io.fencegate.verification.harness.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A host's wall clock, which libfaketime offsets for the host's processes. The monotonic clock is left alone. */
public final class Clock {
    private final Path file;

    /** Creates a clock that shows the right time and keeps its offset in a file. */
    public Clock(final Path file) {
        this.file = file;
        offset(0);
    }

    /** Returns libfaketime, if it is installed. */
    public static Optional<Path> library() {
        return Stream.of("x86_64", "aarch64")
                .map(arch -> Path.of("/usr/lib", arch + "-linux-gnu/faketime/libfaketimeMT.so.1"))
                .filter(Files::exists)
                .findAny();
    }

    /** Steps the clock to an offset from the right time. Processes notice within a second. */
    public void offset(final long seconds) {
        try {
            final Path next = Files.writeString(
                    file.resolveSibling(file.getFileName() + ".next"), String.format(Locale.ROOT, "%+d", seconds));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns the environment variables that put a process on this clock. */
    public List<String> environment() {
        return List.of(
                "LD_PRELOAD=" + library().orElseThrow(),
                "FAKETIME_TIMESTAMP_FILE=" + file,
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                "NO_FAKE_STAT=1");
    }
}
