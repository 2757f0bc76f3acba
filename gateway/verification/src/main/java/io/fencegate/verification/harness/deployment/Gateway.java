package io.fencegate.verification.harness.deployment;

import io.fencegate.assembly.config.Settings;
import io.fencegate.core.grant.Partition;
import io.fencegate.verification.combined.model.PartitionModel;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.host.Disk;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A single or replicated gateway on loopback, whose processes each have a disk. Not thread-safe. */
public final class Gateway implements AutoCloseable {
    /**
     * Below half the disk reserve, where a member's journal is full too, but above the 128 MiB without which its archive
     * does not start.
     */
    public static final long LOW_SPACE_BYTES = 300 << 20;

    /** On a busy machine the sequencer may respond late, and a server would then start unchecked. */
    static final List<String> PATIENTLY = List.of("--check-wait", "2m");

    private static final String RESERVE = "1g";

    private static final int PORTS_PER_MEMBER = 10;
    private static final int METRICS_PORT_OFFSET = 8;

    private final List<Node> nodes = new ArrayList<>();
    private final List<String> options;
    private final Product product;
    private final Partition partition;
    private final boolean usesInit;
    private final int size;
    private final int port;

    /** Null for a replicated gateway, whose members have their own. */
    private final SupervisedServer driver;

    /**
     * A single gateway's process, or a member.
     *
     * @param process its process
     * @param disk its data directory
     * @param data the directory that has all of its state
     * @param journal its journal
     */
    public record Node(SupervisedServer process, Disk disk, Path data, Path journal) {}

    /**
     * What a gateway is started with.
     *
     * @param name the prefix of its processes and disks
     * @param partition the partition that it serves
     * @param size 1, or the number of members
     * @param port its first port
     * @param isNew whether its first start creates the journal
     * @param settings further settings, by name
     */
    public record Layout(String name, int partition, int size, int port, boolean isNew, Map<String, String> settings) {}

    /** Mounts empty disks, but starts nothing. */
    public Gateway(final Product product, final Layout layout) {
        this(product, layout, PartitionModel.COUNT, false);
    }

    /**
     * Like {@link #Gateway(Product, Layout)}.
     *
     * @param partitions their number
     * @param usesInit whether it checks in with the sequencer. {@code fencegate init} then precedes every start, in
     *     place of a first {@code --floor 0}, and {@code metrics.listen} is probed after it.
     */
    public Gateway(final Product product, final Layout layout, final int partitions, final boolean usesInit) {
        this.product = product;
        this.usesInit = usesInit;
        partition = new Partition(layout.partition(), partitions);
        size = layout.size();
        port = layout.port();
        options = optionsOf(layout);
        for (int i = 0; i < size; i++) {
            final String name = layout.name() + (isReplicated() ? "-member" + i : "");
            final Disk disk = new Disk(product.root().resolve(name));
            final List<Object> args = new ArrayList<>(List.of("gateway", "--dir", disk.root()));
            if (isReplicated()) {
                args.addAll(List.of("--node", i));
            }
            if (usesInit) {
                args.addAll(List.of("--set", Settings.METRICS_LISTEN.name() + "=" + endpoint(i, METRICS_PORT_OFFSET)));
                args.addAll(PATIENTLY);
            }
            final List<String> floor = layout.isNew() && i == 0 && !usesInit ? List.of("--floor", "0") : List.of();
            final Path data = disk.root().resolve(isReplicated() ? "gateway" : "journal");
            final Path journal = isReplicated() ? data.resolve("node" + i + "/journal") : data;
            nodes.add(new Node(product.server(name, args, options, floor), disk, data, journal));
        }
        final List<Object> driverArgs =
                List.of("driver", "--dir", nodes.get(0).disk.root());
        driver = isReplicated() ? null : product.server(layout.name() + "-driver", driverArgs, options, List.of());
    }

