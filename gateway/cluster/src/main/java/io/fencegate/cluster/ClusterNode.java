package io.fencegate.cluster;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronException;
import io.fencegate.cluster.NodeListener.Reason;
import io.fencegate.cluster.aeron.ClientTimeouts;
import io.fencegate.cluster.aeron.ClusterErrors;
import io.fencegate.cluster.aeron.TruncationDetector;
import io.fencegate.cluster.aeron.election.JoinWatchdog;
import io.fencegate.cluster.aeron.idle.NodeIdleStrategies;
import io.fencegate.cluster.config.ClusterThread;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.integrity.DamagedDirectoryException;
import io.fencegate.cluster.latency.NodeLatency;
import io.fencegate.cluster.maintenance.MaintainedNode;
import io.fencegate.cluster.maintenance.MaintenanceAgent;
import io.fencegate.cluster.maintenance.NodeControl;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.cluster.maintenance.ServiceProgress;
import io.fencegate.cluster.membership.LogPositions;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.cluster.membership.Origin;
import io.fencegate.cluster.quorum.HandOver;
import io.fencegate.transport.driver.DriverSealing;
import io.fencegate.transport.idle.WakeIdleStrategy;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import io.fencegate.transport.net.PortPlaceholder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * One member of an Aeron Cluster running in this process. It starts its own media driver, archive, consensus module,
 * hosted service and maintenance threads.
 *
 * <p>Launch and close it on one thread. Any thread may call the accessors.
 */
public final class ClusterNode implements AutoCloseable {
    private static final long END_OF_STREAM_LINGER_NS = 3 * Configuration.PUBLICATION_HEARTBEAT_TIMEOUT_NS;
    private static final long PORT_RELEASE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final int MAINTENANCE_IDLE_MS = 20;

    private final NodeConfig config;
    private final NodeDirectories directories;
    private final HostedService hosted;
    private final ServiceProgress progress;
    private final NodeListener listener;
    private final AtomicBoolean isStopped = new AtomicBoolean();
    private final NodeErrors errors;
    private final NodeLatency latency;
    private final JoinWatchdog joinWatchdog = new JoinWatchdog();

    private volatile long clusterId;
    private NodeContexts contexts;
    private NodeIdleStrategies idleStrategies;
    private MediaDriver driver;
    private Archive archive;
    private volatile ConsensusModule consensusModule;
    private volatile ClusteredServiceContainer container;
    private MaintenanceAgent maintenance;
    private AgentRunner maintenanceRunner;

    private ClusterNode(
            final NodeConfig config,
            final NodeDirectories directories,
            final HostedService hosted,
            final NodeListener listener) {
        this.config = config;
        this.directories = directories;
        this.hosted = hosted;
        this.progress = hosted.progress();
        this.listener = listener;
        this.errors = new NodeErrors(this::onError, this::onFailedSync);
        this.latency = new NodeLatency(config, errors);
    }

    /**
     * Starts a node without waiting for the other members or for an election. A new cluster forms once all its members
     * have been launched. Use {@link #state()} to find out when the node is serving.
     *
     * @param config the node's configuration
     * @param service the service to run
     * @param listener notified when the node fails
     * @return the running node; the caller must close it
     * @throws DirectoryInUseException if one of its directories is in use
     * @throws DamagedDirectoryException if a stored file is corrupt or missing; see {@link #setAside}
     * @throws IllegalArgumentException if a directory belongs to another member or contains unrelated files
     * @throws RuntimeException if a component fails to start; those already started are closed
     */
    public static ClusterNode launch(
            final NodeConfig config, final HostedService service, final NodeListener listener) {
        try (NodeLauncher launcher = new NodeLauncher(List.of(config))) {
            return launcher.launch(0, service, listener);
        }
    }

    /** Starts a node in directories that it then owns, also if it fails. */
    static ClusterNode launch(
            final NodeConfig config,
            final NodeDirectories directories,
            final boolean isMembershipConfirmed,
            final HostedService service,
            final NodeListener listener) {
        final ClusterNode node = new ClusterNode(config, directories, service, listener);
        try {
            node.start(isMembershipConfirmed);
            return node;
        } catch (final Throwable t) {
            CloseHelper.quietCloseAll(node, directories);
            throw t;
        }
    }

    /**
     * Moves a closed node's log, snapshots and votes into {@code raft-aside/}, replacing an earlier copy there. Other
     * entries of the directory are not touched. At its next launch the node copies the log from the other members.
     *
     * @param directory the node's {@link StorageConfig#directory()}
     * @return the directory that now holds the files
     * @throws DirectoryInUseException if a node is running there
     * @throws UncheckedIOException if the files cannot be moved
     */
    static Path setAside(final Path directory) {
        return NodeDirectories.setAside(directory);
    }

