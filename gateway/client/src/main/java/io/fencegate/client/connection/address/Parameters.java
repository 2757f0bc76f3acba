package io.fencegate.client.connection.address;

import io.fencegate.codecs.text.Quantities;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The query part of a connection string. */
public final class Parameters {
    private static final List<String> NAMES = List.of(
            "gateway",
            "ttl",
            "timeout",
            "label",
            "credentials",
            "signature",
            "reply",
            "aeron-dir",
            "dir",
            "ca",
            "cert",
            "key",
            "order");

    private final Map<String, String> values = new HashMap<>();

    public Parameters(final String query) {
        for (final String pair : query.isEmpty() ? new String[0] : query.split("&", -1)) {
            final String[] parts = pair.split("=", 2);
            final String name = parts[0];
            if (!NAMES.contains(name)) {
                // With an @ in the query, the name may be the tail of a secret that contains a question mark.
                final String shown = query.contains("@") ? " (write ? in a secret as %3F)" : " '" + name + "'";
                throw new IllegalArgumentException(
                        "unknown parameter" + shown + "; the parameters are " + String.join(", ", NAMES));
            }
            if (parts.length == 1 || parts[1].isEmpty()) {
                throw new IllegalArgumentException("parameter '" + name + "' has no value");
            }
            if (values.put(name, decode(name, parts[1])) != null) {
                throw new IllegalArgumentException("parameter '" + name + "' is given twice");
            }
        }
    }

    /** Decodes percent escapes. A plus sign stands for itself. */
    public static String decode(final String role, final String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (final IllegalArgumentException malformed) {
            throw new IllegalArgumentException(role + " has a malformed percent escape; write % as %25");
        }
    }

    public Optional<String> get(final String name) {
        return Optional.ofNullable(values.get(name));
    }

    public Optional<Duration> duration(final String name, final long minMs) {
        return get(name).map(text -> {
            final long ms = Quantities.milliseconds(text);
            if (ms < minMs || ms > TimeUnit.DAYS.toMillis(1)) {
                throw new IllegalArgumentException(name + "=" + text
                        + " must be a duration like 500ms, 30s or 1h30m, from " + minMs + "ms to 24h");
            }
            return Duration.ofMillis(ms);
        });
    }
}
