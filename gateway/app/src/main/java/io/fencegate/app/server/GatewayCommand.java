package io.fencegate.app.server;

import io.fencegate.app.cli.NodeChoice;
import io.fencegate.app.lifecycle.DataDisk;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.Deployment;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.process.Components;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
                    + " deleted, or a member was paused too long or its disk is full;"
                    + ServerCommand.FORCED_EXIT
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
    protected List<String> ownAddresses(final Configuration configuration) {
        return node == null
                ? configuration.get(Settings.GATEWAY_UDP_REQUESTS).stream().toList()
                : node.entry(configuration, Settings.GATEWAY_MEMBERS, terminal()).stream()
                        .toList();
    }

    @Override
    List<DataDisk> disks(final Configuration configuration, final Path directory) {
        if (node == null) {
            // A single gateway serves on a full disk.
            return List.of();
        }
        final int index = node.index(configuration, Settings.GATEWAY_MEMBERS, terminal());
        return List.of(DataDisks.ofMember(configuration, directory, index));
    }

    @Override
    protected ServerEndpoints launch(
            final Configuration configuration, final Path directory, final Components components) {
        final Deployment deployment = new Deployment(configuration, directory, components);
        if (node == null) {
            return deployment.startGateway(floor.floor(configuration), checkWait.given());
        }
        final int index = node.index(configuration, Settings.GATEWAY_MEMBERS, terminal());
        return deployment.startMember(index, floor.floor(configuration), checkWait.given());
    }
}
