package io.fencegate.sequencer;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.fencegate.sequencer.counters.CounterMirror;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.sequencer.integrity.DamagedFileException;
import io.fencegate.sequencer.login.LoginAuthenticator;
import io.fencegate.sequencer.muster.LogExtent;
import io.fencegate.sequencer.service.FailStopService;
import io.fencegate.sequencer.service.SequencerService;
import io.fencegate.sequencer.service.StopListener;
import io.fencegate.sequencer.service.StopListener.StopReason;
import io.fencegate.sequencer.upkeep.NodeParts;
import io.fencegate.sequencer.upkeep.Readiness;
import io.fencegate.sequencer.upkeep.UpkeepAgent;
import io.fencegate.sequencer.upkeep.UpkeepPlace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * One sequencer node running in this process. It starts its own media driver, archive, consensus module, lease state
 * machine and maintenance threads.
 *
 * <p>Launch and close it on one thread. Any thread may call the accessors.
 */
public final class SequencerNode implements AutoCloseable {
    private static final long FAREWELL_NS = 3 * Configuration.PUBLICATION_HEARTBEAT_TIMEOUT_NS;
    private static final long PORT_RELEASE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final int UPKEEP_IDLE_MS = 20;

    private final SequencerConfig config;
    private final NodeDirectories directories;
    private final Hosted hosted;
    private final UnaryOperator<IdleStrategy> idling;
    private final StopListener listener;
    private final AtomicBoolean isStopped = new AtomicBoolean();
    private final NodeErrors errors;

    private NodeContexts contexts;
    private NodeIdling idleStrategies;
    private MediaDriver driver;
    private Archive archive;
    private volatile ConsensusModule consensusModule;
    private volatile ClusteredServiceContainer container;
    private UpkeepAgent upkeep;
    private AgentRunner upkeepRunner;

    private SequencerNode(
            final SequencerConfig config,
            final NodeDirectories directories,
            final Hosted hosted,
            final UnaryOperator<IdleStrategy> idling,
            final StopListener listener) {
        this.config = config;
        this.directories = directories;
        this.hosted = hosted;
        this.idling = idling;
        this.listener = listener;
        this.errors = new NodeErrors(this::onError);
    }

    /**
     * Starts a node without waiting for the other members or for an election. Use {@link #readiness()} to find out when
     * it is serving.
     *
     * @param config the node's configuration
     * @param listener notified when the node fails
     * @return the running node; the caller must close it
     * @throws SequencerInUseException if one of its directories is in use
     * @throws DamagedFileException if a stored file is corrupt or missing
     * @throws IllegalArgumentException if a directory belongs to another member, is incomplete or contains unrelated
     *     files
     * @throws RuntimeException if a component fails to start; those already started are closed
     */
    public static SequencerNode launch(final SequencerConfig config, final StopListener listener) {
        return launch(config, UnaryOperator.identity(), listener);
    }

    /** Starts a node whose threads idle by what is made of the configured strategies. */
    static SequencerNode launch(
            final SequencerConfig config, final UnaryOperator<IdleStrategy> idling, final StopListener listener) {
        return launchAlone(config, leaseTable(config), idling, listener);
    }

    /** Starts a node that hosts another service. */
    static SequencerNode launch(
            final SequencerConfig config,
            final ClusteredService service,
            final SequencerCounters counters,
            final UnaryOperator<IdleStrategy> idling,
            final StopListener listener) {
        return launchAlone(config, new Hosted(service, counters), idling, listener);
    }

    /** Starts one of several nodes in directories that were taken for it, and closes them with it. */
    static SequencerNode launch(
            final SequencerConfig config,
            final NodeDirectories directories,
            final boolean isSettled,
            final Hosted hosted,
            final UnaryOperator<IdleStrategy> idling,
            final StopListener listener) {
        final SequencerNode node = new SequencerNode(config, directories, hosted, idling, listener);
        try {
            node.start(isSettled);
            return node;
        } catch (final Throwable t) {
            CloseHelper.quietClose(node);
            throw t;
        }
    }

