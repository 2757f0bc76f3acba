package io.fencegate.verification.network.resilience.client;

import io.fencegate.app.process.LineMessage;

/**
 * One line of a {@link ScriptedClient}'s output: a callback, or an event of its history.
 *
 * @param atNs when it was printed, by {@link System#nanoTime()}
 * @param client the client's index in its process
 * @param fields its word and values
 */
public record Report(long atNs, int client, LineMessage fields) {
    /** The word of a report that carries a history event. */
    static final String HISTORY = "history";

    static Report parse(final String line) {
        final LineMessage fields = LineMessage.parse(line);
        return new Report(fields.number("atNs"), (int) fields.number("client"), fields);
    }

    /** Returns what happened. */
    public String word() {
        return fields.type();
    }

    /** Returns whether it has a word. */
    public boolean is(final String word) {
        return word().equals(word);
    }

    /** Returns whether it has a word, and is about a resource. */
    public boolean is(final String word, final String resource) {
        return is(word) && resource.equals(text("resource"));
    }

    /** Returns a value that must be present. */
    public long number(final String name) {
        return fields.number(name);
    }

    /** Returns a value, or null. */
    public String text(final String name) {
        return fields.text(name);
    }

    @Override
    public String toString() {
        return fields.describe();
    }
}
