package io.fencegate.app.server;

import io.fencegate.app.cli.NodeChoice;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.ClusterSize;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.SequencerSize;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code fencegate sequencer}: runs all nodes of a sequencer, or one. */
@Command(
        name = "sequencer",
        description = {
            "Run or administer the sequencer, which grants leases.",
            "Without a subcommand, runs all nodes of the Raft cluster in this process, or one node with"
                    + " --node, until Ctrl-C or SIGTERM."
        },
        footer = {
            "",
            "Example, on the first of three machines:",
            "  $ fencegate server create --config fencegate.properties    # only once",
            "  $ fencegate sequencer --node 0 --config fencegate.properties",
            "",
            "Exit codes: 0 stopped by Ctrl-C or SIGTERM; 2 invalid usage or configuration, missing key,"
                    + " not enough shared memory, directory in use, or its log was lost, copied or rolled back; 3 no leader elected;"
                    + " 4 a stored file is damaged; 5 internal error; 6 the cluster or the shared memory was lost,"
                    + " or the disk is full;"
                    + ServerCommand.FORCED_EXIT
        })
public final class SequencerCommand extends ServerCommand {
    @Option(
            names = "--node",
            paramLabel = "I",
            converter = NodeChoice.Converter.class,
            description = "Run only node I, counting from 0 in sequencer.members." + NodeChoice.HELP)
    private NodeChoice node;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of sequencer nodes: 1, 3 or 5. Default: as many as the directory has, else 3.")
    private String nodes;

    public SequencerCommand(final Terminal terminal) {
        super(terminal, Preset.SEQUENCER);
    }

    @Override
    protected Map<String, String> flags() {
        return given(List.of(Settings.SEQUENCER_NODES), nodes);
    }

    @Override
    protected Configuration withDefaults(final Configuration configuration, final Path directory) {
        return SequencerSize.withDefault(configuration, directory, ClusterSize.THREE);
    }

    @Override
    protected Plan withOptions(final Plan plan) {
        return node == null
                ? plan
                : plan.withNode(node.index(plan.configuration(), Settings.SEQUENCER_MEMBERS, terminal()));
    }
}
