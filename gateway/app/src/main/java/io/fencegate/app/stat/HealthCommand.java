package io.fencegate.app.stat;

import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fencegate health}: checks that the servers on this host are ready. */
@Command(
        name = "health",
        description = {
            "Check that the servers on this host are ready.",
            "Checks every server that runs, or that has files in the data directory. Sends them no requests."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate health gateway",
            "  gateway READY",
            "",
            "Exit codes: 0 all are ready; 2 invalid usage, or the counters cannot be read;"
                    + " 3 one is not ready, or there is none."
        })
public final class HealthCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigurationOptions options;

    @Parameters(
            paramLabel = "ROLE",
            arity = "0..1",
            description = "Check only this role: gateway, driver, sequencer or proxy. Default: all.")
    private String role;

    @Option(names = "--live", description = "Check only that they run, even if they do not serve yet.")
    private boolean isLiveEnough;

    public HealthCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        StatCommand.requireRole(role);
        final Path directory = options.directory(terminal);
        final Configuration settings = StatOptions.settings(options, terminal, directory);
        if (options.printOnly()) {
            ConfigurationOptions.print(settings, terminal, output.json());
            return ExitCode.DONE.code();
        }
        final HealthCheck check = HealthCheck.of(settings, directory, role);
        final List<ServerHealth> servers = check.evaluate(check.read());
        for (final ServerHealth server : servers) {
            terminal.print(output.json() ? Json.text(server.json()) : server.title() + " " + server.state());
        }
        if (servers.isEmpty()) {
            terminal.printNotice("no matching server runs or has files here: dir=" + directory
                    + "; select a system with --dir or --config");
        }
        return (HealthCheck.passes(servers, isLiveEnough) ? ExitCode.DONE : ExitCode.NOT_REACHABLE).code();
    }
}
