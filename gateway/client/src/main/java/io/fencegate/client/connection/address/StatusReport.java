package io.fencegate.client.connection.address;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a server process sends to each connection at its status port, before it closes that. Each line has fields
 * {@code name=value}, separated by tabs. Readers ignore the fields that they do not know. Immutable.
 *
 * <pre>
 *   fencegate-status 1
 *   version=...  sequencer=a:13110,b:13110,c:13110  gateway=a:13140/13141,b:13140/13141,c:13140/13141
 *   role=sequencer  node=0  state=READY  ...
 *   end
 * </pre>
 *
 * @param process the process's version, and the deployment's addresses as a connection string has them
 * @param servers the fields of each server in the process
 */
public record StatusReport(Map<String, String> process, List<Map<String, String>> servers) {
    /** The longest report, in bytes. */
    public static final int LENGTH_MAX = 64 << 10;

    private static final String HEADER = "fencegate-status 1";
    private static final String END = "end";
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    /** Copies the fields. */
    public StatusReport {
        process = Map.copyOf(process);
        servers = servers.stream().map(Map::copyOf).toList();
    }

    /**
     * Parses a report.
     *
     * @throws IllegalArgumentException if the text is something else, or incomplete
     */
    public static StatusReport parse(final String text) {
        final List<String> lines = List.of(text.split("\n"));
        if (lines.size() < 3
                || !lines.get(0).equals(HEADER)
                || !lines.get(lines.size() - 1).equals(END)) {
            throw new IllegalArgumentException("the response is not a whole status report");
        }
        return new StatusReport(
                fieldsOf(lines.get(1)),
                lines.subList(2, lines.size() - 1).stream()
                        .map(StatusReport::fieldsOf)
                        .toList());
    }

    /** {@return the text that {@link #parse} reads} */
    public String format() {
        final List<String> lines = new ArrayList<>(List.of(HEADER, lineOf(process)));
        servers.forEach(server -> lines.add(lineOf(server)));
        lines.add(END);
        return String.join("\n", lines) + "\n";
    }

    /** {@return the sequencer's nodes, as the hosts of a connection string; empty if the process knows none} */
    public String sequencer() {
        return process.getOrDefault("sequencer", "");
    }

    /** {@return the gateways, as the parameter of a connection string; empty if the process knows none} */
    public String gateway() {
        return process.getOrDefault("gateway", "");
    }

    private static Map<String, String> fieldsOf(final String line) {
        final Map<String, String> fields = new LinkedHashMap<>();
        for (final String field : line.split("\t")) {
            final int equals = field.indexOf('=');
            if (equals > 0) {
                fields.put(field.substring(0, equals), printable(field.substring(equals + 1)));
            }
        }
        return fields;
    }

    private static String lineOf(final Map<String, String> fields) {
        return fields.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(field -> field.getKey() + "=" + printable(field.getValue()))
                .collect(Collectors.joining("\t"));
    }

    private static String printable(final String value) {
        return UNPRINTABLE.matcher(value).replaceAll("?");
    }
}
