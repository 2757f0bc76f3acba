package io.fencegate.app.server;

import io.fencegate.app.lifecycle.DataDisk;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.proxy.ProxyServer;
import io.fencegate.app.proxy.ProxySettings;
import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.HostSlot;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.host.HostFiles;
import io.fencegate.assembly.host.HostServer;
import io.fencegate.assembly.host.HostSetup;
import io.fencegate.assembly.init.HostBootstrap;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.restore.FloorReport;
import io.fencegate.assembly.restore.OldHostCheck;
import io.fencegate.assembly.role.OwnAddress;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusReport;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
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
    private List<String> listedHosts;
    private FloorReport floor;
    private boolean awaitsResize;
    private volatile HostServer server;

    public HostCommand(final Terminal terminal) {
        super(terminal, "server");
    }

    @Override
    protected Map<String, String> flags() {
        final Map<String, String> flags = cluster.flags();
        if (listen != null) {
            flags.put(Settings.PROXY_LISTEN.name(), listen);
        }
        return flags;
    }

    @Override
    protected Configuration withDefaults(final Configuration given, final Path directory) {
        floor = new FloorReport(directory);
        listedHosts = given.get(Settings.CLUSTER_MEMBERS);
        final HostFiles files = new HostFiles(directory);
        final Optional<HostSlot> beforeResize = files.slotBeforeResize(given.get(Settings.CLUSTER_MEMBERS));
        awaitsResize = beforeResize.isPresent();
        final Optional<HostSlot> stored = files.slot().or(() -> beforeResize);
        final Configuration configuration = stored.map(
                        slot -> ClusterSettings.withHosts(given, slot.list().members()))
                .orElse(given);
        node = stored.map(HostSlot::node).orElseGet(() -> host.index(configuration, terminal()));
        if (!ClusterSettings.isUnset(configuration, Settings.METRICS_LISTEN)) {
            return configuration;
        }
        final HostPort own =
                HostPort.parse("member", ownAddresses(configuration).get(0), 0);
        final String bound = configuration.get(Settings.BIND_ADDRESS).orElse(own.host());
        final boolean isBareIpv6 = bound.contains(":") && !bound.startsWith("[");
        return configuration.with(
                Map.of(Settings.METRICS_LISTEN, (isBareIpv6 ? "[" + bound + "]" : bound) + ":" + (own.port() + 1)),
                "server");
    }

    @Override
    protected List<String> ownAddresses(final Configuration configuration) {
        return List.of(
                configuration.get(Settings.SEQUENCER_MEMBERS).get(node),
                configuration.get(Settings.GATEWAY_MEMBERS).get(node));
    }

    @Override
    protected void beforeListening(final Configuration configuration, final Components components) {
        if (configuration.get(Settings.SEAL_KEY_FILE).isEmpty()) {
            throw new ConfigurationException("pass --secret with the cluster's secret file. For a new cluster, create"
                    + " it once with: fencegate server secret FILE");
        }
        ProxySettings.requireFitForUp(configuration);
        OwnAddress.awaitOfNode(configuration, Settings.SEQUENCER_MEMBERS, node, components);
    }

    @Override
    List<DataDisk> disks(final Configuration configuration, final Path directory) {
        return List.of(DataDisks.ofMember(configuration, directory, node), DataDisks.ofSequencer(directory));
    }

    @Override
    Map<String, String> statusFields() {
        final Map<String, String> fields = new HashMap<>(server == null ? Map.of() : server.statusFields());
        floor.putInto(fields);
        return fields;
    }

    @Override
    protected ServerEndpoints launch(
            final Configuration configuration, final Path directory, final Components components) {
        final List<String> members = configuration.get(Settings.SEQUENCER_MEMBERS);
        OldHostCheck.start(
                new Site(configuration, directory, OptionalInt.of(node)),
                () -> new HostFiles(directory)
                        .slot()
                        .map(slot -> slot.list().members())
                        .orElse(members),
                components);
        if (awaitsResize) {
            terminal()
                    .printNotice("the cluster keeps its hosts until you run fencegate server resize: members="
                            + String.join(",", members));
        }
        if (!awaitsResize && !listedHosts.isEmpty() && !listedHosts.equals(members)) {
            terminal()
                    .printNotice("the stored list takes the place of --members: members=" + String.join(",", members));
        }
        final List<StatusReport> others = HostChecks.askOthers(members, node);
        if (new HostFiles(directory).slot().isEmpty()) {
            HostChecks.requireSameOrder(members, others);
            HostChecks.requireOwnData(directory, node);
        }
        if (!new HostBootstrap(configuration, directory, node).isMember()) {
            HostChecks.requireSameSecret(ClusterSecret.fingerprint(configuration), others);
        }
        final HostSetup setup =
                new HostSetup(configuration, directory, listedHosts, node, checkWait.duration(), components.listener());
        server = new HostServer(setup, components);
        return server.start(
                ProxyServer.besideServers(configuration).map(proxy -> new ProxyOfHost(proxy, setup, components)));
    }
}
