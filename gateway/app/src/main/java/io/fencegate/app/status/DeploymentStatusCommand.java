package io.fencegate.app.status;

import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.request.ClientOptions;
import io.fencegate.assembly.config.ClientSettings;
import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.output.CommandException;
import io.fencegate.assembly.output.ExitCode;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.client.connection.address.GatewayAddress;
import io.fencegate.client.connection.address.GatewayDiscovery;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code fencegate status}: shows every server of a deployment, from any host. */
@Command(
        name = "status",
        description = {
            "Show every server, and whether a host may fail.",
            "Asks each sequencer node and gateway over TCP, at the number of its UDP port, and needs no quorum and no"
                    + " login. It waits 2s for a server, unless --timeout is given. LAG is in records for a gateway"
                    + " and in bytes for a sequencer node. TABLE is the use of the fence table, or of the limit on"
                    + " leases. SYNC and COMMIT are the latest times of a disk sync and of a Raft commit. Given"
                    + " the cluster's secret file, as --credentials or in --config, it names the logins that a host lacks."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate status --url fencegate://a,b,c",
            "",
            "Exit codes: 0 every server is ready; 1 it serves, but a server is slow or not ready; 2 invalid usage;"
                    + " 3 the sequencer or a partition does not serve, or cannot be reached."
        })
public final class DeploymentStatusCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ClientOptions options;

    public DeploymentStatusCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        final Configuration given = options.read(terminal);
        if (options.proxies(given).isPresent()) {
            throw new CommandException(
                    ExitCode.USAGE, "status asks each server itself, and not a proxy; pass --url fencegate://HOSTS");
        }
        final Configuration configuration = ClientSettings.withMembersAsEndpoints(given);
        if (options.printOnly()) {
            ConfigurationOptions.print(configuration, terminal, output.json());
            return ExitCode.DONE.code();
        }
        final Assessment assessment = new Assessment(
                survey(configuration),
                ClusterSecret.read(configuration)
                        .or(() -> configuration
                                .get(Settings.CLIENT_CREDENTIALS_FILE)
                                .flatMap(ClusterSecret::read)));
        final StatusPrinter printer = new StatusPrinter(assessment, terminal);
        if (output.json()) {
            printer.printJson();
        } else {
            printer.printTable();
        }
        return (switch (assessment.state()) {
                    case HEALTHY -> ExitCode.DONE;
                    case DEGRADED -> ExitCode.REFUSED;
                    case UNAVAILABLE -> ExitCode.NOT_REACHABLE;
                })
                .code();
    }

    private List<Server> survey(final Configuration configuration) {
        final String nodes = configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS);
        final String channel =
                options.discoversGateways(configuration) ? "" : configuration.get(Settings.CLIENT_GATEWAY_CHANNEL);
        if (nodes.isEmpty() && !channel.contains("aeron:udp")) {
            throw new CommandException(
                    ExitCode.NOT_REACHABLE,
                    "no server with a network address is running in dir=" + options.directory(terminal)
                            + "; pass --url fencegate://HOSTS, or use fencegate health on the server's host");
        }
        final Duration timeout = ClusterSettings.isUnset(configuration, Settings.CLIENT_TIMEOUT)
                ? TIMEOUT
                : Duration.ofMillis(configuration.get(Settings.CLIENT_TIMEOUT));
        try {
            return new Survey(timeout)
                    .run(
                            nodes.isEmpty() ? List.of() : GatewayDiscovery.nodesOf(nodes),
                            channel.isEmpty() ? "" : GatewayAddress.ofChannel(channel));
        } catch (final IllegalArgumentException invalid) {
            throw new CommandException(ExitCode.USAGE, "cannot use a server's address: " + invalid.getMessage());
        }
    }
}
