package io.fencegate.app.status;

import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.output.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** Prints an assessment: a row or an object for each server, and then the verdict. */
final class StatusPrinter {
    private static final List<String> HEADER =
            List.of("SERVER", "ADDRESS", "STATE", "ROLE", "LAG", "DISK", "TABLE", "SYNC", "COMMIT", "VERSION");

    /** The others need the reports of all servers, or of their processes. */
    private static final List<String> LOCAL_HEADER =
            List.of("SERVER", "STATE", "ROLE", "DISK", "TABLE", "SYNC", "COMMIT");

    private static final List<String> NUMBERS = List.of(
            "leadershipTerm",
            "diskBytes",
            "diskFreeBytes",
            "fences",
            "fencesMax",
            "nameBytes",
            "nameBytesMax",
            "leases",
            "leasesMax",
            "syncNs",
            "commitNs",
            "commitPendingNs");

    private static final int COMMIT_LENGTH = 8;

    private final Assessment assessment;
    private final Terminal terminal;

    StatusPrinter(final Assessment assessment, final Terminal terminal) {
        this.assessment = assessment;
        this.terminal = terminal;
    }

    void printJson() {
        assessment.servers().forEach(server -> terminal.print(Json.text(json(server))));
        terminal.print(Json.text(Json.object()
                .put("role", "deployment")
                .put("state", assessment.state().name())
                .put("canLoseHost", assessment.canLoseHost())
                .set("reasons", Json.strings(assessment.reasons()))
                .set("notes", Json.strings(assessment.notes()))));
    }

    /** Prints only the servers, because those of one host allow no verdict on the deployment. */
    void printLocal(final boolean isJson) {
        if (isJson) {
            assessment
                    .servers()
                    .forEach(server -> terminal.print(Json.text(json(server).remove(List.of("address", "lag")))));
        } else {
            printRows(LOCAL_HEADER);
        }
    }

    void printTable() {
        printRows(HEADER);
        ChainCheckpoints.lines(assessment.servers()).forEach(terminal::print);
        terminal.print(assessment.state() + " canLoseHost=" + assessment.canLoseHost());
        assessment.reasons().forEach(reason -> terminal.print("  " + reason));
        assessment.servers().stream()
                .filter(server -> server.fields().containsKey("reason"))
                .forEach(server -> terminal.print(
                        "  " + server.address() + ": " + server.fields().get("reason")));
        assessment.notes().forEach(note -> terminal.print("note: " + note));
    }

    private void printRows(final List<String> header) {
        final List<List<String>> rows = new ArrayList<>(List.of(header));
        for (final Server server : assessment.servers()) {
            final List<String> cells = row(server);
            rows.add(header.stream().map(HEADER::indexOf).map(cells::get).toList());
        }
        terminal.print(terminal.screen().out(TextStyle.BOLD, aligned(header, rows)));
        rows.stream().skip(1).forEach(row -> terminal.print(aligned(row, rows)));
    }

    private ObjectNode json(final Server server) {
        final ObjectNode json = Json.object().put("role", server.role());
        if (server.role().equals(Server.GATEWAY)) {
            json.put("partition", server.partition());
        }
        json.put("node", server.node())
                .put("address", server.address())
                .put("state", server.state())
                .put("leader", assessment.isLeader(server));
        assessment.lagOf(server).ifPresent(lag -> json.put("lag", lag));
        NUMBERS.forEach(name -> server.number(name).ifPresent(value -> json.put(name, value)));
        if (server.role().equals(Server.SEQUENCER)) {
            List.of("featureLevel", "featureLevelHeld")
                    .forEach(name -> server.number(name).ifPresent(value -> json.put(name, value)));
        }
        ChainCheckpoints.of(server).ifPresent(checkpoint -> json.put("chain", checkpoint.toString()));
        for (final String name : List.of("version", "commit", "reason")) {
            if (server.fields().containsKey(name)) {
                json.put(name, server.fields().get(name));
            }
        }
        return json;
    }

    private List<String> row(final Server server) {
        final boolean isGateway = server.role().equals(Server.GATEWAY);
        final OptionalLong lag = assessment.lagOf(server);
        final long used = server.number("diskBytes").orElse(0)
                - server.number("diskFreeBytes").orElse(0);
        return List.of(
                server.role() + " " + (isGateway ? server.partition() + "/" : "") + server.node(),
                server.address(),
                server.state(),
                roleOf(server),
                lag.isPresent() ? Long.toString(lag.getAsLong()) : "-",
                percent(used, server.number("diskBytes")),
                isGateway ? tableOf(server) : percent(server.number("leases").orElse(0), server.number("leasesMax")),
                milliseconds(server.number("syncNs").orElse(0)),
                milliseconds(server.number("commitNs").orElse(0)),
                versionOf(server));
    }

    private String roleOf(final Server server) {
        if (assessment.isLeader(server)) {
            return "leader";
        }
        return server.isReady() && List.of(Server.SEQUENCER, Server.GATEWAY).contains(server.role()) ? "follower" : "-";
    }

    /** Returns the use of whichever limit is closer. */
    private static String tableOf(final Server gateway) {
        final long fences = gateway.number("fences").orElse(0);
        final long nameBytes = gateway.number("nameBytes").orElse(0);
        final boolean areNamesCloser =
                (double) nameBytes * gateway.number("fencesMax").orElse(0)
                        > (double) fences * gateway.number("nameBytesMax").orElse(0);
        return areNamesCloser
                ? percent(nameBytes, gateway.number("nameBytesMax"))
                : percent(fences, gateway.number("fencesMax"));
    }

    private static String percent(final long used, final OptionalLong limit) {
        return limit.orElse(0) > 0 ? (long) (100.0 * used / limit.getAsLong()) + "%" : "-";
    }

    private static String milliseconds(final long durationNs) {
        return durationNs > 0 ? String.format(Locale.ROOT, "%.1fms", durationNs / 1e6) : "-";
    }

    private static String versionOf(final Server server) {
        final String commit = server.fields().getOrDefault("commit", "");
        return (server.fields().getOrDefault("version", "-") + " "
                        + commit.substring(0, Math.min(COMMIT_LENGTH, commit.length())))
                .strip();
    }

    private static String aligned(final List<String> row, final List<List<String>> rows) {
        return IntStream.range(0, row.size())
                .mapToObj(column -> {
                    final int width = rows.stream()
                            .mapToInt(cells -> cells.get(column).length())
                            .max()
                            .orElse(0);
                    return row.get(column) + " ".repeat(width - row.get(column).length());
                })
                .collect(Collectors.joining("  "))
                .stripTrailing();
    }
}
