package io.fencegate.app.cli;

import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.codecs.text.NameText;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ObjectNode;

/**
 * The base of commands that print their results as text or as JSON.
 *
 * <p>Runs on the main thread.
 */
public abstract class PrintingCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    protected PrintingCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    protected final Terminal terminal() {
        return terminal;
    }

    /** Returns whether {@code --json} was given. */
    protected final boolean json() {
        return output.json();
    }

    /**
     * Prints a result as JSON or as text, depending on {@code --json}.
     *
     * @param text null to print nothing without {@code --json}
     */
    protected void print(final ObjectNode json, final String text) {
        if (json()) {
            terminal.print(Json.text(json));
        } else if (text != null) {
            terminal.print(NameText.printable(text));
        }
    }

    /** Prints a result whose text has its fields as {@code name=value}, but only the value of a {@code state}. */
    protected final void print(final ObjectNode json) {
        final StringJoiner text = new StringJoiner(" ");
        json.forEachEntry((name, value) -> text.add((name.equals("state") ? "" : name + "=") + value.asString()));
        print(json, text.toString());
    }
}
