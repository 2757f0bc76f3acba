package io.fencegate.assembly.role;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.driver.DriverFiles;
import io.fencegate.assembly.driver.SharedMemory;
import io.fencegate.assembly.driver.UnusedCounters;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.assembly.secret.StoredSealing.Role;
import io.fencegate.assembly.threads.PinnedThreads;
import io.fencegate.assembly.threads.Processors;
import io.fencegate.assembly.threads.ThreadLayout;
import io.fencegate.cluster.DirectoryInUseException;
import io.fencegate.cluster.config.ClusterThread;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortReservation;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.cluster.config.Topology;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.core.grant.SealKey;
import io.fencegate.sequencer.SequencerCluster;
import io.fencegate.sequencer.SequencerConfig;
import io.fencegate.sequencer.SequencerNode;
import io.fencegate.sequencer.bootstrap.BootstrapPolicy;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.service.RollbackEvidence;
import io.fencegate.sequencer.service.ServiceWarmUp;
import io.fencegate.sequencer.service.StopListener;
import io.fencegate.storage.durability.Durability;
import io.fencegate.transport.link.Sealing;
import io.fencegate.transport.wakeup.SequencerDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Launches a sequencer: all of its nodes in this process, or one of them.
 *
 * <p>Runs on the main thread.
 */
public final class Sequencers {
    private static final long LEADER_TIMEOUT_MS = 60_000;
    private static final long READY_POLL_MS = 10;
    private static final long CREATION_POLL_MS = 100;
    private static final long FIREWALL_HINT_MS = 60_000;

    private Sequencers() {}

    /**
     * Starts every node and waits for a leader.
     *
     * @param directory the sequencer's directory, whose existing state is recovered
     * @param keys the seal keys
     * @param requireLog throws if the directory has no log, and may not begin one
     * @return the ingress endpoints for clients
     * @throws AssemblyException INVALID if the directory is in use, is an earlier state, or has a different number of
     *     nodes; DAMAGED if a file is damaged; UNREACHABLE if no leader is elected
     */
    public static String launch(
            final Configuration configuration,
            final Path directory,
            final SealKey.Source keys,
            final LoginConfig admission,
            final Runnable requireLog,
            final Components components) {
        OwnAddress.warnIfIgnored(configuration, "the sequencer's nodes", components.listener());
        final List<MemberAddress> members = localMembers(configuration, components);
        final int nodes = members.size();
        if (nodes > 1 && configuration.get(Settings.SEQUENCER_IDLE) == IdlePolicy.SPIN) {
            throw new ConfigurationException(
                    "nodes in one process share their cores and cannot spin: sequencer.idle=spin nodes=" + nodes
                            + "; use --nodes 1, or one process for each node");
        }
        ThreadLayout.requireApart(threads(configuration), configuration);

        final Path aeronDirectory = SharedMemory.of(configuration).embeddedNodes(directory);
        final List<Path> nodeDirectories = IntStream.range(0, nodes)
                .mapToObj(node -> nodeDirectory(aeronDirectory, node))
                .toList();
        SharedMemory.require(nodeDirectories);
        startWarmUp(configuration);
        try {
            SequencerSize.requireSame(directory, nodes);
            requireLog.run();
            final NodeGuard guard = guardOfAll(directory);
            guard.requireCurrent();
            final List<SequencerConfig> configs =
                    configs(configuration, members, directory, aeronDirectory, keys, admission);
            // Without syncs, power loss takes the end of the log, and the operator has accepted that.
            final boolean isSynced = configuration.get(Settings.SEQUENCER_DURABILITY) == Durability.DISK;
            final Listener listener = new Listener(components.listener(), guard, false, isSynced);
            final SequencerCluster cluster = components.add(SequencerCluster.launch(
                    configs.stream()
                            .map(config -> withLogBudget(config, configuration))
                            .toList(),
                    listener));
            for (final SequencerNode node : cluster.nodes()) {
                DriverFiles.watchOwn(nodeDirectories.get(node.memberId()), node::isRunning, components);
            }
            guard.keepOriginal(components);
            guard.stopAtProof(components);
            awaitLeader(cluster, components);
            return cluster.ingressEndpoints();
        } catch (final CorruptFileException damaged) {
            throw new AssemblyException(FailureKind.DAMAGED, SequencerNode.describe(damaged));
        } catch (final DirectoryInUseException inUse) {
            throw new AssemblyException(FailureKind.INVALID, inUse.getMessage());
        } catch (final UncheckedIOException unusable) {
            throw unusable(directory, unusable);
        } catch (final IllegalArgumentException invalid) {
            throw new AssemblyException(
                    FailureKind.INVALID, "cannot use the sequencer directory: " + invalid.getMessage());
        }
    }

