package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.assembly.config.Readers;
import java.time.Duration;

/**
 * Parses durations on the command line.
 *
 * <p>Thread-safe.
 */
public final class Durations {
    private static final long DAY_MS = 24 * 60 * 60 * 1_000L;

    private Durations() {}

    /**
     * Parses a duration from {@code minMs} to 24 h.
     *
     * @param option the option's name, for the error message
     * @throws CommandException USAGE if it is invalid or out of range
     */
    public static Duration read(final String option, final String text, final long minMs) {
        return read(option, text, minMs, DAY_MS);
    }

    /** Like {@link #read}, for the {@code --wait} for a lease, which may last from 0 to a year. */
    public static Duration readWait(final String text) {
        return read("--wait", text, 0, 365 * DAY_MS);
    }

    private static Duration read(final String option, final String text, final long minMs, final long maxMs) {
        try {
            return Duration.ofMillis(Readers.durationMs(minMs, maxMs).read(text));
        } catch (final IllegalArgumentException invalid) {
            throw new CommandException(ExitCode.USAGE, option + "=" + text + ": " + invalid.getMessage());
        }
    }
}
