package io.fencegate.benchmarks.report;

import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.run.Results;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.HdrHistogram.Histogram;

/**
 * Saves a run in a folder: {@code environment.json}, {@code table.md}, {@code table.json} with a row on each line, a
 * {@code .hgrm} for each distribution and a {@code .png} for each chart. Each is written at once, so that a run that is
 * killed leaves its results so far. One thread.
 */
public final class ResultsFolder implements Results {
    private static final double NANOS_PER_MICRO = 1_000.0;
    private static final int TICKS_PER_HALF = 5;

    private final Path folder;
    private final Map<String, Map<String, Histogram>> charts = new LinkedHashMap<>();

    /**
     * Creates the folder, and saves the environment.
     *
     * @throws IllegalArgumentException if the folder is not empty, so that runs are not mixed
     */
    public ResultsFolder(final Path folder, final Environment environment) throws IOException {
        this.folder = Files.createDirectories(folder);
        try (var files = Files.list(folder)) {
            if (files.findAny().isPresent()) {
                throw new IllegalArgumentException(
                        "the results directory is not empty: results=" + folder + "; choose a new or empty one");
            }
        }
        write("environment.json", environment.toJson() + "\n");
    }

    public Path folder() {
        return folder;
    }

    /** Saves all rows so far. */
    public void rows(final String title, final List<Measure> rows) {
        final StringBuilder json = new StringBuilder();
        rows.forEach(row -> json.append(Table.json(row)).append('\n'));
        write("table.json", json.toString());
        final StringBuilder text = new StringBuilder("# " + title + "\n\n" + Table.markdown(rows));
        charts.keySet().forEach(chart -> text.append("\n![" + chart + "](" + chart + ".png)\n"));
        write("table.md", text.toString());
    }

    @Override
    public void histogram(final String chart, final String name, final Histogram histogram) {
        final Histogram copy = histogram.copy();
        try (PrintStream out =
                new PrintStream(folder.resolve(chart + "-" + name + ".hgrm").toFile(), StandardCharsets.UTF_8)) {
            copy.outputPercentileDistribution(out, TICKS_PER_HALF, NANOS_PER_MICRO);
        } catch (final IOException e) {
            throw new UncheckedIOException("results cannot be written: results=" + folder, e);
        }
        final Map<String, Histogram> lines = charts.computeIfAbsent(chart, key -> new LinkedHashMap<>());
        lines.put(name, copy);
        LatencyPlots.drawPercentiles(folder.resolve(chart + ".png"), chart, lines);
    }

    @Override
    public void curves(final String chart, final Map<String, SortedMap<Long, Long>> curves) {
        LatencyPlots.drawCurves(folder.resolve(chart + ".png"), chart, curves);
    }

    private void write(final String name, final String text) {
        try {
            Files.writeString(folder.resolve(name), text);
        } catch (final IOException e) {
            throw new UncheckedIOException("results cannot be written: results=" + folder, e);
        }
    }
}
