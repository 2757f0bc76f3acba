package io.fencegate.verification.network;

import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.ClientConfig;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.host.Clock;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.server.ServerCluster;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Both clusters on their hosts. Nothing needs cleaning up: processes, links and files all end with the caller's private
 * PID, network and mount namespaces. Not thread-safe.
 */
public final class Deployment {
    /** Holds every file of a run, on a tmpfs that only the run can see. */
    public static final Path ROOT = Path.of("/run/fencegate");

    /** The proxy's TCP port on the clients' loopback interface. */
    public static final int PROXY_PORT = 7379;

    private static final Path DRIVER_MEMORY = ROOT.resolve("memory/driver");

    private final Map<Service, ServerCluster<Member>> clusters = new EnumMap<>(Service.class);
    private final List<Clock> clocks = new ArrayList<>();
    private final int size;
    private final Network network;
    private final Installation installation;
    private final SupervisedServer proxy;
    private final SupervisedServer driver;

    /**
     * What a deployment runs on.
     *
     * @param hasFakeClocks whether members run under libfaketime
     * @param hasTunnels whether all traffic goes through WireGuard
     * @param images the directory for the members' disk images, or null for tmpfs
     * @param installation how the JVMs are tuned
     */
    public record Platform(boolean hasFakeClocks, boolean hasTunnels, Path images, Installation.Kind installation) {}

    /**
     * Creates hosts and disks, but starts no server.
     *
     * @param size the number of hosts
     * @param settings further settings of all members, by name
     */
    public Deployment(final int size, final Platform platform, final Map<String, String> settings) {
        this.size = size;
        mountRoot();
        network = new Network(size, platform.hasTunnels());
        installation = new Installation(ROOT.resolve("product"), Installation.checkout(), platform.installation());
        SealKeyFile.create(DataDirectory.sealKey(ROOT));
        for (int host = 0; host < size; host++) {
            clocks.add(new Clock(ROOT.resolve("clock" + host)));
        }
        for (final Service service : Service.values()) {
            final List<Member> all = new ArrayList<>();
            for (int host = 0; host < size; host++) {
                final List<String> launcher = installation.command(
                        platform.hasFakeClocks() ? clock(host).environment() : List.of(), List.of());
                all.add(new Member(service, host, ROOT, launcher, options(service, settings), platform.images()));
            }
            clusters.put(service, new ServerCluster<>(service.toString(), all, host -> all.get(host).aeronDirectory()));
        }
        proxy = besideClients(
                "proxy",
                "--listen=127.0.0.1:" + PROXY_PORT,
                "--set=client.sequencer.endpoints=" + sequencerEndpoints(),
                "--set=client.gateway.channel=" + gatewayChannels());
        Shell.run("mkdir", "-p", DRIVER_MEMORY.toString());
        driver = besideClients("driver", "--set=" + Settings.MEMORY_DIRECTORY.name() + "=" + DRIVER_MEMORY);
    }

    /** Like a member, it has its own session. In the clients' session, it would starve on a busy machine. */
    private SupervisedServer besideClients(final String name, final String... options) {
        final List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(installation.command(List.of(), List.of(name, "--dir=" + ROOT.resolve(name))));
        command.addAll(List.of(options));
        return new SupervisedServer(name, ROOT.resolve("log"), command, List.of());
    }

    /** Creates {@link #ROOT}, and shared memory that only the run can see. */
    public static void mountRoot() {
        Shell.run("mount", "-t", "tmpfs", "run", "/run");
        Shell.run("mount", "-t", "tmpfs", "shm", "/dev/shm");
        Shell.run("mkdir", ROOT.toString());
    }

    private List<String> options(final Service service, final Map<String, String> overrides) {
        final Map<String, String> settings = new TreeMap<>();
        settings.put(Settings.SEAL_KEY_FILE.name(), DataDirectory.sealKey(ROOT).toString());
        settings.put(service + ".members", join(host -> service.endpoint(host, 0)));
        // With the defaults, a light load would never lead to a snapshot or a purge.
        settings.put(service + ".snapshot.length", "1m");
        settings.put(service + ".log.budget", "4m");
        if (service == Service.GATEWAY) {
            settings.put(Settings.CLIENT_SEQUENCER_ENDPOINTS.name(), sequencerEndpoints());
            settings.put(Settings.JOURNAL_DURABILITY.name(), "replicated");
        }
        settings.putAll(overrides);
        return settings.entrySet().stream()
                .flatMap(setting -> Stream.of("--set", setting.getKey() + "=" + setting.getValue()))
                .toList();
    }

    /** Returns the settings of a client that knows every member. The {@link #driver} must be ready. */
    public ClientConfig clientConfig() {
        return ClientConfig.of(Member.aeronDirectory(DRIVER_MEMORY).toString())
                .withSequencer(sequencerEndpoints(), "aeron:udp?endpoint=" + Network.address(Network.CLIENTS) + ":0")
                .withGateway(gatewayChannels());
    }

    private String sequencerEndpoints() {
        return join(host -> host + "=" + Service.SEQUENCER.endpoint(host, 0));
    }

    private String gatewayChannels() {
        return join(host -> "aeron:udp?endpoint=" + Service.GATEWAY.endpoint(host, 0) + "|control="
                + Service.GATEWAY.endpoint(host, 1));
    }

    /** Returns the media driver of the Java clients. */
    public SupervisedServer driver() {
        return driver;
    }

    /** Returns the proxy, which runs on the clients' host. */
    public SupervisedServer proxy() {
        return proxy;
    }

    /** Returns one line for each member. */
    public List<String> describe() {
        final List<String> lines = new ArrayList<>();
        clusters.forEach((service, cluster) -> cluster.members().forEach(
                member -> lines.add(member + " alive=" + member.isAlive() + " ready=" + member.isReady() + " "
                        + cluster.status(member.host()))));
        return lines;
    }

    /** Returns the numbers of all hosts. */
    public List<Integer> hosts() {
        return IntStream.range(0, size).boxed().toList();
    }

    /** Returns the members of both clusters. */
    public List<Member> members() {
        return clusters.values().stream()
                .flatMap(cluster -> cluster.members().stream())
                .toList();
    }

    /** Returns the members of one cluster, by host. */
    public List<Member> members(final Service service) {
        return cluster(service).members();
    }

    /** Returns a cluster. */
    public ServerCluster<Member> cluster(final Service service) {
        return clusters.get(service);
    }

    /** Returns a host's clock. */
    public Clock clock(final int host) {
        return clocks.get(host);
    }

    /** Returns the network. */
    public Network network() {
        return network;
    }

    /** Returns the product that the members run. */
    public Installation installation() {
        return installation;
    }

    private String join(final IntFunction<String> part) {
        return IntStream.range(0, size).mapToObj(part).collect(Collectors.joining(","));
    }
}
