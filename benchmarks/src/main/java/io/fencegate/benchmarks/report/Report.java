package io.fencegate.benchmarks.report;

import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.run.Results;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.HdrHistogram.Histogram;

/**
 * The output of a run: the environment first, and the rows at the end. With a results folder, everything is also saved
 * as it arrives. The command's thread.
 */
public final class Report implements Results {
    private final String title;
    private final Environment environment = Environment.look();
    private final Optional<ResultsFolder> folder;
    private final Terminal terminal;
    private final boolean isJson;
    private final List<Measure> rows = new ArrayList<>();

    /**
     * Begins a report.
     *
     * @param what the beginning of the title
     * @param directory of the results folder, or null for none
     * @param isJson whether to print one JSON object for each row, and nothing else
     * @throws IllegalArgumentException if the directory is not empty
     */
    public Report(final String what, final Path directory, final Terminal terminal, final boolean isJson)
            throws IOException {
        this.terminal = terminal;
        this.isJson = isJson;
        folder = directory == null ? Optional.empty() : Optional.of(new ResultsFolder(directory, environment));
        title = what + ", Fencegate " + environment.commit() + ", " + environment.jdk();
        if (!isJson) {
            terminal.print(title);
            terminal.print(Json.text(environment.toJson()));
        }
    }

    /** Adds rows. They are sorted by the number of their goal, and those without one come last. */
    public void add(final List<Measure> more) {
        rows.addAll(more);
        rows.sort(Comparator.comparingInt(Report::goalNumber));
        folder.ifPresent(files -> files.rows(title, rows));
    }

    public boolean hasFailure() {
        return rows.stream().anyMatch(row -> row.outcome() == Outcome.FAILED);
    }

    /** Prints the rows. */
    public void print() {
        if (isJson) {
            rows.forEach(row -> terminal.print(Json.text(Table.json(row).set("environment", environment.toJson()))));
        } else {
            Table.text(rows).forEach(terminal::print);
        }
        folder.ifPresent(files -> terminal.printNotice("results saved in " + files.folder()));
    }

    @Override
    public void histogram(final String chart, final String name, final Histogram histogram) {
        folder.ifPresent(files -> files.histogram(chart, name, histogram));
    }

    @Override
    public void curves(final String chart, final Map<String, SortedMap<Long, Long>> curves) {
        folder.ifPresent(files -> files.curves(chart, curves));
    }

    private static int goalNumber(final Measure row) {
        return row.id().isEmpty()
                ? Integer.MAX_VALUE
                : Integer.parseInt(row.id().substring(1));
    }
}
