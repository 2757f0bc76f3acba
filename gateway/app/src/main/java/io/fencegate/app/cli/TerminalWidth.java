package io.fencegate.app.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Internal: finds the width of the terminal on standard output. */
public final class TerminalWidth {
    private static final int DEFAULT = 80;
    private static final String WIDTH = "[1-9]\\d{0,4}";

    private TerminalWidth() {}

    /** Returns {@code COLUMNS} if it is a width, or else the terminal's width, or else 80. */
    public static int of(final Map<String, String> environment) {
        final String given = environment.getOrDefault("COLUMNS", "");
        final String width = given.matches(WIDTH) ? given : askTerminal();
        return width.matches(WIDTH) ? Integer.parseInt(width) : DEFAULT;
    }

    /** {@code stty} inspects its standard input, so it gets this process's standard output as that. */
    private static String askTerminal() {
        final ProcessBuilder stty = new ProcessBuilder("sh", "-c", "stty size <&1 >&2 2>/dev/null")
                .redirectOutput(ProcessBuilder.Redirect.INHERIT);
        try (InputStream size = stty.start().getErrorStream()) {
            return new String(size.readAllBytes(), StandardCharsets.US_ASCII)
                    .strip()
                    .replaceFirst("^\\d+ ", "");
        } catch (final IOException noShell) {
            return "";
        }
    }
}
