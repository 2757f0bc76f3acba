package io.fencegate.app.server;

import io.fencegate.app.cli.NodeChoice;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.driver.DriverFiles;
import io.fencegate.assembly.driver.Drivers;
import io.fencegate.assembly.init.StartChecks;
import io.fencegate.assembly.output.CommandException;
import io.fencegate.assembly.output.ExitCode;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.role.GatewayMembers;
import io.fencegate.assembly.role.Gateways;
import io.fencegate.assembly.role.OwnAddress;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.journal.Floor;
import io.fencegate.storage.Gateway;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fencegate gateway}: runs a single gateway, or one member of a replicated gateway. */
@Command(
        name = "gateway",
        description = {
            "Run a gateway, which checks tokens and journals writes.",
            "A single gateway needs a running media driver with the same --dir (or aeron.dir). With --node, runs one"
                    + " member of a replicated gateway, which has its own." + " Runs until Ctrl-C or SIGTERM."
        },
        footer = {
            "",
            "Example (init creates the journal of a new gateway):",
            "  $ fencegate init --dir /var/lib/fencegate --config gateway.properties",
            "  $ fencegate gateway --dir /var/lib/fencegate --config gateway.properties",
            "",
            "Example, on the second of three machines:",
            "  $ fencegate gateway --node 1 --dir /var/lib/fencegate --config gateway.properties",
            "",
            "Exit codes: 0 stopped by Ctrl-C or SIGTERM; 2 invalid usage or configuration, not enough"
                    + " shared memory, directory in use, the journal was rolled back, or the partition has another one; 4 the journal is damaged;"
                    + " 5 internal error or failed disk sync; 6 media driver not running or lost, shared memory"
                    + " deleted, or a member was paused too long."
        })
public final class GatewayCommand extends ServerCommand {
    @Option(
            names = "--node",
            paramLabel = "I",
            converter = NodeChoice.Converter.class,
            description = "Run member I of a replicated gateway, counting from 0 in gateway.members." + NodeChoice.HELP)
    private NodeChoice node;

    @Mixin
    private FloorOption floor;

    @Mixin
    private CheckWaitOption checkWait;

    public GatewayCommand(final Terminal terminal) {
        super(terminal, "gateway");
    }

    @Override
    protected Map<String, String> flags() {
        return Map.of();
    }

    @Override
    protected ServerEndpoints launch(
            final Configuration configuration, final Path directory, final Components components) {
        PartitionDirectories.requireOneGateway(directory);
        if (node != null) {
            final int index = node.index(configuration, Settings.GATEWAY_MEMBERS, terminal());
            final GatewayMembers member = GatewayMembers.one(
                    OwnAddress.awaitOfNode(configuration, Settings.GATEWAY_MEMBERS, index, components),
                    directory,
                    terminal(),
                    index);
            final Optional<Pinning> pinning = Pinning.ofMember(configuration, index);
            final StartChecks checks = checks(configuration, components);
            final String channel = member.launch(
                    SealKeyFile.configured(configuration),
                    floor.floor(configuration),
                    checks,
                    Pinning.placement(pinning),
                    components);
            checks.startReports();
            pinning.map(Pinning::apply).ifPresent(terminal()::printNotice);
            return new ServerEndpoints().with(Settings.CLIENT_GATEWAY_CHANNEL, channel);
        }
        if (Settings.isReplicated(configuration)) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "a replicated gateway runs one process for each member; pass --node I,"
                            + " or run all members here with: fencegate up --gateways 3");
        }
        GatewayDirectory.requireSingle(directory);
        final Optional<Pinning> pinning = Pinning.ofSingle(configuration);
        final String aeronDirectory =
                Drivers.directory(configuration, directory).toString();
        final Optional<SealKeyFile> keys = SealKeyFile.configured(configuration);
        final StartChecks checks = checks(configuration, components);
        final Floor checked = checks.beforeStart(configuration, directory, List.of(), floor.floor(configuration));
        final Gateway gateway =
                Gateways.launch(configuration, directory, aeronDirectory, keys, checked, terminal(), components);
        checks.onStarted(configuration, directory, OptionalInt.empty(), gateway::position, gateway::fenceHighest);
        Gateways.report(gateway, configuration, keys.isPresent(), terminal());
        checks.startReports();
        DriverFiles.watchShared(Path.of(aeronDirectory), components);
        pinning.map(Pinning::apply).ifPresent(terminal()::printNotice);
        return new ServerEndpoints()
                .with(Settings.CLIENT_AERON_DIRECTORY, aeronDirectory)
                .with(Settings.CLIENT_GATEWAY_CHANNEL, Gateways.CHANNEL);
    }

    private StartChecks checks(final Configuration configuration, final Components components) {
        return components.add(StartChecks.ofGateway(configuration, checkWait.duration(), terminal()));
    }
}
