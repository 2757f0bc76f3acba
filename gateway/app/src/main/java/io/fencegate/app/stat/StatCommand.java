package io.fencegate.app.stat;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.PrintingCommand;
import io.fencegate.app.lifecycle.ShutdownSignal;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.OutputClosedException;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.output.TextStyle;
import io.fencegate.app.request.Durations;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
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
public final class StatCommand extends PrintingCommand {
    private static final String ROW = "%-16s  %-40s  %24s";
    private static final Pattern ADDRESS = Pattern.compile("(?:(.+):)?(\\d{1,5})");
    private static final int PORT_MAX = 65_535;

    @Mixin
    private ConfigurationOptions options;

    @Option(
            names = "--watch",
            paramLabel = "TIME",
            arity = "0..1",
            fallbackValue = "1s",
            description = "Repeat at this interval (1s if TIME is omitted) until Ctrl-C.")
    private String interval;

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
        super(terminal);
    }

    @Override
    public Integer call() {
        if (metrics != null && (interval != null || json() || options.printOnly())) {
            throw new CommandException(
                    ExitCode.USAGE, "--metrics cannot be combined with --watch, --json or --print-config");
        }
        return options.run(terminal(), json(), options.readLocal(terminal()), configuration -> {
            final HealthCheck servers = HealthCheck.of(configuration, options.directory(terminal()), role);
            if (metrics != null) {
                serve(servers, address(metrics));
            } else if (interval != null) {
                watch(servers, Durations.read("--watch", interval, 50).toMillis());
            } else {
                print(servers.read());
            }
            return ExitCode.DONE.code();
        });
    }

    private void serve(final HealthCheck servers, final InetSocketAddress address) {
        try (ShutdownSignal shutdown = ShutdownSignal.install();
                MetricsServer server = MetricsServer.start(address, servers)) {
            terminal()
                    .printNotice(
                            "serving metrics: http://" + address.getHostString() + ":" + server.port() + "/metrics");
            shutdown.await();
        } catch (final IOException unusable) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot listen: address=" + address.getHostString() + ":" + address.getPort() + " reason="
                            + unusable.getMessage());
        }
    }

    private void watch(final HealthCheck servers, final long intervalMs) {
        try (ShutdownSignal shutdown = ShutdownSignal.install()) {
            do {
                print(servers.read());
            } while (!shutdown.await(intervalMs));
        } catch (final OutputClosedException closed) {
            // The reader of a pipe has seen enough.
        }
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

    private void print(final List<ServerStats> stats) {
        if (stats.isEmpty()) {
            throw new CommandException(
                    ExitCode.NOT_REACHABLE,
                    "no matching server is running on this host: dir=" + options.directory(terminal())
                            + "; start one with: fencegate up, or select a running system with --dir or --config");
        }
        final String time = Instant.now().truncatedTo(ChronoUnit.MILLIS).toString();
        if (json()) {
            stats.forEach(found -> terminal().print(Json.text(found.json().put("time", time))));
            return;
        }
        terminal().print(terminal().screen().out(TextStyle.BOLD, String.format(ROW, "ROLE", "COUNTER", "VALUE")));
        for (final ServerStats found : stats) {
            final String who = (found.role() + " " + found.name()).strip();
            found.lines(zeros).forEach((counter, value) -> terminal().print(String.format(ROW, who, counter, value)));
        }
    }
}
