package io.fencegate.benchmarks.report;

import io.fencegate.app.output.Json;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Measure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Formats the rows of a report as text, Markdown or JSON. */
public final class Table {
    private static final String INDENT = "       ";

    private Table() {}

    /** Returns lines for a terminal: each row's title and outcome, and below them its figures and notes. */
    public static List<String> text(final List<Measure> rows) {
        final int width =
                rows.stream().mapToInt(row -> row.what().length()).max().orElse(0);
        final List<String> lines = new ArrayList<>();
        for (final Measure row : rows) {
            lines.add(String.format(
                    Locale.ROOT,
                    "%-3s  %-" + Math.max(width, 1) + "s  %-9s  %s",
                    row.id(),
                    row.what(),
                    row.goal(),
                    row.outcome()));
            if (!row.figures().isEmpty()) {
                lines.add(INDENT + figures(row.figures()));
            }
            row.notes().forEach(note -> lines.add(INDENT + note));
        }
        return lines;
    }

    /** Returns a table whose last column has the notes. */
    public static String markdown(final List<Measure> rows) {
        final StringBuilder text = new StringBuilder();
        text.append("| | measure | figure: median (least to greatest) | absolute | goal | outcome | to know |\n");
        text.append("|---|---|---|---|---|---|---|\n");
        for (final Measure row : rows) {
            final List<String> cells = new ArrayList<>(cells(row));
            cells.add(String.join("; ", row.notes()));
            text.append(cells.stream()
                    .map(cell -> cell.replace("|", "\\|"))
                    .collect(Collectors.joining(" | ", "| ", " |\n")));
        }
        return text.toString();
    }

    public static ObjectNode json(final Measure row) {
        final ObjectNode figures = Json.object();
        for (final Figure figure : row.figures()) {
            figures.set(
                    figure.name(),
                    Json.object()
                            .put("median", Numbers.rounded(figure.spread().median()))
                            .put("min", Numbers.rounded(figure.spread().min()))
                            .put("max", Numbers.rounded(figure.spread().max()))
                            .put("unit", figure.unit()));
        }
        return Json.object()
                .put("id", row.id())
                .put("measure", row.what())
                .put("goal", row.goal().toString())
                .put("outcome", row.outcome().toString())
                .set("figures", figures)
                .set("notes", Json.strings(row.notes()));
    }

    private static List<String> cells(final Measure row) {
        final List<Figure> figures = row.figures();
        return List.of(
                row.id(),
                row.what(),
                figures.isEmpty() ? "" : Numbers.text(figures.get(0)),
                figures(figures.subList(Math.min(1, figures.size()), figures.size())),
                row.goal().toString(),
                row.outcome().toString());
    }

    private static String figures(final List<Figure> figures) {
        return figures.stream()
                .map(figure -> figure.name() + " " + Numbers.text(figure))
                .collect(Collectors.joining(", "));
    }
}
