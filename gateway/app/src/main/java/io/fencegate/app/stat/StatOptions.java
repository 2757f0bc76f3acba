package io.fencegate.app.stat;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.lifecycle.ShutdownSignal;
import io.fencegate.app.output.OutputClosedException;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.Durations;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.directory.DataDirectory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the commands that read counters: the data directory and settings, and the repeat interval. */
final class StatOptions {
    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigurationOptions configuration;

    @Option(
            names = "--watch",
            paramLabel = "TIME",
            arity = "0..1",
            fallbackValue = "1s",
            description = "Repeat at this interval (1s if TIME is omitted) until Ctrl-C.")
    private String interval;

    boolean json() {
        return output.json();
    }

    /**
     * Reads and prints the counters once, or repeatedly with {@code --watch}.
     *
     * @param reader selects and reads the servers
     * @param printer prints them, and returns the exit code for a single run
     * @return the exit code
     * @throws CommandException NOT_REACHABLE if no matching server is running
     */
    int run(
            final Terminal terminal,
            final Function<RunningServers, List<ServerStats>> reader,
            final Function<List<ServerStats>, ExitCode> printer) {
        final Path directory = configuration.directory(terminal);
        final Configuration settings = settings(configuration, terminal, directory);
        if (configuration.printOnly()) {
            ConfigurationOptions.print(settings, terminal, output.json());
            return ExitCode.DONE.code();
        }
        final long intervalMs =
                interval == null ? 0 : Durations.read("--watch", interval, 50).toMillis();
        if (interval == null) {
            return printer.apply(readRunning(reader, settings, directory)).code();
        }
        try (ShutdownSignal shutdown = ShutdownSignal.install()) {
            do {
                printer.apply(readRunning(reader, settings, directory));
            } while (!shutdown.await(intervalMs));
        } catch (final OutputClosedException closed) {
            return ExitCode.DONE.code();
        }
        return ExitCode.DONE.code();
    }

    /**
     * Serves Prometheus metrics until Ctrl-C, whether or not any server is running.
     *
     * @param role the role to report, or null for all
     * @return the exit code
     * @throws CommandException USAGE if the address cannot be bound, or an option for printing was given
     */
    int serve(final Terminal terminal, final String role, final InetSocketAddress address) {
        if (interval != null || output.json() || configuration.printOnly()) {
            throw new CommandException(
                    ExitCode.USAGE, "--metrics cannot be combined with --watch, --json or --print-config");
        }
        final Path directory = configuration.directory(terminal);
        final Configuration settings = settings(configuration, terminal, directory);
        try (ShutdownSignal shutdown = ShutdownSignal.install();
                MetricsServer server = MetricsServer.start(address, HealthCheck.of(settings, directory, role))) {
            terminal.printNotice(
                    "serving metrics: http://" + address.getHostString() + ":" + server.port() + "/metrics");
            shutdown.await();
        } catch (final IOException unusable) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot listen: address=" + address.getHostString() + ":" + address.getPort() + " reason="
                            + unusable.getMessage());
        }
        return ExitCode.DONE.code();
    }

    static Configuration settings(
            final ConfigurationOptions configuration, final Terminal terminal, final Path directory) {
        final Path endpoints = DataDirectory.endpointsFile(directory);
        return configuration.read(
                terminal, Files.isRegularFile(endpoints) ? List.of(Source.published(endpoints)) : List.of(), Map.of());
    }

    private static List<ServerStats> readRunning(
            final Function<RunningServers, List<ServerStats>> reader,
            final Configuration settings,
            final Path directory) {
        final List<ServerStats> stats = reader.apply(RunningServers.of(settings, directory));
        if (stats.isEmpty()) {
            throw new CommandException(
                    ExitCode.NOT_REACHABLE,
                    "no matching server is running on this host: dir=" + directory
                            + "; start one with: fencegate up, or select a running system with --dir or --config");
        }
        return stats;
    }
}
