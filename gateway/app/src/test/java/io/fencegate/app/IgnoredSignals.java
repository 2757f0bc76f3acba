package io.fencegate.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Signals that this process was told to ignore by who started it; its children are told the same. */
public final class IgnoredSignals {
    private static final String IGNORED_LINE = "SigIgn:";

    private IgnoredSignals() {}

    /** Whether a signal is among them. @param number of the signal, from 1 @return true if it ends no child */
    public static boolean include(final int number) {
        try {
            return Files.readAllLines(Path.of("/proc/self/status")).stream()
                    .filter(line -> line.startsWith(IGNORED_LINE))
                    .map(line -> line.substring(IGNORED_LINE.length()).strip())
                    .anyMatch(mask -> (Long.parseUnsignedLong(mask, 16) & 1L << (number - 1)) != 0);
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
