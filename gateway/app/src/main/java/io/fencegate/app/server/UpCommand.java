package io.fencegate.app.server;

import io.fencegate.app.lifecycle.DataDisk;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.proxy.ProxyServer;
import io.fencegate.app.proxy.ProxySettings;
import io.fencegate.app.proxy.ProxyTarget;
import io.fencegate.assembly.Deployment;
import io.fencegate.assembly.config.ClusterSize;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.restore.RestoredUp;
import io.fencegate.assembly.role.SequencerSize;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        super(terminal, "up");
    }

    @Override
    protected Map<String, String> flags() {
        final Map<String, String> flags = new HashMap<>();
        if (nodes != null) {
            flags.put(Settings.SEQUENCER_NODES.name(), nodes);
        }
        if (gateways != null) {
            flags.put(Settings.GATEWAY_NODES.name(), gateways);
        }
        if (partitions != null) {
            flags.put(Settings.GATEWAY_PARTITIONS.name(), partitions);
        }
        return flags;
    }

    @Override
    protected Configuration withDefaults(final Configuration configuration, final Path directory) {
        return RestoredUp.withGrantDelay(
                SequencerSize.withDefault(configuration, directory, ClusterSize.ONE), directory);
    }

    @Override
    List<DataDisk> disks(final Configuration configuration, final Path directory) {
        return configuration.get(Settings.TOKENS_ISSUER).isExternal()
                ? List.of()
                : List.of(DataDisks.ofSequencer(directory));
    }

    @Override
    protected ServerEndpoints launch(
            final Configuration configuration, final Path directory, final Components components) {
        ProxySettings.requireFitForUp(configuration);
        final Optional<Deployment.ProxyLauncher> proxy = ProxyServer.of(configuration)
                .map(ProxyServer::withoutGradualClose)
                .map(server -> servers -> server.launch(ProxyTarget.of(servers), directory, components));
        final ServerEndpoints endpoints = new Deployment(configuration, directory, components)
                .startAll(floor.floor(configuration, replaces), replaces, proxy);
        final boolean isExternal = configuration.get(Settings.TOKENS_ISSUER).isExternal();
        terminal()
                .printNotice("up: dir=" + directory + "; in another terminal try: "
                        + (isExternal ? "fencegate read orders" : "fencegate acquire orders"));
        return endpoints;
    }
}
