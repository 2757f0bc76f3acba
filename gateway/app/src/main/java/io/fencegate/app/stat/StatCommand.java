package io.fencegate.app.stat;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.output.TextStyle;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fencegate stat}: prints live counters, or serves them to Prometheus. */
@Command(
        name = "stat",
        description = {
            "Print live counters, or serve them to Prometheus.",
            "Reads the memory-mapped counters of the gateway, media driver, sequencer nodes and proxies"
                    + " on this host. Sends them no requests."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate stat gateway",
            "  ROLE             COUNTER                       VALUE",
            "  gateway          state                       SERVING",
            "  gateway          sessions                          1",
            "  gateway          answers ACCEPTED                 12",
            "  $ fencegate stat --metrics 9464",
            "",
            "Exit codes: 0 success; 2 invalid usage, or the counters cannot be read;"
                    + " 3 no matching server is running on this host."
        })
public final class StatCommand implements Callable<Integer> {
    private static final String ROW = "%-16s  %-40s  %24s";
    private static final Pattern ADDRESS = Pattern.compile("(?:(.+):)?(\\d{1,5})");
    private static final int PORT_MAX = 65_535;

    private final Terminal terminal;

    @Mixin
    private StatOptions options;

    @Parameters(
            paramLabel = "ROLE",
            arity = "0..1",
            description = "Show only this role: gateway, driver, sequencer or proxy. Default: all.")
    private String role;

    @Option(names = "--all", description = "Include counters that are zero.")
    private boolean zeros;

    @Option(
            names = "--metrics",
            paramLabel = "[HOST:]PORT",
            description =
                    "Serve the counters to Prometheus at /metrics, and health checks at /health, until Ctrl-C, instead of printing"
                            + " them. HOST defaults to localhost.")
    private String metrics;

    public StatCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        requireRole(role);
        return metrics == null
                ? options.run(terminal, this::read, this::print)
                : options.serve(terminal, role, address(metrics));
    }

    private static InetSocketAddress address(final String text) {
        final Matcher matcher = ADDRESS.matcher(text);
        final int port = matcher.matches() ? Integer.parseInt(matcher.group(2)) : -1;
        final String host = port < 0 || matcher.group(1) == null ? "localhost" : matcher.group(1);
        final InetSocketAddress address = port < 0 || port > PORT_MAX ? null : new InetSocketAddress(host, port);
        if (address == null || address.isUnresolved()) {
            throw new CommandException(
                    ExitCode.USAGE, "invalid address: --metrics " + text + "; expected [HOST:]PORT, for example 9464");
        }
        return address;
    }

    private List<ServerStats> read(final RunningServers running) {
        return running.read().stream()
                .filter(found -> role == null || found.role().equals(role))
                .toList();
    }

    private ExitCode print(final List<ServerStats> stats) {
        final String time = Instant.now().truncatedTo(ChronoUnit.MILLIS).toString();
        if (options.json()) {
            stats.forEach(found -> terminal.print(Json.text(found.json().put("time", time))));
            return ExitCode.DONE;
        }
        terminal.print(terminal.screen().out(TextStyle.BOLD, String.format(ROW, "ROLE", "COUNTER", "VALUE")));
        for (final ServerStats found : stats) {
            final String who = (found.role() + " " + found.name()).strip();
            found.lines(zeros).forEach((counter, value) -> terminal.print(String.format(ROW, who, counter, value)));
        }
        return ExitCode.DONE;
    }

    static void requireRole(final String role) {
        if (role != null && !HealthCheck.ROLES.contains(role)) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "no such role: " + role + "; expected one of " + String.join(", ", HealthCheck.ROLES));
        }
    }
}
