package io.fencegate.app.stat;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.journal.chain.ChainFiles;
import io.fencegate.storage.eventloop.EventLoopState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns a server's counters into the fields that {@code fencegate status} reads, from a port or locally. Stateless. */
public final class ReportFields {
    private static final Pattern NAME = Pattern.compile("(?:partition(\\d+)/?)?(?:node(\\d+))?");

    private static final List<String> COUNTERS = List.of(
            "nodeRole",
            "leadershipTerm",
            "positionCommitted",
            "positionApplied",
            "journalPosition",
            "grantsWithheldMs",
            "featureLevel",
            "leases",
            "journals",
            "fences",
            "fencesMax",
            "nameBytes",
            "nameBytesMax",
            "diskBytes",
            "diskFreeBytes",
            "diskFull",
            "syncNs",
            "commitNs",
            "commitPendingNs",
            "listen");

    private ReportFields() {}

    /** Returns the fields of each server that runs or has files in a data directory. A null role selects all. */
    public static List<Map<String, String>> ofDirectory(
            final Configuration configuration, final Path directory, final String role) {
        final HealthCheck check = HealthCheck.of(configuration, directory, role);
        final List<ServerStats> running = check.read();
        final List<Map<String, String>> servers = new ArrayList<>();
        for (final ServerHealth health : check.evaluate(running)) {
            final ServerStats counters = running.stream()
                    .filter(found -> ServerHealth.of(found).equals(health))
                    .findFirst()
                    .orElseGet(() -> new ServerStats(health.role(), health.name()));
            final Map<String, String> fields = of(counters, configuration);
            fields.put("state", health.state());
            servers.add(fields);
        }
        return servers;
    }

    static Map<String, String> of(final ServerStats server, final Configuration configuration) {
        final Map<String, String> fields = new HashMap<>();
        for (final String counter : COUNTERS) {
            if (!server.text(counter).equals("-")) {
                fields.put(counter, server.text(counter));
            }
        }
        fields.put("role", server.role());
        fields.put("state", ServerHealth.of(server).state());
        Optional.ofNullable(server.lines(true).get("limits leases")).ifPresent(limit -> fields.put("leasesMax", limit));
        if (server.role().equals("sequencer")) {
            Optional.ofNullable(server.lines(true).get("keys")).ifPresent(keys -> fields.put("liveKeys", keys));
        }
        server.journal()
                .flatMap(journal -> new ChainFiles(journal).published())
                .ifPresent(checkpoint -> fields.put("chain", checkpoint.toString()));
        final Matcher name = NAME.matcher(server.name());
        if (name.matches()) {
            fields.put("node", name.group(2) == null ? "0" : name.group(2));
            if (server.role().equals("gateway")) {
                final int own = configuration.get(Settings.GATEWAY_PARTITION).index();
                fields.put("partition", name.group(1) == null ? Integer.toString(own) : name.group(1));
                fields.put("serving", Boolean.toString(server.text("state").equals(EventLoopState.SERVING.name())));
            }
        }
        return fields;
    }
}
