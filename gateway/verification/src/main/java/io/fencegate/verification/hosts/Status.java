package io.fencegate.verification.hosts;

import io.fencegate.app.Fencegate;
import io.fencegate.app.output.Terminal;
import io.fencegate.verification.harness.deployment.Invocation;
import io.fencegate.verification.harness.server.Role;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * One result of {@code fencegate status --json} on the clients' host. Immutable.
 *
 * @param exitCode of the command
 * @param lines its output
 */
record Status(int exitCode, List<String> lines) {

    /** Runs the command in this process. */
    static Status of(final Hosts hosts) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final PrintStream text = new PrintStream(out, true, StandardCharsets.UTF_8);
        final int exitCode = Fencegate.run(
                new Terminal(InputStream.nullInputStream(), text, text, Map.of()),
                "status",
                "--url",
                hosts.url(),
                "--json");
        return new Status(exitCode, out.toString(StandardCharsets.UTF_8).lines().toList());
    }

    boolean canLoseHost() {
        return Boolean.parseBoolean(Invocation.field(lines.get(lines.size() - 1), "canLoseHost"));
    }

    /** Returns a field of each server of a role, in the order of the hosts. */
    List<String> of(final Role role, final String field) {
        return lines.stream()
                .filter(line -> line.startsWith("{\"role\":\"" + role + "\""))
                .map(line -> Invocation.field(line, field))
                .toList();
    }

    /** Returns the host that leads a role's cluster, or -1. */
    int leaderOf(final Role role) {
        return of(role, "leader").indexOf("true");
    }
}
