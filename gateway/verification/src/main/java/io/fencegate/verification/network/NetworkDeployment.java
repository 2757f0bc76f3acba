package io.fencegate.verification.network;

import io.aeron.CncFileDescriptor;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.role.Creation;
import io.fencegate.client.ClientConfig;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.deployment.Addresses;
import io.fencegate.verification.harness.deployment.Evidence;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.host.Clock;
import io.fencegate.verification.harness.host.Disk;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.server.ServerCluster;
import io.fencegate.verification.harness.server.SupervisedServer;
import io.fencegate.verification.harness.server.Supervisor;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Both clusters on their hosts, whose numbers are the members' IDs. Nothing needs cleaning up: processes, links and files
 * all end with the caller's private PID, network and mount namespaces. Not thread-safe.
 */
final class NetworkDeployment {
    /** The proxy's TCP port on the clients' loopback interface. */
    static final int PROXY_PORT = 7379;

    private static final Path ROOT = MountNamespace.ROOT;
    private static final String DRIVER = "driver";

    private final Map<Service, ServerCluster<Member>> clusters = new EnumMap<>(Service.class);
    private final List<Clock> clocks = new ArrayList<>();
    private final Platform platform;
    private final Addresses sequencer;
    private final Addresses gateway;
    private final Network network;
    private final Installation installation;
    private final PackagedDeployment deployment;
    private final SupervisedServer proxy;
    private final Optional<TlsProxies> tlsProxies;
    private final SupervisedServer driver;

    /**
     * What a deployment runs on.
     *
     * @param hasFakeClocks whether members run under libfaketime
     * @param hasTunnels whether all traffic goes through WireGuard
     * @param images the directory for the members' disk images, or null for tmpfs
     * @param installation how the JVMs are tuned
     */
    record Platform(boolean hasFakeClocks, boolean hasTunnels, Path images, Installation.Kind installation) {}

    /**
     * Creates hosts and disks, but starts no server.
     *
     * @param size the number of hosts
     * @param settings further settings of all members, by name
     */
    NetworkDeployment(final int size, final Platform platform, final Map<String, String> settings) {
        this.platform = platform;
        sequencer = Service.SEQUENCER.addresses(size);
        gateway = Service.GATEWAY.addresses(size);
        network = new Network(size, platform.hasTunnels());
        installation = new Installation(ROOT.resolve("product"), Installation.checkout(), platform.installation());
        deployment = new PackagedDeployment(installation, ROOT, false);
        for (int host = 0; host < size; host++) {
            clocks.add(new Clock(ROOT.resolve("clock" + host)));
        }
        for (final Service service : Service.values()) {
            final List<String> options = options(service, settings);
            final List<Member> members =
                    hosts().stream().map(host -> member(service, host, options)).toList();
            clusters.put(
                    service,
                    new ServerCluster<>(
                            service.toString(), members, host -> aeronDirectory(service.toString() + host)));
        }
        proxy = deployment.proxy(
                "proxy", sequencer, gateway.gatewayChannels(), List.of("--listen=127.0.0.1:" + PROXY_PORT));
        tlsProxies = platform.hasTunnels()
                ? Optional.empty()
                : Optional.of(new TlsProxies(network, deployment, sequencer, gateway.gatewayChannels()));
        driver = deployment.server(DRIVER, "driver", directories(DRIVER));
    }

    private List<String> options(final Service service, final Map<String, String> overrides) {
        final Map<String, String> settings = new HashMap<>();
        settings.put(service + ".members", (service == Service.GATEWAY ? gateway : sequencer).members());
        // With the defaults, a light load would never lead to a snapshot or a purge.
        settings.put(service + ".snapshot.length", "1m");
        settings.put(service + ".log.budget", "4m");
        if (service == Service.GATEWAY) {
            settings.put(Settings.CLIENT_SEQUENCER_ENDPOINTS.name(), sequencer.sequencerEndpoints());
            settings.put(Settings.JOURNAL_DURABILITY.name(), "replicated");
        }
        settings.putAll(overrides);
        return deployment.options(settings);
    }