    /** Returns the guard of a sequencer whose nodes all run in this process. */
    public static NodeGuard guardOfAll(final Path directory) {
        return new NodeGuard(NodeGuard.nodesIn(directory), NodeGuard.REBUILD);
    }

    /**
     * Returns the configurations of a sequencer whose nodes all run in this process.
     *
     * @param directory the sequencer's directory
     * @param aeronDirectory the prefix of the directories of the nodes' media drivers
     */
    public static List<SequencerConfig> configs(
            final Configuration configuration,
            final List<MemberAddress> members,
            final Path directory,
            final Path aeronDirectory,
            final SealKey.Source keys,
            final LoginConfig admission) {
        final PinnedThreads threads = threads(configuration);
        return SequencerConfig.embedded(members, directory, aeronDirectory, keys).stream()
                .map(config -> configured(
                                config.with(admission), configuration, thread -> threads.named(thread.label()))
                        .withNode(node -> node.with(storage(configuration, config))))
                .toList();
    }

    /** Publishes the IPC address of this process's sequencer to a driver's clients, if it has only one node. */
    public static void publishIpc(
            final Configuration configuration,
            final Path directory,
            final String endpoints,
            final String driver,
            final AssemblyListener listener) {
        if (endpoints.contains(",")) {
            return;
        }
        try {
            SequencerDirectory.publish(
                    driver,
                    endpoints,
                    nodeDirectory(SharedMemory.of(configuration).embeddedNodes(directory), 0));
        } catch (final IOException unwritable) {
            listener.onBackgroundEvent(
                    Event.info("local clients reach the sequencer over UDP: " + unwritable.getMessage()));
        }
    }

    private static Path nodeDirectory(final Path aeronDirectory, final int node) {
        return aeronDirectory.resolveSibling(aeronDirectory.getFileName() + "-node" + node);
    }

    /**
     * Starts one node of a sequencer whose other nodes run elsewhere, and waits until it is ready.
     *
     * @param node this node's index in {@code sequencer.members}
     * @param directory the data directory
     * @param keys the seal keys
     * @return the ingress endpoints for clients
     * @throws AssemblyException INVALID if {@code sequencer.members} is not set or the directory is in use; DAMAGED if
     *     a file is damaged
     */
    public static String launchNode(
            final Configuration configuration,
            final int node,
            final Path directory,
            final SealKey.Source keys,
            final LoginConfig admission,
            final Components components) {
        final Creation creation = new Creation(directory);
        final Joining joining =
                new Joining(() -> node == 0 ? creation.obstacle(configuration) : "", Topology.FIXED, false);
        final Path state = DataDirectory.sequencer(directory);
        awaitReady(
                startNode(configuration, node, state, keys, admission, joining, components), configuration, components);
        creation.complete();
        return MemberAddress.ingressEndpoints(members(configuration));
    }

    /**
     * How a node finds its cluster.
     *
     * @param bootstrapObstacle returns why no new cluster may form now, or an empty string
     * @param topology the cluster's epoch and current addresses
     * @param isHost whether the node is part of {@code fencegate server}
     */
    public record Joining(BootstrapPolicy bootstrapObstacle, Topology topology, boolean isHost) {}

