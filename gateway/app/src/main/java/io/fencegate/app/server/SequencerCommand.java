package io.fencegate.app.server;

import io.fencegate.app.cli.NodeChoice;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.role.OwnAddress;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.assembly.secret.Admissions;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.core.grant.SealKey;
import io.fencegate.sequencer.login.Admission;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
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
            "  $ fencegate sequencer --node 0 --set sequencer.members=a:9000,b:9000,c:9000",
            "",
            "Exit codes: 0 stopped by Ctrl-C or SIGTERM; 2 invalid usage or configuration, missing key,"
                    + " not enough shared memory, or directory in use; 3 no leader elected;"
                    + " 4 a stored file is damaged; 5 internal error; 6 the cluster or the shared memory was lost."
        })
public final class SequencerCommand extends ServerCommand {
    @Option(
            names = "--node",
            paramLabel = "I",
            converter = NodeChoice.Converter.class,
            description = "Run only node I, counting from 0 in sequencer.members." + NodeChoice.HELP)
    private NodeChoice node;

    @Option(names = "--nodes", paramLabel = "N", description = "Number of sequencer nodes: 1, 3 (default) or 5.")
    private String nodes;

    public SequencerCommand(final Terminal terminal) {
        super(terminal, "sequencer");
    }

    @Override
    protected Map<String, String> flags() {
        return nodes == null ? Map.of() : Map.of(Settings.SEQUENCER_NODES.name(), nodes);
    }

    @Override
    protected ServerEndpoints launch(
            final Configuration configuration, final Path directory, final Components components) {
        final Optional<Pinning> pinning = Pinning.besideGateway(configuration);
        final Path own = DataDirectory.sequencer(directory);
        final SealKey.Source keys = SealKeyFile.configured(configuration)
                .<SealKey.Source>map(file -> file::all)
                .orElseGet(SealKey.Source::of);
        final Admission admission = Admissions.ofSequencer(configuration, terminal());
        final String endpoints;
        if (node == null) {
            endpoints = Sequencers.launch(configuration, own, keys, admission, components);
        } else {
            final int index = node.index(configuration, Settings.SEQUENCER_MEMBERS, terminal());
            final Configuration bound =
                    OwnAddress.awaitOfNode(configuration, Settings.SEQUENCER_MEMBERS, index, components);
            endpoints = Sequencers.launchNode(bound, index, own, keys, admission, components);
        }
        Admissions.report(admission, terminal());
        pinning.map(Pinning::keepOffEventLoopCore).ifPresent(terminal()::printNotice);
        return new ServerEndpoints().with(Settings.CLIENT_SEQUENCER_ENDPOINTS, endpoints);
    }
}
