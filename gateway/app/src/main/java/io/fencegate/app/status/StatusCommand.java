package io.fencegate.app.status;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.PrintingCommand;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.ClientOptions;
import io.fencegate.app.stat.ReportFields;
import io.fencegate.assembly.config.ClientSettings;
import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.client.connection.address.GatewayAddress;
import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.client.relay.ProxyAddresses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fencegate status}: shows every server of a deployment, or those of this host. */
@Command(
        name = "status",
        description = {
            "Show every server, and whether a host may fail.",
            "Asks each sequencer node and gateway over TCP, at the number of its UDP port, and needs no quorum and no"
                    + " login. It waits 2s for a server, unless --timeout is given. LAG is in records for a gateway"
                    + " and in bytes for a sequencer node. TABLE is the use of the fence table, or of the limit on"
                    + " leases. SYNC and COMMIT are the latest times of a disk sync and of a Raft commit. Given"
                    + " the cluster's secret file, as --credentials or in --config, it names the logins that a host lacks.",
            "Given the URL of proxies, it has one of them ask the servers. That needs no quorum either, but any"
                    + " principal's login if the servers require logins.",
            "With --local, it reads the counters of the servers that run or have files in --dir, and sends no requests."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate status --url fencegate://a,b,c",
            "  $ fencegate status --url 'fencegate+tls://a,b,c?ca=ca.crt&credentials=app.login'",
            "  $ fencegate status --local --dir /var/lib/fencegate",
            "",
            "Exit codes: 0 every server is ready; 1 it serves, but a server is slow or not ready; 2 invalid usage,"
                    + " or a refused login;"
                    + " 3 the sequencer or a partition does not serve, or cannot be reached; with --local, a server is not ready, or there is none."
        })
public final class StatusCommand extends PrintingCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Mixin
    private ClientOptions options;

    @Option(
            names = "--local",
            paramLabel = "ROLE",
            arity = "0..1",
            description = "Check only the servers on this host, or only its gateway, driver, sequencer or proxy.")
    private String localRole;

    public StatusCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        return localRole == null ? checkDeployment() : checkHost();
    }

    private int checkHost() {
        final Configuration configuration = options.readLocal(terminal());
        if (options.printOnly()) {
            ConfigurationOptions.print(configuration, terminal(), json());
            return ExitCode.DONE.code();
        }
        final Path directory = options.directory(terminal());
        final List<Server> servers =
                ReportFields.ofDirectory(configuration, directory, localRole.isEmpty() ? null : localRole).stream()
                        .map(Server::local)
                        .toList();
        if (servers.isEmpty()) {
            throw new CommandException(
                    ExitCode.NOT_REACHABLE,
                    "no matching server runs or has files here: dir=" + directory
                            + "; select a system with --dir or --config");
        }
        new StatusPrinter(new Assessment(servers), terminal()).printLocal(json());
        return (servers.stream().allMatch(Server::reportsReady) ? ExitCode.DONE : ExitCode.NOT_REACHABLE).code();
    }

    private int checkDeployment() {
        final Configuration given = options.read(terminal());
        final Optional<ProxyAddresses> proxies = options.proxies(given);
        final Configuration configuration = proxies.isPresent() ? given : ClientSettings.withMembersAsEndpoints(given);
        if (options.printOnly()) {
            ConfigurationOptions.print(configuration, terminal(), json());
            return ExitCode.DONE.code();
        }
        final Assessment assessment = new Assessment(
                proxies.isPresent() ? surveyThrough(proxies.get(), configuration) : survey(configuration),
                ClusterSecret.read(configuration)
                        .or(() -> configuration
                                .get(Settings.CLIENT_CREDENTIALS_FILE)
                                .flatMap(ClusterSecret::read)));
        final StatusPrinter printer = new StatusPrinter(assessment, terminal());
        if (json()) {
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

    private static Duration timeoutOf(final Configuration configuration) {
        return ClusterSettings.isUnset(configuration, Settings.CLIENT_TIMEOUT)
                ? TIMEOUT
                : Duration.ofMillis(configuration.get(Settings.CLIENT_TIMEOUT));
    }

    private List<Server> surveyThrough(final ProxyAddresses proxies, final Configuration configuration) {
        final ProxySurvey survey = new ProxySurvey(proxies, options.readLogin(configuration), timeoutOf(configuration));
        try {
            final List<Server> servers = survey.run();
            survey.problems().forEach(problem -> terminal().printNotice("no status from the proxy " + problem));
            return servers;
        } catch (final IllegalArgumentException unusable) {
            throw new CommandException(ExitCode.USAGE, unusable.getMessage());
        }
    }

    private List<Server> survey(final Configuration configuration) {
        final String nodes = configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS);
        final String channel =
                options.discoversGateways(configuration) ? "" : configuration.get(Settings.CLIENT_GATEWAY_CHANNEL);
        if (nodes.isEmpty() && !channel.contains("aeron:udp")) {
            throw new CommandException(
                    ExitCode.NOT_REACHABLE,
                    "no server with a network address is running in dir=" + options.directory(terminal())
                            + "; pass --url fencegate://HOSTS, or --local on the server's host");
        }
        try {
            return new Survey(ReportSource.ofServers(timeoutOf(configuration)))
                    .run(
                            nodes.isEmpty() ? List.of() : GatewayDiscovery.nodesOf(nodes),
                            channel.isEmpty() ? "" : GatewayAddress.ofChannel(channel));
        } catch (final IllegalArgumentException invalid) {
            throw new CommandException(ExitCode.USAGE, "cannot use a server's address: " + invalid.getMessage());
        }
    }
}