    /** {@return the ID that all members share for the cluster's lifetime; 0 until just before the service starts} */
    public long clusterId() {
        return clusterId;
    }

    /**
     * Returns the state with which the log begins, for a service that starts without a snapshot.
     *
     * @return empty unless the cluster has been resized
     * @throws CorruptFileException if it is damaged or missing
     */
    public Optional<byte[]> origin() {
        return Origin.require(directories.cluster().toPath(), config.topology().epoch());
    }

    /** {@return the consensus endpoints of all members, by member ID, as this node's media driver knows them} */
    public List<String> consensusEndpoints() {
        return MemberAddress.consensusEndpoints(config.aliases());
    }

    /** {@return whether the node has failed or is being closed} */
    public boolean isStopped() {
        return isStopped.get();
    }

    /** Returns whether the node has been ready at any time since its launch. */
    boolean hasBeenReady() {
        return maintenance.hasBeenReady();
    }

    /** Wakes the consensus thread, for example after an offer to IPC ingress. Does not allocate. */
    public void wakeConsensus() {
        idleStrategies.wakeConsensus();
    }

    /** Wakes the thread that runs the media driver, after an offer to a UDP publication. Does not allocate. */
    public void wakeDriver() {
        idleStrategies.wakeDriver();
    }

    /** Like {@link #wakeDriver()}, but may send on the calling thread, which saves a hand-off. Does not allocate. */
    public void flush() {
        idleStrategies.flush();
    }

    /** {@return whether this node considers itself the leader, which may be out of date during a partition} */
    public boolean isLeader() {
        final ConsensusModule module = consensusModule;
        if (module == null) {
            return false;
        }
        final AtomicCounter role = module.context().clusterNodeRoleCounter();
        return !role.isClosed() && Cluster.Role.get(role.get()) == Cluster.Role.LEADER;
    }

    /** {@return the current Raft leadership term, or a negative value before the first term and after closing} */
    public long leadershipTerm() {
        final ConsensusModule module = consensusModule;
        if (module == null) {
            return Aeron.NULL_VALUE;
        }
        final AtomicCounter term = module.context().leadershipTermIdCounter();
        return term.isClosed() ? Aeron.NULL_VALUE : term.get();
    }

    /** {@return the result of the node's latest readiness check} */
    public NodeState state() {
        return maintenance.readiness();
    }

    /**
     * Returns the positions of this node's log and snapshots.
     *
     * @return the latest sample, by default at most about a second old
     */
    public LogPositions log() {
        return maintenance.log();
    }

    /** {@return what this node's confirmations need to hand over the leadership when its disk is slow} */
    public HandOver newHandOver() {
        return new HandOver(config.members().size(), latency::syncNs, this::onError);
    }

    /** {@return the number of errors in the node's components since launch, excluding warnings} */
    public long errors() {
        return errors.count();
    }

    /**
     * Stops the node and releases its directories. If it is the leader, the followers see its log stream end and start
     * an election without waiting for a timeout.
     */
    @Override
    public void close() {
        isStopped.set(true);
        // The maintenance thread goes first, because it may be starting the other components.
        CloseHelper.close(maintenanceRunner);
        if (idleStrategies != null) {
            idleStrategies.onClosing();
        }
        final boolean hasFollowers =
                consensusModule != null && isLeader() && config.members().size() > 1;
        CloseHelper.closeAll(
                container, consensusModule, idleStrategies, hasFollowers ? ClusterNode::awaitEndOfStream : null);
        CloseHelper.closeAll(archive, latency, driver, () -> recordProgress(Optional.empty()), directories);
    }

    /** Starts the components. Unless its membership is confirmed, the node exchanges statuses before it starts Raft. */
    private void start(final boolean isMembershipConfirmed) {
        contexts = new NodeContexts(config, directories, hosted.authenticators(), errors);
        idleStrategies = NodeIdleStrategies.of(config, hosted::mayShareThread, hosted::canApplyAtOnce);
        final MediaDriver.Context driverContext =
                idleStrategies.driver(contexts.driver(() -> onComponentLost("media driver"), this::onError));
        driver = MediaDriver.launch(driverContext);
        latency.start(contexts.maintenance(), directories.run().toPath());
        archive = Archive.launch(idleStrategies.archive(contexts.archive(this::onDamagedFrame)));
        ClientTimeouts.preventCrash(archive);
        hosted.onDriverLaunched(this);
        idleStrategies.adaptTo(hosted::serviceSignal, hosted::runsDriver, hosted::awaitsRound);
        maintenance = newMaintenanceAgent();
        maintenanceRunner = new AgentRunner(maintenanceIdleStrategy(), errors, null, maintenance);
        if (isMembershipConfirmed) {
            hosted.onBootstrapValueOfAll(hosted.bootstrapValue());
            maintenance.readLog();
            maintenance.onStarted(startConsensus());
        }
        AgentRunner.startOnThread(maintenanceRunner, contexts.threadFactory(ClusterThread.MAINTENANCE));
    }

