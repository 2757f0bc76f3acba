package io.fencegate.app.reference;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Turns the plain text of help messages into Markdown. */
final class Markdown {
    private Markdown() {}

    static String text(final String plain) {
        return plain.replaceAll("[*<$~]", "\\\\$0");
    }

    static String code(final String plain) {
        return plain.isEmpty() ? "" : "`" + plain + "`";
    }

    static String block(final String plain) {
        return "```\n" + plain.strip() + "\n```\n";
    }

    static String header(final String... titles) {
        return row(titles) + "|---".repeat(titles.length) + "|\n";
    }

    static String row(final String... cells) {
        return Arrays.stream(cells)
                .map(cell -> cell.replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
