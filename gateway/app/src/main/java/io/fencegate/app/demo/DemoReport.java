package io.fencegate.app.demo;

import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Prints the demo's steps as they happen, and records the results of its checks.
 *
 * <p>Not thread-safe.
 */
final class DemoReport {
    private final Terminal terminal;
    private final boolean json;
    private final long startNs = System.nanoTime();
    private final List<String> broken = new ArrayList<>();
    private int checks;

    DemoReport(final Terminal terminal, final boolean json) {
        this.terminal = terminal;
        this.json = json;
    }

    /** Prints the scenario's title, except with {@code --json}. */
    void title(final String text) {
        if (!json) {
            terminal.print(text);
            terminal.print("");
        }
    }

    /** Prints a step with the time since the start. */
    void step(final String who, final String what) {
        final long atMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        terminal.print(
                json
                        ? Json.text(
                                Json.object().put("atMs", atMs).put("who", who).put("what", what))
                        : String.format("[%6.2f s]  %-9s  %s", atMs / 1000.0, who, what));
    }

    /** Records and prints whether a property held. */
    void check(final String property, final boolean held) {
        checks++;
        if (!held) {
            broken.add(property);
        }
        terminal.print(
                json
                        ? Json.text(Json.object().put("property", property).put("held", held))
                        : "  " + (held ? "held    " : "BROKEN  ") + property);
    }

    /** Prints lines verbatim. */
    void show(final List<String> lines) {
        for (final String line : lines) {
            terminal.print(json ? Json.text(Json.object().put("line", line)) : "    | " + line);
        }
    }

    void blankLine() {
        if (!json) {
            terminal.print("");
        }
    }

    /** Returns whether at least one property was checked, and all held. */
    boolean allHeld() {
        return checks > 0 && broken.isEmpty();
    }

    int checks() {
        return checks;
    }

    List<String> broken() {
        return broken;
    }
}