    /** Only a node that is not ready has steps to take that others wait for. */
    private IdleStrategy maintenanceIdleStrategy() {
        final IdleStrategy active = new SleepingMillisIdleStrategy(MAINTENANCE_IDLE_MS);
        final IdleStrategy resting = new SleepingMillisIdleStrategy(WakeIdleStrategy.REST_MAX_MS);
        return new WorkCountIdleStrategy(workCount -> (state() == NodeState.READY ? resting : active).idle(workCount));
    }

    /** Lets the driver signal the end of the log stream, which it does in its next heartbeat for that stream. */
    private static void awaitEndOfStream() {
        final long deadlineNs = System.nanoTime() + END_OF_STREAM_LINGER_NS;
        for (long leftNs = END_OF_STREAM_LINGER_NS; leftNs > 0; leftNs = deadlineNs - System.nanoTime()) {
            LockSupport.parkNanos(leftNs);
        }
    }

    private MaintenanceAgent newMaintenanceAgent() {
        final Aeron aeron = Aeron.connect(contexts.maintenance());
        try {
            return new MaintenanceAgent(
                    new MaintainedNode(
                            config.role().name(),
                            config.memberId(),
                            consensusEndpoints(),
                            directories.cluster().toPath(),
                            config.storage().fileSyncLevel(),
                            config.maintenance(),
                            config.topology()),
                    aeron,
                    AeronArchive.connect(idleStrategies.archiveClient(contexts.maintenanceArchive(aeron))),
                    contexts.clock(),
                    hosted,
                    new Control(),
                    errors);
        } catch (final Throwable t) {
            CloseHelper.quietClose(aeron);
            throw t;
        }
    }

    private ConsensusModule.Context startConsensus() {
        clusterId = Membership.read(directories.cluster().toPath()).clusterId();
        final ConsensusModule.Context context =
                idleStrategies.consensus(contexts.consensusModule(() -> onComponentLost("consensus module")));
        context.errorHandler(new TruncationDetector(
                context,
                message -> onTruncated(Reason.RESTART_REQUIRED, message),
                message -> onTruncated(Reason.DIRECTORY_OUTDATED, message)));
        hosted.configure(context);
        final ConsensusWatch watch =
                new ConsensusWatch(context, latency, joinWatchdog, config.topology(), contexts.isFounding());
        consensusModule = watch.launch();
        watch.attach(consensusModule);
        final ClusteredServiceContainer.Context serviceContext = idleStrategies.service(contexts.container(
                new FailStopService(
                        hosted.service(), config.role().name(), config.memberId(), this::onStopped, progress),
                this::onServiceError,
                () -> onComponentLost("service container")));
        hosted.configure(serviceContext);
        ClientTimeouts.preventDeadlock(serviceContext);
        container = ClusteredServiceContainer.launch(serviceContext);
        extendImageLinger(container.context().aeron().context());
        return consensusModule.context();
    }

    /**
     * Only the service reads images on a thread other than its conductor's. Closed images must stay mapped for longer
     * than any pause that the node survives.
     */
    private static void extendImageLinger(final Aeron.Context service) {
        service.resourceLingerDurationNs(2 * service.interServiceTimeoutNs());
    }

    private ElectionState electionState() {
        final ConsensusModule module = consensusModule;
        return module == null
                ? ElectionState.CLOSED
                : ElectionState.get(module.context().electionStateCounter());
    }

    private void recordProgress(final Optional<LongSupplier> clockMs) {
        if (consensusModule != null) {
            try {
                directories.recordProgress(maintenance.log(), clockMs);
            } catch (final CorruptFileException | UncheckedIOException e) {
                // The running node works from memory. The next start checks the files, when none is being written.
                errors.onError(e);
            }
        }
    }

    private void onTruncated(final Reason reason, final String message) {
        onStopped(config.memberId(), reason, "member " + config.memberId() + " " + message, null);
    }

    private void onDamagedFrame() {
        onStopped(
                config.memberId(),
                Reason.FILE_DAMAGED,
                "member " + config.memberId() + " cannot replay a recording",
                new CorruptFileException(
                        directories.archive().toPath(),
                        "checksum mismatch in a segment (restart the node to identify the file)"));
    }

    /**
     * A service that lags when the log closes can miss its last entries. Aeron then refuses to join it to the next log
     * and carries on, while the consensus module waits for it forever. A restart replays the entries.
     */
    private void onServiceError(final Throwable error) {
        if (ClusterErrors.isLogGap(error)) {
            onStopped(
                    config.memberId(),
                    Reason.RESTART_REQUIRED,
                    "the " + config.role().name()
                            + " node missed the end of a closed log and must be restarted: member=" + config.memberId()
                            + " cause=" + error.getMessage(),
                    error);
        }
        errors.onError(error);
    }

