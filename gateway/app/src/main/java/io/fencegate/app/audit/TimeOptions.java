package io.fencegate.app.audit;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.journal.TimeSearch;
import io.fencegate.journal.TimeSearch.Positions;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import picocli.CommandLine.Option;

/** The options {@code --since} and {@code --until}. */
public final class TimeOptions {
    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Earliest time to include, such as " + Times.FORMS + ". Without a zone, times are local.")
    private String sinceText;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Latest time to include, in the same forms. A date alone means the start of that day.")
    private String untilText;

    private Instant since = Instant.EPOCH;
    private Instant until = Instant.MAX;
    private long sinceNs = Long.MIN_VALUE;
    private long untilNs = Long.MAX_VALUE;

    TimeOptions() {}

    /**
     * Parses the options. Call this first.
     *
     * @throws CommandException USAGE if a time is invalid or the range is empty
     */
    public void parse() {
        final ZonedDateTime now = ZonedDateTime.now();
        since = sinceText == null ? since : Times.parse("--since", sinceText, now);
        until = untilText == null ? until : Times.parse("--until", untilText, now);
        sinceNs = sinceText == null ? sinceNs : nanoseconds(since);
        untilNs = nanoseconds(until);
        if (!since.isBefore(until)) {
            throw new CommandException(
                    ExitCode.USAGE, "the time range is empty:" + describe() + "; --since must be before --until");
        }
    }

    /** Returns whether either option was given. */
    public boolean isGiven() {
        return sinceText != null || untilText != null;
    }

    boolean hasEnd() {
        return untilText != null;
    }

    /** Returns the given limits in UTC, each with a leading space. */
    public String describe() {
        return (sinceText == null ? "" : " since=" + since) + (untilText == null ? "" : " until=" + until);
    }

    /**
     * Returns the ranges of positions to read from a journal directory, in ascending order.
     *
     * @param onPosition receives the search's progress
     */
    public List<Positions> positions(final Path journal, final LongConsumer onPosition) {
        return isGiven()
                ? TimeSearch.find(journal, sinceNs, untilNs, onPosition)
                : List.of(new Positions(1, Long.MAX_VALUE));
    }

    /** Returns whether the range overlaps another, in nanoseconds since the epoch. */
    boolean overlaps(final long firstNs, final long lastNs) {
        return firstNs <= untilNs && lastNs >= sinceNs;
    }

    /** Returns the later of the given limits, or {@link Long#MIN_VALUE} without any. */
    long latestNamedNs() {
        return hasEnd() ? untilNs : sinceNs;
    }

    /** Returns whether a time, in nanoseconds since the epoch, is in the range. */
    public boolean contains(final long timestampNs) {
        return timestampNs >= sinceNs && timestampNs <= untilNs;
    }

    /** Saturates outside the range of a timestamp. */
    private static long nanoseconds(final Instant time) {
        final long wholeNs = TimeUnit.SECONDS.toNanos(time.getEpochSecond());
        return wholeNs > Long.MAX_VALUE - time.getNano() ? Long.MAX_VALUE : wholeNs + time.getNano();
    }
}
