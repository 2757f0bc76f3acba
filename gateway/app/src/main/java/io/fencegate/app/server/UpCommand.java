package io.fencegate.app.server;

import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.ClusterSize;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.SequencerSize;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.plan.Role;
import io.fencegate.assembly.restore.RestoredUp;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fencegate up}: runs a media driver, a sequencer and the gateways in one process. */
@Command(
        name = "up",
        description = {
            "Run a sequencer, media driver and gateway in one process.",
            "Runs until Ctrl-C or SIGTERM. Other commands find it through its data directory (--dir)."
                    + " With an external tokens.issuer, it runs no sequencer."
                    + " With proxy.listen, it also runs a proxy for Java, Python, Node and Redis clients."
        },
        footer = {
            "",
            "Example (run the second command in another terminal):",
            "  $ fencegate up",
            "  $ fencegate acquire orders",
            "",
            "Exit codes: 0 stopped by Ctrl-C or SIGTERM; 2 invalid usage or configuration, not enough"
                    + " shared memory, directory in use, or a journal was lost or rolled back; 3 no leader elected; 4 a stored file is damaged;"
                    + " 5 internal error or failed disk sync; 6 the cluster or the shared memory was lost,"
                    + " or the disk is full;"
                    + ServerCommand.FORCED_EXIT
        })
public final class UpCommand extends ServerCommand {
    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of sequencer nodes: 1, 3 or 5. Default: as many as the directory has, else 1.")
    private String nodes;

    @Option(
            names = "--gateways",
            paramLabel = "N",
            description = "Number of gateways: 1 (default), or 3 or 5 members of a replicated gateway.")
    private String gateways;

    @Option(
            names = "--partitions",
            paramLabel = "N",
            description = "Number of partitions, 1 (default) to 16. Each has its own gateway, or --gateways members.")
    private String partitions;

    @Mixin
    private FloorOption floor;

    @Option(
            names = "--replace",
            description = "Start a gateway whose journal was lost, copied or rolled back from what is left, with a new"
                    + " token floor. Holders need new leases.")
    private boolean replaces;

    public UpCommand(final Terminal terminal) {
        super(terminal, Preset.UP);
    }

    @Override
    protected Map<String, String> flags() {
        return given(
                List.of(Settings.SEQUENCER_NODES, Settings.GATEWAY_NODES, Settings.GATEWAY_PARTITIONS),
                nodes,
                gateways,
                partitions);
    }

    @Override
    protected Configuration withDefaults(final Configuration configuration, final Path directory) {
        return RestoredUp.withGrantDelay(
                SequencerSize.withDefault(configuration, directory, ClusterSize.ONE), directory);
    }

    @Override
    protected Plan withOptions(final Plan plan) {
        return plan.withFloor(floor.floor(plan.configuration(), replaces), replaces);
    }

    @Override
    protected void onStarted(final Plan plan) {
        terminal()
                .printNotice("up: dir=" + plan.directory() + "; in another terminal try: "
                        + (plan.runs(Role.SEQUENCER) ? "fencegate acquire orders" : "fencegate read orders"));
    }
}
