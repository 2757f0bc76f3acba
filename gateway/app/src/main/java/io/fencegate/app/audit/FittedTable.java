package io.fencegate.app.audit;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lays rows out for a terminal, one batch at a time. Columns are as wide as the values seen so far, and the header is
 * repeated when that changes the layout. Only names are shortened; other values are whole, or their column is hidden.
 *
 * <p>Not thread-safe.
 */
final class FittedTable {
    private static final int BATCH_ROWS = 1024;
    private static final int NAME_WIDTH_MIN = 10;
    private static final String GAP = "  ";
    private static final List<Column> NAMES =
            List.of(Column.RESOURCE, Column.LABEL, Column.FENCE_LABEL, Column.PRINCIPAL, Column.FENCE_PRINCIPAL);

    /** The columns that get their room first, with names in full if possible. */
    private static final List<Column> MAIN =
            List.of(Column.KIND, Column.RESOURCE, Column.TOKEN, Column.TIME, Column.LABEL, Column.POSITION);

    private static final List<Column> OTHERS = Stream.concat(
                    Stream.of(Column.OMITTED, Column.FENCE_TOKEN, Column.FENCE_LABEL, Column.SEQUENCE),
                    Stream.of(Column.values()))
            .distinct()
            .filter(column -> column.width() != 0 && column != Column.VERDICT && !MAIN.contains(column))
            .toList();

    private final int width;
    private final List<Map<Column, String>> rows = new ArrayList<>();
    private final Map<Column, Integer> needed = new EnumMap<>(Column.class);
    private Map<Column, String> row = new EnumMap<>(Column.class);
    private String heading = "";

    FittedTable(final int width) {
        this.width = width;
    }

    /** Adds an escaped value to the current row. Call it in the order of the columns. */
    void cell(final Column column, final String text) {
        if (text.isEmpty() || column.width() == 0) {
            return;
        }
        switch (column) {
            case TIME -> row.put(column, text.contains(".") ? text.substring(0, text.indexOf('.')) + "Z" : text);
            case VERDICT -> row.replace(Column.KIND, "requestRefused", text);
            default -> row.put(column, text);
        }
    }

    /** Ends the current row, and returns whether the batch is full. */
    boolean endRow() {
        row.forEach((column, text) ->
                needed.merge(column, Math.max(column.header().length(), CellText.width(text)), Math::max));
        rows.add(row);
        row = new EnumMap<>(Column.class);
        return rows.size() >= BATCH_ROWS;
    }

    /** Appends the batch's lines, and starts the next batch. */
    void drainTo(final StringBuilder out) {
        if (rows.isEmpty()) {
            return;
        }
        final Map<Column, Integer> layout = layout();
        final Map<Column, String> headers = new EnumMap<>(Column.class);
        layout.keySet().forEach(column -> headers.put(column, column.header()));
        final String next = note(layout) + line(layout, headers);
        if (!next.equals(heading)) {
            out.append(heading.isEmpty() ? "" : "\n").append(next);
            heading = next;
        }
        rows.forEach(cells -> out.append(line(layout, cells)));
        rows.clear();
    }

    private Map<Column, Integer> layout() {
        final Map<Column, Integer> layout = new EnumMap<>(Column.class);
        final int free = place(MAIN, layout, width + GAP.length());
        place(OTHERS, layout, free);
        return layout;
    }

    /** Adds the columns that fit with short names, widens their names evenly, and returns the room that is left. */
    private int place(final List<Column> columns, final Map<Column, Integer> layout, final int room) {
        int free = room;
        for (final Column column : columns) {
            final int full = needed.getOrDefault(column, 0);
            final int least = NAMES.contains(column)
                    ? Math.min(full, Math.max(NAME_WIDTH_MIN, column.header().length()))
                    : full;
            if (full > 0 && (least + GAP.length() <= free || layout.isEmpty())) {
                layout.put(column, least);
                free -= least + GAP.length();
            }
        }
        int before;
        do {
            before = free;
            for (final Column name : NAMES) {
                if (free > 0 && layout.containsKey(name) && layout.get(name) < needed.get(name)) {
                    layout.merge(name, 1, Integer::sum);
                    free--;
                }
            }
        } while (free < before);
        return free;
    }

    /** Says what the layout leaves out, wrapped to the terminal. */
    private String note(final Map<Column, Integer> layout) {
        final String hidden = needed.keySet().stream()
                .filter(column -> !layout.containsKey(column))
                .map(column -> column.header() + ", ")
                .collect(Collectors.joining());
        final StringBuilder note = new StringBuilder();
        int used = 0;
        for (final String word : ("(not shown: " + hidden + "fractions of seconds; see --wide)").split(" ")) {
            if (used > 0) {
                final boolean fits = used + 1 + word.length() <= width;
                note.append(fits ? ' ' : '\n');
                used = fits ? used + 1 : 0;
            }
            note.append(word);
            used += word.length();
        }
        return note.append('\n').toString();
    }

    private static String line(final Map<Column, Integer> layout, final Map<Column, String> cells) {
        final StringBuilder line = new StringBuilder();
        layout.forEach((column, columnWidth) -> {
            final String text = CellText.shorten(cells.getOrDefault(column, ""), columnWidth);
            final String padding = " ".repeat(columnWidth - CellText.width(text));
            line.append(column.isNumber() ? padding + text : text + padding).append(GAP);
        });
        return line.toString().stripTrailing() + "\n";
    }
}