    private List<String> optionsOf(final Layout layout) {
        final Map<String, String> settings = new TreeMap<>(layout.settings());
        settings.put(Settings.GATEWAY_PARTITION.name(), partition.toString());
        settings.put(Settings.JOURNAL_FREE_FLOOR.name(), RESERVE);
        if (usesInit) {
            settings.put(Settings.CLIENT_SEQUENCER_ENDPOINTS.name(), "0=" + Product.SEQUENCER);
        }
        if (isReplicated()) {
            settings.put(Settings.JOURNAL_DURABILITY.name(), "replicated");
            settings.put(Settings.GATEWAY_MEMBERS.name(), join(member -> endpoint(member, 0)));
        } else {
            settings.put(Settings.GATEWAY_UDP_REQUESTS.name(), endpoint(0, 0));
            settings.put(Settings.GATEWAY_UDP_RESPONSES.name(), endpoint(0, 1));
        }
        final Stream<String> own =
                settings.entrySet().stream().map(setting -> setting.getKey() + "=" + setting.getValue());
        return Stream.concat(own, Stream.of(product.sealKey()))
                .flatMap(setting -> Stream.of("--set", setting))
                .toList();
    }

    /** Returns its share of the names. */
    public Partition partition() {
        return partition;
    }

    /** Returns whether it has members. */
    public boolean isReplicated() {
        return size > 1;
    }

    /** Returns its one process, or its members. */
    public List<Node> nodes() {
        return nodes;
    }

    /** Returns its settings, as options of a command. */
    public List<String> options() {
        return options;
    }

    /** Returns its part of a connection string. */
    public String addresses() {
        return join(member -> endpoint(member, 0));
    }

    /** Returns its Aeron channels. */
    public String channel() {
        return join(member -> channelOf(port + member * PORTS_PER_MEMBER));
    }

    /** Returns the Aeron channel of the single gateway or member that has a first port. */
    public static String channelOf(final int port) {
        return "aeron:udp?endpoint=127.0.0.1:" + port + "|control=127.0.0.1:" + (port + 1);
    }

    /** Starts every process that is down, and waits until all are ready. */
    public void start() {
        final List<Node> down =
                nodes.stream().filter(node -> usesInit && node.process.isDown()).toList();
        // The member that has an imported journal must register it before member 0 asks for a new one.
        down.stream()
                .sorted(Comparator.comparing(node -> Files.notExists(node.journal)))
                .forEach(node -> product.run(initArguments(node)));
        startDriver();
        product.supervisor().start(nodes.stream().map(Node::process).toList());
        for (final Node node : down) {
            final String metrics = endpoint(nodes.indexOf(node), METRICS_PORT_OFFSET);
            product.await(node.process + " to be healthy at " + metrics, () -> MetricsProbe.isHealthy(metrics));
        }
    }

    void startDriver() {
        if (driver != null) {
            product.supervisor().start(List.of(driver));
        }
    }

    Object[] initArguments(final Node node) {
        final List<Object> member = isReplicated() ? List.of("--node", nodes.indexOf(node)) : List.of();
        return new Object[] {"init", "--dir", node.disk.root(), member, options, PATIENTLY};
    }

    /** Stops some nodes, with SIGTERM or SIGKILL. */
    public void stop(final List<Node> stopped, final boolean isClean) {
        stopped.forEach(node -> node.process.stop(isClean));
    }

    /** Ends all of its processes, and keeps its disks. */
    public void shutDown() {
        stop(nodes, false);
        if (driver != null && driver.isReady()) {
            driver.stop();
        }
    }

    /** Ends all of its processes, and removes its disks. */
    @Override
    public void close() {
        shutDown();
        nodes.forEach(node -> Shell.run("umount", "--lazy", node.disk.root().toString()));
    }

    private String endpoint(final int member, final int offset) {
        return "127.0.0.1:" + (port + member * PORTS_PER_MEMBER + offset);
    }

    private String join(final IntFunction<String> part) {
        return IntStream.range(0, size).mapToObj(part).collect(Collectors.joining(","));
    }
}
