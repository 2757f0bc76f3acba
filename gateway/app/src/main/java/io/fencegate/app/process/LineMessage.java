package io.fencegate.app.process;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A one-line message between processes: {@code type name=value name=value}, with the values in Base64.
 *
 * <p>Not thread-safe.
 */
public final class LineMessage {
    private final String type;
    private final Map<String, String> values = new LinkedHashMap<>();

    private LineMessage(final String type) {
        this.type = type;
    }

    /** Creates a message without fields. */
    public static LineMessage of(final String type) {
        return new LineMessage(type);
    }

    /** Parses the output of {@link #toString}. */
    public static LineMessage parse(final String line) {
        final String[] parts = line.split(" ");
        final LineMessage message = new LineMessage(parts[0]);
        for (int i = 1; i < parts.length; i++) {
            final int split = parts[i].indexOf('=');
            final byte[] value = Base64.getUrlDecoder().decode(parts[i].substring(split + 1));
            message.values.put(parts[i].substring(0, split), new String(value, StandardCharsets.UTF_8));
        }
        return message;
    }

    /** Adds a field as text, and returns this. The name must not contain a space. */
    public LineMessage with(final String name, final Object value) {
        values.put(name, String.valueOf(value));
        return this;
    }

    public String type() {
        return type;
    }

    /** Returns a field's text, or null if there is no such field. */
    public String text(final String name) {
        return values.get(name);
    }

    /** Returns an existing field as a number. */
    public long number(final String name) {
        return Long.parseLong(values.get(name));
    }

    /** Formats the message for people, without encoding its values. */
    public String describe() {
        final StringBuilder text = new StringBuilder(type);
        values.forEach(
                (name, value) -> text.append(' ').append(name).append('=').append(value));
        return text.toString();
    }

    @Override
    public String toString() {
        final StringBuilder line = new StringBuilder(type);
        values.forEach((name, value) -> line.append(' ')
                .append(name)
                .append('=')
                .append(Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(value.getBytes(StandardCharsets.UTF_8))));
        return line.toString();
    }
}