    /** The lease table, and what it counts. */
    static Hosted leaseTable(final SequencerConfig config) {
        final SequencerCounters counters = new SequencerCounters();
        return new Hosted(
                new SequencerService(
                        config.charter(),
                        config.leases().keyFile(),
                        counters,
                        new CounterMirror(config.memberId(), config.load().sessionsMax(), counters)),
                counters);
    }

    private static SequencerNode launchAlone(
            final SequencerConfig config,
            final Hosted hosted,
            final UnaryOperator<IdleStrategy> idling,
            final StopListener listener) {
        final NodeDirectories directories = NodeDirectories.take(config);
        try {
            final boolean isSettled = config.members().size() == 1 && NodeDirectories.settle(List.of(directories));
            return launch(config, directories, isSettled, hosted, idling, listener);
        } catch (final Throwable t) {
            CloseHelper.quietClose(directories);
            throw t;
        }
    }

    /** {@return this node's member ID, counted from 0} */
    public int memberId() {
        return config.memberId();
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
    public Readiness readiness() {
        return upkeep.readiness();
    }

    /**
     * Internal: returns the positions of this node's log and snapshots.
     *
     * @return the latest sample, by default at most about a second old
     */
    public LogExtent log() {
        return upkeep.log();
    }

    /**
     * Internal: returns the state machine's counters.
     *
     * @return the live counters
     */
    public SequencerCounters counters() {
        return hosted.counters();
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
        // It may be starting the others.
        CloseHelper.close(upkeepRunner);
        final boolean hasFollowers =
                consensusModule != null && isLeader() && config.members().size() > 1;
        CloseHelper.closeAll(
                container, consensusModule, idleStrategies, hasFollowers ? SequencerNode::awaitFarewell : null);
        CloseHelper.closeAll(archive, driver, this::recordProgress, directories);
    }

    /** A settled node takes part at once; another hears its members first. */
    private void start(final boolean isSettled) {
        contexts = new NodeContexts(
                config,
                directories,
                () -> new LoginAuthenticator(config.load().admission(), hosted.counters()),
                errors);
        idleStrategies = NodeIdling.of(config, idling);
        driver = MediaDriver.launch(idleStrategies.driver(contexts.driver(() -> onLost("media driver"))));
        archive = Archive.launch(idleStrategies.archive(contexts.archive(this::onDamagedFrame)));
        upkeep = newUpkeep();
        upkeepRunner = new AgentRunner(new SleepingMillisIdleStrategy(UPKEEP_IDLE_MS), errors, null, upkeep);
        if (isSettled) {
            upkeep.onStarted(startConsensus());
        }
        AgentRunner.startOnThread(upkeepRunner, contexts.named(NodeThread.UPKEEP));
    }

    /** The driver tells the end of a log with its next heartbeat for that log. */
    private static void awaitFarewell() {
        final long deadlineNs = System.nanoTime() + FAREWELL_NS;
        for (long leftNs = FAREWELL_NS; leftNs > 0; leftNs = deadlineNs - System.nanoTime()) {
            LockSupport.parkNanos(leftNs);
        }
    }

    private UpkeepAgent newUpkeep() {
        final Aeron aeron = Aeron.connect(contexts.upkeep());
        try {
            return new UpkeepAgent(
                    new UpkeepPlace(
                            config.memberId(),
                            MemberEndpoints.consensusEndpoints(config.members()),
                            directories.cluster().toPath(),
                            config.storage().fileSyncLevel(),
                            config.upkeep()),
                    aeron,
                    AeronArchive.connect(contexts.upkeepArchive(aeron)),
                    contexts.clock(),
                    hosted.counters(),
                    new Parts(),
                    errors);
        } catch (final Throwable t) {
            CloseHelper.quietClose(aeron);
            throw t;
        }
    }

    private ConsensusModule.Context startConsensus() {
        consensusModule = ConsensusModule.launch(
                idleStrategies.consensus(contexts.consensusModule(() -> onLost("consensus module"))));
        container = ClusteredServiceContainer.launch(idleStrategies.service(contexts.container(
                new FailStopService(hosted.service(), config.memberId(), this::onStopped, hosted.counters()),
                () -> onLost("service container"))));
        outlastPauses(container.context().aeron().context());
        return consensusModule.context();
    }

    /**
     * Only the service reads images on another thread than its conductor's. Closed ones stay mapped for longer than any
     * pause that the node survives.
     */
    private static void outlastPauses(final Aeron.Context service) {
        service.resourceLingerDurationNs(2 * service.interServiceTimeoutNs());
    }

    private void recordProgress() {
        if (consensusModule != null) {
            try {
                directories.recordProgress(upkeep.log());
            } catch (final DamagedFileException | UncheckedIOException e) {
                // The running node works from memory. The next start decides, when no file is being written.
                errors.onError(e);
            }
        }
    }

    private void onDamagedFrame() {
        onStopped(
                config.memberId(),
                StopReason.IMPOSSIBLE_STATE,
                "member " + config.memberId() + " cannot replay a recording",
                new DamagedFileException(
                        directories.archive().toPath(),
                        "checksum mismatch in a segment (restart the node to identify the file)"));
    }

    private void onLost(final String part) {
        onStopped(
                config.memberId(),
                StopReason.CLUSTER_LOST,
                "a component of the sequencer node terminated: member=" + config.memberId() + " part=" + part,
                null);
    }

    private void onStopped(final int memberId, final StopReason reason, final String fact, final Throwable cause) {
        if (isStopped.compareAndSet(false, true)) {
            listener.onStopped(memberId, reason, fact, cause);
        }
    }

    /** What goes wrong while it ends is nothing to mend. */
    private void onError(final String fact) {
        if (!isStopped.get()) {
            tell("member " + config.memberId() + " " + fact);
        }
    }

    private void tell(final String fact) {
        listener.onProgress(config.memberId(), fact);
    }

    /** A service, and what it counts. */
    record Hosted(ClusteredService service, SequencerCounters counters) {}

    /** What the upkeep starts when it is time. */
    private final class Parts implements NodeParts {
        private boolean hasCopied;

        /** The driver closes the copy's socket at its next timer, and catching up binds the same port. */
        private void awaitCatchupPort() {
            final MemberEndpoints self = config.self();
            final long deadlineNs = System.nanoTime() + PORT_RELEASE_NS;
            while (!isStopped.get() && deadlineNs - System.nanoTime() > 0) {
                try {
                    new DatagramSocket(new InetSocketAddress(self.host(), self.catchupPort())).close();
                    return;
                } catch (final IOException stillBound) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(UPKEEP_IDLE_MS));
                }
            }
        }

        @Override
        public ConsensusModule.Context startConsensus() {
            try {
                if (hasCopied) {
                    awaitCatchupPort();
                }
                return SequencerNode.this.startConsensus();
            } catch (final RuntimeException e) {
                onStopped(
                        config.memberId(),
                        StopReason.CLUSTER_LOST,
                        "the sequencer node failed to start: member=" + config.memberId() + " cause=" + e,
                        e);
                throw new AgentTerminationException(e);
            }
        }

        @Override
        public ClusterBackup startCopy() {
            hasCopied = true;
            return ClusterBackup.launch(contexts.copy(() -> onLost("log copy")));
        }

        @Override
        public boolean isLoginRequired() {
            return !config.load().admission().isAnonymous();
        }

        @Override
        public long errors() {
            return errors.count();
        }

        @Override
        public void onTick() {
            config.load().admission().credentials().look();
            recordProgress();
        }

        @Override
        public void onRefused(final String fact) {
            onStopped(config.memberId(), StopReason.CONFIGURATION, "member " + config.memberId() + " " + fact, null);
        }

        @Override
        public void onEnded() {
            onLost("upkeep");
        }

        @Override
        public void onProgress(final String fact) {
            tell(fact);
        }
    }
}
