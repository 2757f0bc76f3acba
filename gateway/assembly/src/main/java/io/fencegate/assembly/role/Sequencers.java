package io.fencegate.assembly.role;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.driver.DriverFiles;
import io.fencegate.assembly.driver.SharedMemory;
import io.fencegate.assembly.driver.UnusedCounters;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.assembly.secret.Admissions;
import io.fencegate.assembly.secret.LosingPrincipals;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.assembly.threads.PinnedThreads;
import io.fencegate.assembly.threads.ThreadLayout;
import io.fencegate.cluster.DirectoryInUseException;
import io.fencegate.cluster.config.ClusterThread;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.cluster.config.Topology;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.core.grant.SealKey;
import io.fencegate.journal.Floor;
import io.fencegate.sequencer.SequencerCluster;
import io.fencegate.sequencer.SequencerConfig;
import io.fencegate.sequencer.SequencerNode;
import io.fencegate.sequencer.bootstrap.BootstrapPolicy;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.sequencer.service.RollbackEvidence;
import io.fencegate.sequencer.service.ServiceWarmUp;
import io.fencegate.sequencer.service.StopListener;
import io.fencegate.storage.durability.Durability;
import io.fencegate.transport.link.Sealing;
import io.fencegate.transport.wakeup.SequencerDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;

/**
 * The sequencer's nodes that run in this process: all of them, or the one of {@code --node}.
 *
 * <p>One thread starts and stops them. Any thread may call {@link #node}.
 */
public final class Sequencers {
    private static final Duration LEADER_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration HINT_INTERVAL = Duration.ofMinutes(1);

    private final Plan plan;
    private final Configuration configuration;
    private final Path directory;
    private final Optional<SealKeyFile> keys;
    private final BootstrapPolicy bootstrap;
    private final Topology topology;
    private final Components components;
    private final LoginConfig login;
    private final List<MemberAddress> members;
    private final List<SequencerNode> running = new CopyOnWriteArrayList<>();

    /**
     * Validates the settings, and finds or reserves the ports. Starts nothing.
     *
     * @param bootstrap says why no new cluster may form
     * @param topology the cluster's epoch and current addresses
     */
    public Sequencers(
            final Plan plan,
            final Optional<SealKeyFile> keys,
            final BootstrapPolicy bootstrap,
            final Topology topology,
            final Components components) {
        this.plan = plan;
        this.keys = keys;
        this.bootstrap = bootstrap;
        this.topology = topology;
        this.components = components;
        configuration = plan.configuration();
        directory = DataDirectory.sequencer(plan.directory());
        login = Admissions.ofSequencer(configuration, components);
        members = MemberAddresses.SEQUENCER.of(plan, components);
        if (plan.node().isEmpty()) {
            OwnAddress.warnIfIgnored(configuration, "the sequencer's nodes", components.listener());
            requireSharedCores();
        }
    }

    /** Returns the guard of a sequencer whose nodes all run in this process. */
    public static NodeGuard guardOfAll(final Path directory) {
        return new NodeGuard(NodeGuard.nodesIn(directory), NodeGuard.REBUILD);
    }

