package io.fencegate.verification.harness.deployment;

import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.core.grant.Partition;
import io.fencegate.verification.harness.host.Disk;
import io.fencegate.verification.harness.host.SyncDelay;
import io.fencegate.verification.harness.server.Metrics;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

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

    private static final int METRICS_PORT_OFFSET = 8;

    private final List<Member> nodes = new ArrayList<>();
    private final List<String> options;
    private final PackagedDeployment deployment;
    private final Partition partition;
    private final boolean usesInit;
    private final Addresses addresses;

    /** Null for a replicated gateway, whose members have their own. */
    private final SupervisedServer driver;

    /**
     * What a gateway is started with.
     *
     * @param name the prefix of its processes and disks
     * @param partition the partition that it serves
     * @param addresses one for a single gateway, or one for each member
     * @param isNew whether its first start creates the journal
     * @param usesInit whether it checks in with the sequencer. {@code fencegate init} then precedes every start, in
     *     place of a first {@code --floor 0}, and {@code metrics.listen} is probed after it.
     * @param settings further settings, by name
     */
    public record Layout(
            String name,
            Partition partition,
            Addresses addresses,
            boolean isNew,
            boolean usesInit,
            Map<String, String> settings) {}

    /** Mounts empty disks, but starts nothing. */
    public Gateway(final PackagedDeployment deployment, final Layout layout) {
        this.deployment = deployment;
        usesInit = layout.usesInit();
        partition = layout.partition();
        addresses = layout.addresses();
        options = optionsOf(layout, 0);
        for (int i = 0; i < addresses.size(); i++) {
            final String name = layout.name() + (isReplicated() ? "-member" + i : "");
            final Disk disk = new Disk(deployment.root().resolve(name));
            final List<Object> args = new ArrayList<>(List.of("gateway", "--dir", disk.root()));
            if (isReplicated()) {
                args.addAll(List.of("--node", i));
            }
            if (usesInit) {
                args.addAll(List.of(
                        "--set", Settings.METRICS_LISTEN.name() + "=" + addresses.endpoint(i, METRICS_PORT_OFFSET)));
                args.addAll(PATIENTLY);
            }
            final List<String> floor = layout.isNew() && i == 0 && !usesInit ? List.of("--floor", "0") : List.of();
            final Path directory = isReplicated() ? GatewayDirectory.member(disk.root(), i) : disk.root();
            final List<String> command =
                    deployment.serverCommand(SyncDelay.environment(disk.root()), args, optionsOf(layout, i));
            nodes.add(deployment.supervisor().add(new Member(i, disk, directory, deployment.logs(), command, floor)));
        }
        final List<Object> driverArgs =
                List.of("driver", "--dir", nodes.get(0).disk().root());
        driver = isReplicated() ? null : deployment.server(layout.name() + "-driver", driverArgs, options);
    }

    private List<String> optionsOf(final Layout layout, final int node) {
        final Map<String, String> settings = new TreeMap<>(layout.settings());
        // As during a rolling change, the members' limits differ, and the lowest must apply.
        settings.computeIfPresent(
                Settings.FENCES_CAPACITY.name(), (name, limit) -> Long.toString(Long.parseLong(limit) + node));
        settings.put(Settings.GATEWAY_PARTITION.name(), partition.toString());
        settings.put(Settings.JOURNAL_FREE_FLOOR.name(), RESERVE);
        if (usesInit) {
            settings.put(Settings.CLIENT_SEQUENCER_ENDPOINTS.name(), PackagedDeployment.SEQUENCER.sequencerEndpoints());
        }
        if (isReplicated()) {
            settings.put(Settings.JOURNAL_DURABILITY.name(), "replicated");
            settings.put(Settings.GATEWAY_MEMBERS.name(), addresses.members());
        } else {
            settings.putAll(addresses.singleGatewaySettings());
        }
        return deployment.options(settings);
    }

    /** Returns its share of the names. */
    public Partition partition() {
        return partition;
    }

    /** Returns whether it has members. */
    public boolean isReplicated() {
        return addresses.size() > 1;
    }

    /** Returns its one process, or its members. */
    public List<Member> nodes() {
        return nodes;
    }

    /** Returns the directory that has all of a node's state. */
    public Path dataOf(final Member node) {
        return isReplicated() ? node.disk().root().resolve("gateway") : node.journal();
    }

    /** Returns its settings, as options of a command. */
    public List<String> options() {
        return options;
    }

    /** Returns where it listens. */
    public Addresses addresses() {
        return addresses;
    }

    /** Returns its Aeron channels. */
    public String channel() {
        return addresses.gatewayChannels();
    }

    /** Starts every process that is down, and waits until all are ready. */
    public void start() {
        final List<Member> down =
                nodes.stream().filter(node -> usesInit && node.isDown()).toList();
        // The member that has an imported journal must register it before member 0 asks for a new one.
        down.stream()
                .sorted(Comparator.comparing(node -> Files.notExists(node.journal())))
                .forEach(node -> deployment.run(initArguments(node)));
        startDriver();
        deployment.supervisor().start(nodes);
        for (final Member node : down) {
            final String metrics = addresses.endpoint(node.id(), METRICS_PORT_OFFSET);
            deployment.await(node + " to be healthy at " + metrics, () -> Metrics.isHealthy(metrics));
        }
    }

    /**
     * Waits until every node reports a journal that reaches a position. Until then a member may be replacing its journal
     * with a copy, so its directory cannot be read. Only a gateway that checks in reports this.
     */
    public void awaitPosition(final long position) {
        for (final Member node : nodes) {
            final String metrics = addresses.endpoint(node.id(), METRICS_PORT_OFFSET);
            deployment.await(
                    node + " to reach position " + position,
                    () -> Metrics.at(metrics).journalPosition() >= position);
        }
    }

    void startDriver() {
        if (driver != null) {
            deployment.supervisor().start(List.of(driver));
        }
    }

    Object[] initArguments(final Member node) {
        final List<Object> member = isReplicated() ? List.of("--node", node.id()) : List.of();
        return new Object[] {"init", "--dir", node.disk().root(), member, options, PATIENTLY};
    }

    /** Stops some nodes, with SIGTERM or SIGKILL. */
    public void stop(final List<Member> stopped, final boolean isClean) {
        stopped.forEach(node -> node.stop(isClean));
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
        nodes.forEach(node -> node.disk().close());
    }
}
