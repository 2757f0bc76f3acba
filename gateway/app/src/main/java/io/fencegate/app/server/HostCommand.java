package io.fencegate.app.server;

import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.HostSlot;
import io.fencegate.assembly.host.HostFiles;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.client.connection.address.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fencegate server}: runs one host of a cluster. */
@Command(
        name = "server",
        description = {
            "Run one host of a production cluster.",
            "Runs this host's sequencer node and gateway member, and with --listen a proxy, until Ctrl-C or SIGTERM."
                    + " Writes are replicated and synced, grants are sealed, and clients must log in. Hosts start in"
                    + " any order."
        },
        footer = {
            "",
            "Example (create runs once, on a; the last command on each host):",
            "  $ fencegate server secret cluster.secret --client app.login",
            "  $ fencegate server create --members a,b,c",
            "  $ fencegate server --members a,b,c --secret cluster.secret",
            "",
            "Exit codes: 0 stopped by Ctrl-C or SIGTERM; 2 invalid usage or configuration, not enough shared memory,"
                    + " directory in use, or the journal was lost or replaced; 3 the sequencer did not register a new"
                    + " journal; 4 a stored file is damaged; 5 internal error or failed disk sync; 6 the shared memory"
                    + " was lost, the disk is full, or the process was paused too long;"
                    + ServerCommand.FORCED_EXIT
        })
public final class HostCommand extends ServerCommand {
    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OwnHost host;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description =
                    "Also run a proxy for Java, Python, Node and Redis clients on this TCP address; sets proxy.listen.")
    private String listen;

    @Mixin
    private CheckWaitOption checkWait;

    private int node;

    public HostCommand(final Terminal terminal) {
        super(terminal, Preset.SERVER);
    }

    @Override
    protected Map<String, String> flags() {
        final Map<String, String> flags = cluster.flags();
        flags.putAll(given(List.of(Settings.PROXY_LISTEN), listen));
        return flags;
    }

    @Override
    protected Configuration withDefaults(final Configuration given, final Path directory) {
        final HostFiles files = new HostFiles(directory);
        final Optional<HostSlot> stored =
                files.slot().or(() -> files.slotBeforeResize(given.get(Settings.CLUSTER_MEMBERS)));
        final Configuration configuration = stored.map(
                        slot -> ClusterSettings.withHosts(given, slot.list().members()))
                .orElse(given);
        node = stored.map(HostSlot::node).orElseGet(() -> host.index(configuration, terminal()));
        if (!ClusterSettings.isUnset(configuration, Settings.METRICS_LISTEN)) {
            return configuration;
        }
        final HostPort own = HostPort.parse(
                "member", configuration.get(Settings.SEQUENCER_MEMBERS).get(node), 0);
        final String bound = configuration.get(Settings.BIND_ADDRESS).orElse(own.host());
        final boolean isBareIpv6 = bound.contains(":") && !bound.startsWith("[");
        return configuration.with(
                Map.of(Settings.METRICS_LISTEN, (isBareIpv6 ? "[" + bound + "]" : bound) + ":" + (own.port() + 1)),
                "server");
    }

    @Override
    protected Plan withOptions(final Plan plan) {
        return plan.withNode(node).withCheckWait(checkWait.given());
    }
}
