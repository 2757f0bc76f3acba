package io.fencegate.app.server;

import io.fencegate.app.cli.NodeChoice;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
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
        super(terminal, Preset.GATEWAY);
    }

    @Override
    protected Plan withOptions(final Plan plan) {
        final Configuration configuration = plan.configuration();
        final Plan single = plan.withFloor(floor.floor(configuration), false).withCheckWait(checkWait.given());
        return node == null ? single : single.withNode(node.index(configuration, Settings.GATEWAY_MEMBERS, terminal()));
    }
}
