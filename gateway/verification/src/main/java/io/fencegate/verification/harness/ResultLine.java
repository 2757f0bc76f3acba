package io.fencegate.verification.harness;

import io.fencegate.app.output.Json;
import tools.jackson.databind.node.ObjectNode;

/**
 * One line of results, as {@code name=value} pairs or as JSON. Not thread-safe.
 */
public final class ResultLine {
    private final ObjectNode object = Json.object();
    private final StringBuilder text = new StringBuilder();

    /** Adds a text. */
    public ResultLine with(final String name, final String value) {
        object.put(name, value);
        return add(name, value);
    }

    /** Adds a count. */
    public ResultLine with(final String name, final long value) {
        object.put(name, value);
        return add(name, Long.toString(value));
    }

    private ResultLine add(final String name, final String value) {
        text.append(text.isEmpty() ? "" : " ").append(name).append('=').append(value);
        return this;
    }

    /** Returns the text, without a final newline. */
    public String line(final boolean json) {
        return json ? Json.text(object) : text.toString();
    }
}