    /**
     * Starts the nodes once their directories may start, and does not wait for an election. None may be running.
     *
     * @throws AssemblyException INVALID if a directory is in use, unusable or refused; DAMAGED if a file is damaged
     */
    public void start() {
        try {
            final List<SequencerConfig> configs = configs();
            if (plan.preset() != Preset.EMBEDDED) {
                SharedMemory.require(
                        configs.stream().map(SequencerConfig::aeronDirectory).toList());
            }
            final NodeGuard guard = awaitGuard(configs);
            startWarmUp();
            // Without syncs, power loss takes the end of the log, and the operator has accepted that.
            final Listener listener =
                    new Listener(components.listener(), guard, plan.preset() == Preset.SERVER, isSynced());
            running.addAll(SequencerCluster.launch(sealed(configs), listener).nodes());
            components.<AutoCloseable>add(this::stop);
            for (int i = 0; i < configs.size(); i++) {
                DriverFiles.watchOwn(configs.get(i).aeronDirectory(), running.get(i)::isRunning, components);
            }
            guard.keepOriginal(components);
            guard.stopAtProof(components);
        } catch (final CorruptFileException damaged) {
            throw new AssemblyException(FailureKind.DAMAGED, SequencerNode.describe(damaged));
        } catch (final DirectoryInUseException inUse) {
            throw new AssemblyException(FailureKind.INVALID, inUse.getMessage());
        } catch (final UncheckedIOException unusable) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "cannot use the sequencer directory: dir=" + directory + " reason=" + FailureText.describe(unusable)
                            + "; make sure that it is a writable directory, or choose another one with --dir");
        } catch (final IllegalArgumentException invalid) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    plan.node().isEmpty()
                            ? "cannot use the sequencer directory: " + invalid.getMessage()
                            : "invalid sequencer configuration: " + invalid.getMessage()
                                    + "; see sequencer.members and --node");
        }
    }

    /**
     * Waits without limit until the node of {@code --node} is ready, or else for a leader.
     *
     * @throws AssemblyException UNREACHABLE if all nodes run here, and elect no leader
     */
    public void awaitReady() {
        if (plan.node().isEmpty()) {
            awaitLeader();
            return;
        }
        final SequencerNode node = running.getFirst();
        final MemberAddress own = members.get(node.memberId());
        NodeState reported = NodeState.READY;
        while (!components.await(() -> node.readiness() == NodeState.READY, HINT_INTERVAL)) {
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

    /** Reports whether the sequencer requires a login. */
    public void reportLogins() {
        Admissions.report(login, components.listener());
    }

    /** Returns the fields of the status report that warn of the rise to feature level 8. Any thread. */
    public Map<String, String> statusFields() {
        return node().map(SequencerNode::counters)
                .filter(counters -> counters.featureLevel() == FeatureLevel.HELD_MIN)
                .map(SequencerCounters::operatorState)
                .map(state -> LosingPrincipals.fieldOf(login.credentials().book(), state.rules()))
                .orElse(Map.of());
    }

    /** Returns the endpoints of all nodes for clients. */
    public String ingressEndpoints() {
        return MemberAddress.ingressEndpoints(members);
    }

    /** Returns the node of {@code --node} while it runs. */
    public Optional<SequencerNode> node() {
        return running.stream().findFirst();
    }

    /** Publishes the sequencer's IPC address to the clients of a media driver, if it has only one node. */
    public void publishIpc(final String driver) {
        try {
            if (members.size() == 1) {
                SequencerDirectory.publish(driver, ingressEndpoints(), driverOf(0));
            }
        } catch (final IOException unwritable) {
            components
                    .listener()
                    .onBackgroundEvent(
                            Event.info("local clients reach the sequencer over UDP: " + unwritable.getMessage()));
        }
    }

    /** Waits for a leader among the nodes here, and stops it. */
    public void stopLeader() {
        final SequencerNode leader = awaitLeader();
        running.remove(leader);
        leader.close();
    }

    /** Stops the running nodes, and keeps their logs. */
    public void stop() {
        CloseHelper.quietCloseAll(running.reversed());
        running.clear();
    }

    /** Returns the configurations of the nodes that run here. */
    public List<SequencerConfig> configs() {
        final PinnedThreads threads = threads();
        return plan.ownOf(members.size()).stream()
                .map(id -> config(id, threads))
                .toList();
    }

    private SequencerConfig config(final int id, final PinnedThreads threads) {
        final boolean isDeployed = plan.node().isPresent();
        final Path driver = driverOf(id);
        final ThreadingConfig threading = new ThreadingConfig(
                configuration.get(Settings.SEQUENCER_IDLE),
                thread -> isDeployed && thread == ClusterThread.DRIVER
                        ? UnusedCounters.freeingBefore(threads.named(thread.label()), driver)
                        : threads.named(thread.label()),
                UnaryOperator.identity());
        final MaintenanceConfig maintenance = MaintenanceConfig.DEFAULT
                .withSnapshotLength(configuration.get(Settings.SEQUENCER_SNAPSHOT_LENGTH))
                .withLogBudget(configuration.get(Settings.SEQUENCER_LOG_BUDGET));
        final ClusterTimings timings = isDeployed
                ? ClusterTimings.deployed(configuration.get(Settings.CLUSTER_LEADER_TIMEOUT))
                : ClusterTimings.embedded();
        final StorageConfig storage = StorageConfig.of(directory.resolve("node" + id), driver, isSynced() ? 1 : 0);
        final SealKey.Source source =
                keys.<SealKey.Source>map(file -> file::all).orElseGet(SealKey.Source::of);
        final SequencerConfig config = SequencerConfig.of(id, members, storage, timings, source)
                .withNode(node -> node.with(threading).with(maintenance))
                .with(login)
                .withGrantDelayMs(configuration.get(Settings.SEQUENCER_GRANT_DELAY))
                .withFeatureLevelMax(
                        configuration.get(Settings.SEQUENCER_FEATURE_LEVEL).orElse(FeatureLevel.SUPPORTED));
        // Where all nodes run here, the guard has decided about a new cluster before they start.
        return isDeployed ? config.with(bootstrap) : config;
    }

    /** This may store that the cluster is sealed, so it follows the decision to start. */
    private List<SequencerConfig> sealed(final List<SequencerConfig> configs) {
        if (configuration.get(Settings.SEQUENCER_MEMBERS).isEmpty()) {
            // All nodes run here, on loopback.
            return configs;
        }
        final Sealing sealing = StoredSealing.open(configuration, keys, plan.directory(), StoredSealing.Role.SEQUENCER);
        return configs.stream()
                .map(config -> config.withNode(node -> node.with(topology.with(sealing))))
                .toList();
    }

    private Path driverOf(final int id) {
        final SharedMemory memory = SharedMemory.of(configuration);
        return plan.node().isPresent()
                ? memory.deployedNode(directory, id)
                : Path.of(memory.embeddedNodes(directory) + "-node" + id);
    }

    private boolean isSynced() {
        return plan.node().isPresent() || configuration.get(Settings.SEQUENCER_DURABILITY) == Durability.DISK;
    }

    private NodeGuard awaitGuard(final List<SequencerConfig> configs) {
        final NodeGuard guard;
        if (plan.node().isPresent()) {
            final String remedy = plan.preset() == Preset.SERVER ? NodeGuard.RESTORE : NodeGuard.REBUILD;
            guard = new NodeGuard(List.of(configs.getFirst().directory()), remedy);
        } else {

            guard = guardOfAll(directory);
        }
        if (plan.floor().equals(Floor.NOTHING_LOST)) {
            guard.acceptCopies();
        }
        guard.awaitStart(plan, MemberAddresses.SEQUENCER, bootstrap, components);
        return guard;
    }

    private SequencerNode awaitLeader() {
        final Optional<SequencerNode> leader =
                running.size() > members.size() / 2 ? components.find(this::leader, LEADER_TIMEOUT) : Optional.empty();
        return leader.orElseThrow(() -> new AssemblyException(
                FailureKind.UNREACHABLE,
                "the sequencer did not elect a leader in time: nodes=" + members.size() + " running="
                        + running.size()));
    }

    private Optional<SequencerNode> leader() {
        return running.stream()
                .filter(node -> node.isLeader() && node.readiness() == NodeState.READY)
                .findFirst();
    }

    /** It runs beside the recovery and the election, and nothing waits for it. */
    private void startWarmUp() {
        if (configuration.get(Settings.GATEWAY_WARM_UP) > 0) {
            Thread.ofPlatform().name("seq-warm-up").daemon().start(ServiceWarmUp::run);
        }
    }

    private void requireSharedCores() {
        if (members.size() > 1 && configuration.get(Settings.SEQUENCER_IDLE) == IdlePolicy.SPIN) {
            throw new ConfigurationException(
                    "nodes in one process share their cores and cannot spin: sequencer.idle=spin nodes="
                            + members.size() + "; use --nodes 1, or one process for each node");
        }
        ThreadLayout.requireApart(threads(), configuration);
    }

    private PinnedThreads threads() {
        return PinnedThreads.ofRaftNode(configuration, Settings.SEQUENCER_CORES, Settings.SEQUENCER_IDLE);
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
