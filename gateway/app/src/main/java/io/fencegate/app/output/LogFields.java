package io.fencegate.app.output;

import io.fencegate.assembly.report.Event;
import io.fencegate.core.access.AuditLog;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives the {@code name=value} pairs of a log message as JSON fields. Names come only from the program's templates,
 * never from a search of the finished message, so a resource name or a label cannot add or replace a field. A field's
 * name decides its type.
 */
public final class LogFields {
    private static final Set<String> TOKENS = Set.of("token", "fenceToken", "revokedToken", "ceiling", "floor");
    private static final Set<String> BOOLEANS = Set.of("leader", "tls", "loginRequired");
    private static final Set<String> NUMBERS =
            Set.of(("others omitted position positionFirst positionLast segment segments"
                            + " bytes freeFloorBytes keptBytes retainBytes offset salvageable generation resources checkpoint"
                            + " records ms node members principals count logEnd")
                    .split(" "));
    private static final Pattern NAME = Pattern.compile("([a-zA-Z][\\w.]*)=\\(");
    private static final String NODE = "(?:sequencer|gateway): (?:node|member) \\d+ ";

    /**
     * Messages that arrive as finished text. Each pattern matches a whole message and has at most one value of free
     * text, so that the text cannot move the boundary of another value. Its groups are exactly its pairs.
     */
    private static final List<Pattern> EVENTS = Stream.of(
                    NODE + "revoked a lease: resource=(.*) revokedToken=(\\d+) holder=(\\w+) token=(\\d+) by=(\\w+)",
                    "(?:" + NODE + ")?" + AuditLog.PATTERN,
                    NODE + "changed its role: role=(\\w+)",
                    NODE + "has copied the log: logEnd=(\\d+)",
                    "proxy started: listen=(\\S+) tls=(\\w+) loginRequired=(\\w+)",
                    "the proxy's state has changed: readiness=(\\w+)",
                    "the proxy waits for fencegate up: dir=(.*); for other servers, [^;]*",
                    "kept data exceeds [^:]*: keptBytes=(\\d+) retainBytes=(\\d+) largest=(.*); see fencegate [^;]*",
                    "connections without AUTH [^:]*: principal=(.*)",
                    "serving health and metrics: metrics.listen=(.*)",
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
    public static ObjectNode of(final String template, final Object[] arguments) {
        if (arguments == null || arguments.length == 0) {
            return ofText(template);
        }
        if (template.equals("{}")) {
            return ofText(String.valueOf(arguments[0]));
        }
        return typed(Event.info(template, arguments).fields());
    }

    /** Returns the fields of an event. One without any may relay a finished message of a server. */
    static ObjectNode of(final Event event) {
        return event.fields().isEmpty() ? ofText(event.message()) : typed(event.fields());
    }

    private static ObjectNode typed(final Map<String, String> values) {
        final ObjectNode fields = Json.object();
        values.forEach((name, value) -> put(fields, name, value));
        return fields;
    }

    private static ObjectNode ofText(final String message) {
        final ObjectNode fields = Json.object();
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

    private static void put(final ObjectNode fields, final String name, final String value) {
        try {
            if (TOKENS.contains(name)) {
                fields.setAll(Json.exact(name, Long.parseLong(value)));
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
