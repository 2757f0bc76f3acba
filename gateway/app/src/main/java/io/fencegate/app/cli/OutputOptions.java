package io.fencegate.app.cli;

import io.fencegate.app.output.ColorChoice;
import picocli.CommandLine.Option;

/** The options {@code --json}, {@code --color} and {@code --help}. */
public final class OutputOptions {
    @Option(names = "--json", description = "Print results as JSON, one object per line.")
    private boolean json;

    @Option(
            names = "--color",
            paramLabel = "WHEN",
            defaultValue = "auto",
            description = "When to use colour: auto, always or never. Default:"
                    + " auto (on a terminal, unless NO_COLOR is set).")
    private ColorChoice color;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    public boolean json() {
        return json;
    }
}
