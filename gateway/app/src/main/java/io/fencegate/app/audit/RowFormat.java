package io.fencegate.app.audit;

import tools.jackson.core.io.JsonStringEncoder;

/** The audit's output formats. Cells are appended to a reused buffer, so that printing keeps up with reading. */
enum RowFormat {
    /** Aligned columns. */
    TABLE {
        @Override
        void cell(final StringBuilder row, final Column column, final String text) {
            if (column.width() == 0) {
                return;
            }
            if (column != Column.POSITION) {
                row.append("  ");
            }
            final int padding = Math.abs(column.width()) - text.length();
            if (column.width() < 0) {
                row.append(text);
            }
            for (int i = 0; i < padding; i++) {
                row.append(' ');
            }
            if (column.width() > 0) {
                row.append(text);
            }
        }

        @Override
        void end(final StringBuilder row) {
            int end = row.length();
            while (row.charAt(end - 1) == ' ') {
                end--;
            }
            row.setLength(end);
            row.append('\n');
        }
    },
    /** One object per line, without the empty values other than a payload. */
    JSON {
        @Override
        void cell(final StringBuilder row, final Column column, final String text) {
            if (text.isEmpty() && column != Column.PAYLOAD) {
                return;
            }
            row.append(column == Column.POSITION ? "{\"" : ",\"").append(column.header());
            row.append("\":");
            if (column.isNumber()) {
                row.append(text);
            } else {
                row.append('"');
                JsonStringEncoder.getInstance().quoteAsString(text, row);
                row.append('"');
            }
        }

        @Override
        void end(final StringBuilder row) {
            row.append("}\n");
        }

        @Override
        String header() {
            return "";
        }
    },
    /** Comma-separated values as in RFC 4180, with a header line. */
    CSV {
        @Override
        void cell(final StringBuilder row, final Column column, final String text) {
            if (column.width() == 0 && !column.isExact()) {
                return;
            }
            if (column != Column.POSITION) {
                row.append(',');
            }
            final String mark = needsTextMark(column, text) ? "'" : "";
            if (column.isNumber() || isPlain(text)) {
                row.append(mark).append(text);
            } else {
                row.append('"').append(mark).append(text.replace("\"", "\"\"")).append('"');
            }
        }

        @Override
        void end(final StringBuilder row) {
            row.append('\n');
        }

        /**
         * Whether a spreadsheet would evaluate or round the cell. A leading mark is doubled, so that it can be undone.
         */
        private boolean needsTextMark(final Column column, final String text) {
            if (column.isNumber() || text.isBlank()) {
                return false;
            }
            final char first = text.stripLeading().charAt(0);
            return column.isExact() ? Character.isDigit(first) : "=+-@'".indexOf(first) >= 0;
        }

        private boolean isPlain(final String text) {
            return text.indexOf(',') < 0 && text.indexOf('"') < 0 && text.indexOf('\n') < 0 && text.indexOf('\r') < 0;
        }
    };

    /** Appends one value, which is empty if the record has none. */
    abstract void cell(StringBuilder row, Column column, String text);

    abstract void end(StringBuilder row);

    /** Returns the header line with its line feed, or an empty string if the format has none. */
    String header() {
        final StringBuilder header = new StringBuilder();
        for (final Column column : Column.values()) {
            cell(header, column, column.header());
        }
        end(header);
        return header.toString();
    }
}