    /** Like {@link #launchNode}, but takes the sequencer's directory, and waits only until the node may start. */
    public static SequencerNode startNode(
            final Configuration configuration,
            final int node,
            final Path directory,
            final SealKey.Source keys,
            final LoginConfig admission,
            final Joining joining,
            final Components components) {
        final List<MemberAddress> members = members(configuration);
        final PinnedThreads threads = threads(configuration);
        requirePorts(members, node, configuration.get(Settings.BIND_ADDRESS), "");
        final Path aeronDirectory = SharedMemory.of(configuration).deployedNode(directory, node);
        SharedMemory.require(List.of(aeronDirectory));
        final Path own = directory.resolve("node" + node);
        final Sealing sealing =
                StoredSealing.open(configuration, directory.toAbsolutePath().getParent(), Role.SEQUENCER);
        final NodeGuard guard = new NodeGuard(List.of(own), joining.isHost() ? NodeGuard.RESTORE : NodeGuard.REBUILD);
        guard.awaitCurrent(configuration.get(Settings.SEQUENCER_MEMBERS), node, "sequencer", components);
        if (members.size() == 1) {
            awaitCreation(own, joining, components);
        }
        startWarmUp(configuration);
        try {
            final String bindHost =
                    OwnAddress.bindHost(configuration, members.get(node).host());
            final ClusterTimings timings = ClusterTimings.deployed(configuration.get(Settings.CLUSTER_LEADER_TIMEOUT));
            final SequencerConfig config = configured(
                    SequencerConfig.of(node, members, StorageConfig.of(own, aeronDirectory, 1), timings, keys)
                            .withNode(base -> base.boundTo(bindHost)
                                    .with(joining.topology().with(sealing)))
                            .with(admission)
                            .with(joining.bootstrapObstacle()),
                    configuration,
                    thread -> thread == ClusterThread.DRIVER
                            ? UnusedCounters.freeingBefore(threads.named(thread.label()), aeronDirectory)
                            : threads.named(thread.label()));
            final SequencerNode launched = components.add(SequencerNode.launch(
                    withLogBudget(config, configuration),
                    new Listener(components.listener(), guard, joining.isHost(), true)));
            DriverFiles.watchOwn(aeronDirectory, launched::isRunning, components);
            guard.keepOriginal(components);
            guard.stopAtProof(components);
            return launched;
        } catch (final CorruptFileException damaged) {
            throw new AssemblyException(FailureKind.DAMAGED, SequencerNode.describe(damaged));
        } catch (final DirectoryInUseException inUse) {
            throw new AssemblyException(FailureKind.INVALID, inUse.getMessage());
        } catch (final UncheckedIOException unusable) {
            throw unusable(directory, unusable);
        } catch (final IllegalArgumentException invalid) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "invalid sequencer configuration: " + invalid.getMessage() + "; see sequencer.members and --node");
        }
    }

    /** A node that is its whole cluster asks no other, and so would take any empty directory for a new one. */
    private static void awaitCreation(final Path node, final Joining joining, final Components components) {
        String reported = "";
        while (!NodeGuard.hasLog(node)) {
            final String obstacle = joining.bootstrapObstacle().get();
            if (obstacle.isEmpty()) {
                return;
            }
            if (!obstacle.equals(reported)) {
                reported = obstacle;
                components.listener().onBackgroundEvent(Event.info("this host " + obstacle));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(CREATION_POLL_MS));
            components.checkDuringStartUp();
        }
    }

    /** It runs beside the recovery and the election, and nothing waits for it. */
    private static void startWarmUp(final Configuration configuration) {
        if (configuration.get(Settings.GATEWAY_WARM_UP) > 0) {
            final Thread thread = new Thread(ServiceWarmUp::run, "seq-warm-up");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static List<MemberAddress> members(final Configuration configuration) {
        try {
            return configuration.get(Settings.SEQUENCER_MEMBERS).stream()
                    .map(Sequencers::member)
                    .toList();
        } catch (final IllegalArgumentException invalid) {
            throw new ConfigurationException("sequencer.members is invalid: " + invalid.getMessage()
                    + "; each node uses " + MemberAddress.PORTS + " consecutive ports");
        }
    }

    /** Returns the addresses of this process's nodes: as configured, or else on reserved loopback ports. */
    private static List<MemberAddress> localMembers(final Configuration configuration, final Components components) {
        final List<MemberAddress> members = members(configuration);
        for (int node = 0; node < members.size(); node++) {
            requirePorts(
                    members,
                    node,
                    Optional.empty(),
                    "; this command runs every node here: unset sequencer.members, or run `sequencer --node` on each host");
        }
        if (!members.isEmpty()) {
            return members;
        }
        final int nodes = configuration.get(Settings.SEQUENCER_NODES).count();
        final int first = components
                .add(PortReservation.udp("localhost", nodes * MemberAddress.PORTS))
                .first();
        return MemberAddress.inARow("localhost", first, nodes);
    }

    private static void awaitLeader(final SequencerCluster cluster, final Components components) {
        final List<SequencerNode> nodes = cluster.nodes();
        if (!await(
                () -> nodes.stream().anyMatch(node -> node.isLeader() && isReady(node)),
                LEADER_TIMEOUT_MS,
                components)) {
            throw new AssemblyException(
                    FailureKind.UNREACHABLE,
                    "the sequencer did not elect a leader in time: nodes=" + nodes.size() + " waitedMs="
                            + LEADER_TIMEOUT_MS);
        }
    }

    /** Waits without limit until a node of {@link #startNode} is ready. */
    public static void awaitReady(
            final SequencerNode node, final Configuration configuration, final Components components) {
        final MemberAddress own = members(configuration).get(node.memberId());
        NodeState reported = NodeState.READY;
        while (!await(() -> isReady(node), FIREWALL_HINT_MS, components)) {
            if (node.readiness() != reported) {
                reported = node.readiness();
                components
                        .listener()
                        .onBackgroundEvent(Event.info("sequencer: member " + node.memberId() + " is still " + reported
                                + "; check that the other nodes are running and can reach UDP ports "
                                + own.consensusPort() + "-" + own.archivePort() + " of " + own.host()));
            }
        }
    }

    private static boolean isReady(final SequencerNode node) {
        return node.readiness() == NodeState.READY;
    }

    private static boolean await(final BooleanSupplier condition, final long timeoutMs, final Components components) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!condition.getAsBoolean()) {
            components.checkDuringStartUp();
            if (System.nanoTime() - deadlineNs > 0) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(READY_POLL_MS));
        }
        return true;
    }

    private static StorageConfig storage(final Configuration configuration, final SequencerConfig node) {
        final int fileSyncLevel = configuration.get(Settings.SEQUENCER_DURABILITY) == Durability.DISK ? 1 : 0;
        return StorageConfig.of(node.directory(), node.aeronDirectory(), fileSyncLevel);
    }

    private static SequencerConfig configured(
            final SequencerConfig config,
            final Configuration configuration,
            final Function<ClusterThread, ThreadFactory> threads) {
        final ThreadingConfig threading =
                new ThreadingConfig(configuration.get(Settings.SEQUENCER_IDLE), threads, UnaryOperator.identity());
        final long snapshotLength = configuration.get(Settings.SEQUENCER_SNAPSHOT_LENGTH);
        return config.withNode(
                        node -> node.with(threading).with(node.maintenance().withSnapshotLength(snapshotLength)))
                .withGrantDelayMs(configuration.get(Settings.SEQUENCER_GRANT_DELAY))
                .withFeatureLevelMax(
                        configuration.get(Settings.SEQUENCER_FEATURE_LEVEL).orElse(FeatureLevel.SUPPORTED));
    }

    private static SequencerConfig withLogBudget(final SequencerConfig config, final Configuration configuration) {
        final long budget = configuration.get(Settings.SEQUENCER_LOG_BUDGET);
        return config.withNode(node -> node.with(node.maintenance().withLogBudget(budget)));
    }

    private static PinnedThreads threads(final Configuration configuration) {
        final Map<String, String> spinning = new LinkedHashMap<>();
        if (configuration.get(Settings.SEQUENCER_IDLE) == IdlePolicy.SPIN) {
            EnumSet.range(ClusterThread.DRIVER, ClusterThread.SERVICE)
                    .forEach(thread -> spinning.put(thread.label(), "sequencer.idle=spin"));
        }
        return PinnedThreads.of(
                configuration, Settings.SEQUENCER_CORES, ClusterThread.LABELS, spinning, Processors.ofMachine());
    }

    /** A node that cannot bind its ports would start, but never join the others. */
    private static void requirePorts(
            final List<MemberAddress> members, final int node, final Optional<String> bindHost, final String advice) {
        if (members.isEmpty()) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "sequencer.members is not set: --node needs the addresses of all nodes, in order;"
                            + " pass --set sequencer.members=a:9000,b:9000,c:9000 or set it in the --config file");
        }
        if (node < 0 || node >= members.size()) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "no such node: --node " + node + " nodes=" + members.size()
                            + "; nodes are numbered from 0 in the order of sequencer.members");
        }
        final MemberAddress own = members.get(node);
        for (int port = own.ingressPort(); port < own.ingressPort() + MemberAddress.PORTS; port++) {
            try {
                new DatagramSocket(new InetSocketAddress(bindHost.orElse(own.host()), port)).close();
            } catch (final IOException taken) {
                throw new AssemblyException(
                        FailureKind.INVALID,
                        "cannot bind a sequencer port: node=" + node + " endpoint=" + own.host() + ":" + port
                                + bindHost.map(host -> " bind.address=" + host).orElse("")
                                + " reason=" + taken.getMessage() + "; a node needs " + MemberAddress.PORTS
                                + " consecutive UDP ports on this host, starting at its port in sequencer.members"
                                + advice);
            }
        }
    }

    private static AssemblyException unusable(final Path directory, final UncheckedIOException reason) {
        return new AssemblyException(
                FailureKind.INVALID,
                "cannot use the sequencer directory: dir=" + directory + " reason=" + FailureText.describe(reason)
                        + "; make sure that it is a writable directory, or choose another one with --dir");
    }

    private static MemberAddress member(final String endpoint) {
        final int colon = endpoint.lastIndexOf(':');
        return MemberAddress.of(endpoint.substring(0, colon), Integer.parseInt(endpoint.substring(colon + 1)));
    }

    /** Passes on the nodes' progress, that a node has stopped, and the evidence of a rollback that is a proof. */
    private record Listener(AssemblyListener listener, NodeGuard guard, boolean isHost, boolean stopsAtProof)
            implements StopListener {
        /** A sequencer that runs by itself may be created again beside its gateways, which raise its tokens. */
        @Override
        public boolean isProof(final RollbackEvidence evidence) {
            return isHost || evidence.isAfterElection();
        }

        @Override
        public boolean onRollback(final RollbackEvidence evidence) {
            return !stopsAtProof || guard.onProof(evidence.finding());
        }

        @Override
        public void onDriverLaunched(final Path aeronDirectory) {
            SharedMemory.protect(aeronDirectory);
        }

        @Override
        public void onRollbackReplayed() {
            guard.stopIfCondemned(listener);
        }

        @Override
        public void onStopped(final int member, final Reason reason, final String message, final Throwable cause) {
            if (cause instanceof CorruptFileException damaged) {
                listener.onFatalFailure(FailureKind.DAMAGED, message + ": " + SequencerNode.describe(damaged), null);
                return;
            }
            final FailureKind kind = switch (reason) {
                case CONFIGURATION, DIRECTORY_OUTDATED -> FailureKind.INVALID;
                case FILE_DAMAGED, SERVICE_FAILED -> FailureKind.INTERNAL;
                case RESTART_REQUIRED, COMPONENT_LOST -> FailureKind.LOST;
            };
            listener.onFatalFailure(kind, message, cause);
        }

        @Override
        public void onProgress(final int member, final String message) {
            listener.onBackgroundEvent(Event.info("sequencer: " + message));
        }
    }
}