    private Member member(final Service service, final int host, final List<String> options) {
        final String name = service.toString() + host;
        final List<String> launcher =
                installation.command(platform.hasFakeClocks() ? clock(host).environment() : List.of(), List.of());
        // As under systemd, each member has its own session, which the kernel schedules as a group.
        final List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(Network.enter(host));
        if (service == Service.GATEWAY) {
            // As in its unit, init precedes every start. The gateway then takes over the shell's process ID.
            final String words = launcher.stream().map(Shell::quote).collect(Collectors.joining(" "));
            final String script = "%1$s init \"$@\" >&2 && exec %1$s gateway \"$@\"".formatted(words);
            command.addAll(List.of("sh", "-c", script, name));
        } else {
            command.addAll(launcher);
            command.add(service.toString());
        }
        command.addAll(List.of("--node", Integer.toString(host)));
        command.addAll(directories(name));
        command.addAll(options);
        final Disk disk = new Disk(ROOT.resolve(name), platform.images());
        if (service == Service.SEQUENCER && host == 0) {
            new Creation(disk.root()).request();
        }
        final Path directory = disk.root().resolve(service + "/node" + host);
        return supervisor().add(new Member(host, disk, directory, deployment.logs(), command, List.of()));
    }

    /** Creates a server's directory for shared memory, and returns the options that name it and the data directory. */
    private static List<String> directories(final String name) {
        Shell.run("mkdir", "-p", memory(name).toString());
        return List.of(
                "--dir", ROOT.resolve(name).toString(), "--set", Settings.MEMORY_DIRECTORY.name() + "=" + memory(name));
    }

    private static Path memory(final String name) {
        return ROOT.resolve("memory").resolve(name);
    }

    /** Returns the directory of a server's media driver, which may not exist yet. */
    private static Path aeronDirectory(final String name) {
        // A gateway's member checks in through a second driver, which is like a command's.
        final File[] found = memory(name)
                .toFile()
                .listFiles(entry -> !entry.getName().startsWith("fencegate-command-")
                        && new File(entry, CncFileDescriptor.CNC_FILE).exists());
        return found == null || found.length == 0 ? memory(name) : found[0].toPath();
    }

    /** Returns the settings of a client that knows every member. The {@link #driver} must be ready. */
    ClientConfig clientConfig() {
        return ClientConfig.of(aeronDirectory(DRIVER).toString())
                .withSequencer(sequencer.sequencerEndpoints(), Network.clientEgress())
                .withGateway(gateway.gatewayChannels());
    }

    /** Waits until every member has joined and committed what any has now. */
    void awaitCaughtUp() {
        final Map<Service, Long> positions = new EnumMap<>(Service.class);
        for (final Service service : Service.values()) {
            positions.put(service, cluster(service).commitPosition());
        }
        deployment.await(
                "every member to join and catch up",
                () -> positions.keySet().stream()
                        .allMatch(service -> cluster(service).isHealthy(positions.get(service))));
    }

    /** Prints each member's state, and saves its threads beside its log. */
    void diagnose(final Terminal terminal) {
        for (final ServerCluster<Member> cluster : clusters.values()) {
            for (final Member member : cluster.members()) {
                terminal.printNotice(member + " alive=" + member.isAlive() + " ready=" + member.isReady() + " "
                        + cluster.status(member.id()));
            }
        }
        Evidence.dumpThreads(members(), deployment.logs());
    }

    Supervisor supervisor() {
        return deployment.supervisor();
    }

    /** Returns the media driver of the Java clients. */
    SupervisedServer driver() {
        return driver;
    }

    /** Returns the proxy, which runs on the clients' host. */
    SupervisedServer proxy() {
        return proxy;
    }

    /** Returns the proxies of the Java clients. There are none if all traffic has to go through tunnels. */
    Optional<TlsProxies> tlsProxies() {
        return tlsProxies;
    }

    /** Returns the numbers of all hosts. */
    List<Integer> hosts() {
        return IntStream.range(0, sequencer.size()).boxed().toList();
    }

    /** Returns the members of both clusters. */
    List<Member> members() {
        return clusters.values().stream()
                .flatMap(cluster -> cluster.members().stream())
                .toList();
    }

    /** Returns the members of one cluster, by host. */
    List<Member> members(final Service service) {
        return cluster(service).members();
    }

    ServerCluster<Member> cluster(final Service service) {
        return clusters.get(service);
    }

    Clock clock(final int host) {
        return clocks.get(host);
    }

    Network network() {
        return network;
    }
}