    private void onFailedSync(final IOException failure) {
        onStopped(
                config.memberId(),
                Reason.SERVICE_FAILED,
                "member " + config.memberId() + " stopped because a sync failed: directory="
                        + config.storage().directory() + "; check the disk, and start it again",
                failure);
    }

    private void onComponentLost(final String component) {
        onStopped(
                config.memberId(),
                Reason.COMPONENT_LOST,
                "a component of the " + config.role().name() + " node terminated: member=" + config.memberId()
                        + " part=" + component,
                null);
    }

    private void onStopped(final int memberId, final Reason reason, final String message, final Throwable cause) {
        if (!isStopped.compareAndSet(false, true)) {
            return;
        }
        // Aeron's components time out while they wait for a disk. A new run has what it needs once the disk is back.
        if ((reason == Reason.COMPONENT_LOST || cause instanceof AeronException) && latency.hasDiskStalled()) {
            final String stall = "member " + memberId + " must be restarted because its disk has stalled: " + message;
            listener.onStopped(memberId, Reason.RESTART_REQUIRED, stall, cause);
        } else {
            listener.onStopped(memberId, reason, message, cause);
        }
    }

    /** Errors during shutdown need no action, and are not reported. */
    private void onError(final String message) {
        if (!isStopped.get()) {
            report("member " + config.memberId() + " " + message);
        }
    }

    private void report(final String message) {
        listener.onProgress(config.memberId(), message);
    }

    /** Starts components for the maintenance agent and receives its events. */
    private final class Control implements NodeControl {
        private boolean hasCopied;

        /** The driver closes the log copy's socket only at its next timer, and catch-up binds the same port. */
        private void awaitCatchupPort() {
            final MemberAddress self = config.self();
            final long deadlineNs = System.nanoTime() + PORT_RELEASE_NS;
            while (!isStopped.get()
                    && deadlineNs - System.nanoTime() > 0
                    && !PortPlaceholder.isOccupying(PortPlaceholder.Protocol.UDP, self.catchupPort())) {
                try {
                    new DatagramSocket(new InetSocketAddress(self.bindHost(), self.catchupPort())).close();
                    return;
                } catch (final IOException stillBound) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(MAINTENANCE_IDLE_MS));
                }
            }
        }

        @Override
        public ConsensusModule.Context startConsensus(final Runnable keepAlive) {
            final CompletableFuture<ConsensusModule.Context> started = CompletableFuture.supplyAsync(
                    () -> {
                        if (hasCopied) {
                            awaitCatchupPort();
                        }
                        return ClusterNode.this.startConsensus();
                    },
                    task -> contexts.threadFactory(ClusterThread.MAINTENANCE)
                            .newThread(task)
                            .start());
            // Also if the node is closing, because it has to close what this starts.
            while (!started.isDone()) {
                keepAlive.run();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(MAINTENANCE_IDLE_MS));
            }
            try {
                return started.join();
            } catch (final CompletionException failed) {
                final Throwable e = failed.getCause();
                onStopped(
                        config.memberId(),
                        Reason.COMPONENT_LOST,
                        "the " + config.role().name() + " node failed to start: member=" + config.memberId() + " cause="
                                + e,
                        e);
                throw new AgentTerminationException(e);
            }
        }

        @Override
        public ClusterBackup startCopy() {
            hasCopied = true;
            return ClusterBackup.launch(contexts.copy(() -> onComponentLost("log copy")));
        }

        @Override
        public ServiceProgress progress() {
            return progress;
        }

        @Override
        public long errors() {
            return errors.count();
        }

        @Override
        public long datagramsDropped() {
            return DriverSealing.droppedCount(driver.context());
        }

        @Override
        public void onTick() {
            recordProgress(Optional.of(contexts.clock()::time));
            if (joinWatchdog.isStuck(electionState(), contexts.clock().time())) {
                onStopped(
                        config.memberId(),
                        Reason.RESTART_REQUIRED,
                        "the " + config.role().name()
                                + " node has waited too long to join a log, and must be restarted: member="
                                + config.memberId(),
                        null);
            }
        }

        @Override
        public void onRefused(final String message) {
            onStopped(config.memberId(), Reason.CONFIGURATION, "member " + config.memberId() + " " + message, null);
        }

        @Override
        public void onOutdated(final String message) {
            onStopped(
                    config.memberId(), Reason.DIRECTORY_OUTDATED, "member " + config.memberId() + " " + message, null);
        }

        @Override
        public void onTerminated() {
            onComponentLost("upkeep");
        }

        @Override
        public void onProgress(final String message) {
            report(message);
        }
    }
}
