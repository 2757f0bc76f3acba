package io.fencegate.assembly.output;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives the {@code name=value} pairs of a log message as JSON fields. Names come only from the program's templates,
 * never from a search of the finished message, so a resource name or a label cannot add or replace a field. A field's
 * name decides its type.
 */
public final class LogFields {
    private static final Set<String> TOKENS = Set.of("token", "fenceToken", "revokedToken", "ceiling", "floor");
    private static final Set<String> BOOLEANS = Set.of("leader", "tls", "loginRequired");
    private static final Set<String> NUMBERS = Set.of(("others position positionFirst positionLast segment segments"
                    + " bytes freeFloorBytes keptBytes retainBytes offset salvageable generation resources checkpoint"
                    + " records ms node members principals count logEnd")
            .split(" "));
    private static final Pattern PLACEHOLDER = Pattern.compile("(?:(?<![^ ])([a-zA-Z][\\w.]*)=)?\\{}");
    private static final Pattern NAME = Pattern.compile("([a-zA-Z][\\w.]*)=\\(");
    private static final String NODE = "(?:sequencer|gateway): (?:node|member) \\d+ ";

    /**
     * Messages that arrive as finished text. Each pattern matches a whole message and has at most one value of free
     * text, so that the text cannot move the boundary of another value. Its groups are exactly its pairs.
     */
    private static final List<Pattern> EVENTS = Stream.of(
                    NODE + "revoked a lease: resource=(.*) revokedToken=(\\d+) holder=(\\w+) token=(\\d+) by=(\\w+)",
                    NODE + "changed its role: role=(\\w+)",
                    NODE + "has copied the log: logEnd=(\\d+)",
                    "gateway started: journalId=(\\w+) generation=(\\d+) resources=(\\d+) checkpoint=(\\d+)"
                            + " records=(\\d+) ms=(\\d+)(?: floor=(\\d+))?.*",
                    "gateway member started: node=(\\d+) members=(\\d+) leader=(\\w+) position=(\\d+)",
                    "proxy started: listen=(\\S+) tls=(\\w+) loginRequired=(\\w+)",
                    "the proxy's state has changed: readiness=(\\w+)",
                    "the proxy waits for fencegate up: dir=(.*); for other servers, [^;]*",
                    "the \\w+ reloaded its credentials: principals=(\\d+)",
                    "the sequencer requires a login: principals=(\\d+) operator=(\\S+).*",
                    "the gateway reloaded its seal keys: fingerprints=(.*)",
                    "the gateway enforces external tokens, [^;]*; tokens.issuer=(.*)",
                    "the gateway cannot detect a restored journal [^:]*: dir=(.*) type=([^ ;]+); [^;]*",
                    "truncated the journal's damaged, [^:]*: file=(.*) position=(\\d+) reason: .* records=(\\d+);.*",
                    "kept data exceeds [^:]*: keptBytes=(\\d+) retainBytes=(\\d+) largest=(.*); see fencegate [^;]*",
                    "connections without AUTH [^:]*: principal=(.*)",
                    "serving health and metrics: metrics.listen=(.*)",
                    "waiting for this server's own name: host=(\\S+) .*",
                    "error log: aeronDirectory=(.*?) count=(\\d+) .*",
                    "up: dir=(.*); in another terminal try: [^;]*")
            .map(event -> Pattern.compile(event, Pattern.DOTALL))
            .toList();

    private LogFields() {}

    /**
     * Returns the fields of a message.
     *
     * @param template an SLF4J template, or the finished message if there are no arguments
     * @param arguments of the template; may be null
     */
    public static JsonObject of(final String template, final Object[] arguments) {
        if (arguments == null || arguments.length == 0) {
            return ofEvent(template);
        }
        if (template.equals("{}")) {
            return ofEvent(String.valueOf(arguments[0]));
        }
        final JsonObject fields = new JsonObject();
        final Matcher placeholder = PLACEHOLDER.matcher(template);
        for (int i = 0; i < arguments.length && placeholder.find(); i++) {
            if (placeholder.group(1) != null) {
                put(fields, placeholder.group(1), String.valueOf(arguments[i]));
            }
        }
        return fields;
    }

    private static JsonObject ofEvent(final String message) {
        final JsonObject fields = new JsonObject();
        for (final Pattern event : EVENTS) {
            final Matcher values = event.matcher(message);
            if (values.matches()) {
                final Matcher name = NAME.matcher(event.pattern());
                for (int group = 1; name.find(); group++) {
                    if (values.group(group) != null) {
                        put(fields, name.group(1), values.group(group));
                    }
                }
                break;
            }
        }
        return fields;
    }

    private static void put(final JsonObject fields, final String name, final String value) {
        try {
            if (TOKENS.contains(name)) {
                fields.putExact(name, Long.parseLong(value));
            } else if (NUMBERS.contains(name)) {
                fields.put(name, Long.parseLong(value));
            } else if (BOOLEANS.contains(name)) {
                fields.put(name, Boolean.parseBoolean(value));
            } else {
                fields.put(name, value);
            }
        } catch (final NumberFormatException ignored) {
            // The value stays in the message only, because a field must keep its type.
        }
    }
}
