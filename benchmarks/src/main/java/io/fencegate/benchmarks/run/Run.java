package io.fencegate.benchmarks.run;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Measure.Names;
import io.fencegate.harness.Paired;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.HdrHistogram.Histogram;

/**
 * What a benchmark gets from the runner. Immutable.
 *
 * @param directory the parent of its files, on the disk that is measured
 * @param effort how much to measure
 * @param idling how threads wait for one another
 * @param results takes what is saved besides the rows
 * @param stopped turns true after Ctrl-C
 * @param progress takes a few words on the current step
 */
public record Run(
        Path directory,
        Effort effort,
        Idling idling,
        Results results,
        BooleanSupplier stopped,
        Consumer<String> progress) {
    /** The note of a row that was skipped after Ctrl-C. */
    public static final String NOT_STARTED = "stopped before it began";

    private static final Path MEMORY = Path.of("/dev/shm");

    /** Returns the note of a row that failed with an exception. */
    public static String reasonOf(final Exception failure) {
        return failure instanceof WrongResponseException
                ? "wrong response: " + failure.getMessage()
                : "the benchmark failed: " + failure;
    }

    /** Returns whether to end. Call it between blocks, at least once a second. */
    public boolean isStopped() {
        return stopped.getAsBoolean();
    }

    public void reportProgress(final String what) {
        progress.accept(what);
    }

    /** Returns the rows of a part of a benchmark, or one that says why it has none, so that the other parts still run. */
    public List<Measure> attempt(final String what, final Callable<List<Measure>> part) {
        if (isStopped()) {
            return List.of(Measure.skipped("", what, Goal.reported(), NOT_STARTED));
        }
        reportProgress(what);
        try {
            return part.call();
        } catch (final Exception failure) {
            return List.of(Measure.failed("", what, Goal.reported(), reasonOf(failure)));
        }
    }

    /** Returns the value for this run's effort. */
    public <T> T byEffort(final T smoke, final T quick, final T full) {
        return switch (effort) {
            case SMOKE -> smoke;
            case QUICK -> quick;
            case FULL -> full;
        };
    }

    /** Returns rounds that end early when this run is stopped. */
    public Rounds rounds(final int warmups, final int rounds) {
        return new Rounds(warmups, rounds, stopped);
    }

    /** Saves the latencies of all blocks together as a line of a chart, unless there are no blocks. */
    public <T> void save(
            final String chart, final String line, final List<T> blocks, final Function<T, Histogram> latencies) {
        if (!blocks.isEmpty()) {
            results.histogram(chart, line, merge(blocks, latencies));
        }
    }

    /** Saves the latencies of a system and of its baseline as two lines of a chart. */
    public <T> void save(
            final String chart, final Names lines, final Paired<T> pairs, final Function<T, Histogram> latencies) {
        save(chart, lines.subject(), pairs.subjects(), latencies);
        save(chart, lines.baseline(), pairs.baselines(), latencies);
    }

    /** Returns the latencies of one or more blocks together. */
    public static <T> Histogram merge(final List<T> blocks, final Function<T, Histogram> latencies) {
        final Histogram all = Block.emptyHistogram();
        blocks.forEach(block -> all.add(latencies.apply(block)));
        return all;
    }

    /** Creates a temporary directory on the disk that is measured. */
    public Scratch scratch() throws IOException {
        return new Scratch(directory);
    }

    /** Creates a temporary directory for media drivers, in shared memory if that is writable. */
    public Scratch buffers() throws IOException {
        return new Scratch(Files.isWritable(MEMORY) ? MEMORY : directory);
    }
}
