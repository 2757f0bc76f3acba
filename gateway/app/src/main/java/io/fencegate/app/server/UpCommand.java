package io.fencegate.app.server;

import io.fencegate.app.proxy.ProxyServer;
import io.fencegate.app.proxy.ProxySettings;
import io.fencegate.app.proxy.ProxyTarget;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.driver.Drivers;
import io.fencegate.assembly.init.StartChecks;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.role.LocalGateways;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.assembly.secret.Admissions;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.sequencer.login.Admission;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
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
                    + " With proxy.listen, it also runs a proxy for Redis clients."
        },
        footer = {
            "",
            "Example (run the second command in another terminal):",
            "  $ fencegate up",
            "  $ fencegate acquire orders",
            "",
            "Exit codes: 0 stopped by Ctrl-C or SIGTERM; 2 invalid usage or configuration, not enough"
                    + " shared memory, directory in use, or a journal was lost or rolled back; 3 no leader elected; 4 a stored file is damaged;"
                    + " 5 internal error or failed disk sync; 6 the cluster or the shared memory was lost."
        })
public final class UpCommand extends ServerCommand {
    @Option(names = "--nodes", paramLabel = "N", description = "Number of sequencer nodes: 1, 3 (default) or 5.")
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
    protected ServerEndpoints launch(
            final Configuration configuration, final Path directory, final Components components) {
        final Optional<Pinning> pinning = Pinning.of(configuration);
        ProxySettings.requireFitForUp(configuration);
        final Optional<ProxyServer> proxy = ProxyServer.of(configuration);
        // 1. Lock and validate the data directory, and find or create the seal key.
        components.add(DataDirectory.lock(directory, "up"));
        final LocalGateways gateways = new LocalGateways(
                configuration, directory, floor.floor(configuration, replaces), replaces, terminal(), components);
        final boolean isExternal = configuration.get(Settings.TOKENS_ISSUER).isExternal();
        final Optional<SealKeyFile> keys = isExternal ? Optional.empty() : Optional.of(keys(configuration, directory));

        // 2. Start the media driver of the gateway and its clients.
        final String aeronDirectory =
                Drivers.launch(configuration, directory, components).aeronDirectoryName();
        final ServerEndpoints endpoints = new ServerEndpoints().with(Settings.CLIENT_AERON_DIRECTORY, aeronDirectory);

        // 3. Start the sequencer, unless tokens are external.
        if (keys.isPresent()) {
            final Admission admission = Admissions.ofSequencer(configuration, terminal());
            final Path state = DataDirectory.sequencer(directory);
            final String ingress = Sequencers.launch(configuration, state, keys.get()::all, admission, components);
            Sequencers.publishIpc(configuration, state, ingress, aeronDirectory);
            endpoints.with(Settings.CLIENT_SEQUENCER_ENDPOINTS, ingress);
            Admissions.report(admission, terminal());
        }

        // 4. Start the gateways, which check in with that sequencer.
        final String sequencer = endpoints.values().getOrDefault(Settings.CLIENT_SEQUENCER_ENDPOINTS.name(), "");
        final StartChecks checks =
                components.add(StartChecks.ofUp(configuration, directory, sequencer, keys, replaces, terminal()));
        endpoints.with(
                Settings.CLIENT_GATEWAY_CHANNEL,
                gateways.launch(aeronDirectory, keys, checks, Pinning.placement(pinning)));
        checks.startReports();

        // 5. Start the proxy, if there is one.
        final Optional<String> listen =
                proxy.map(server -> server.launch(ProxyTarget.of(endpoints), directory, components));
        pinning.map(Pinning::apply).ifPresent(terminal()::printNotice);

        // 6. Publish the endpoints, so that other commands can connect.
        if (isExternal) {
            endpoints.with(Settings.TOKENS_ISSUER, configuration.text(Settings.TOKENS_ISSUER));
        }
        configuration
                .get(Settings.MEMORY_DIRECTORY)
                .ifPresent(memory -> endpoints.with(Settings.MEMORY_DIRECTORY, memory.toString()));
        components.add(endpoints.write(directory));
        // This is no client setting, so only the READY line has it.
        listen.ifPresent(address -> endpoints.with(Settings.PROXY_LISTEN, address));
        terminal()
                .printNotice("up: dir=" + directory + "; in another terminal try: "
                        + (isExternal ? "fencegate read orders" : "fencegate acquire orders"));
        return endpoints;
    }

    private static SealKeyFile keys(final Configuration configuration, final Path directory) {
        return SealKeyFile.configured(configuration).orElseGet(() -> {
            final Path own = DataDirectory.sealKey(directory);
            if (!Files.exists(own)) {
                SealKeyFile.create(own);
            }
            return new SealKeyFile(own);
        });
    }
}
