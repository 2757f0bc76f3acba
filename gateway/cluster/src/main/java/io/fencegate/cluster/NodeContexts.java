package io.fencegate.cluster;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.security.AuthenticatorSupplier;
import io.fencegate.cluster.aeron.election.NominationDelays;
import io.fencegate.cluster.aeron.files.FrameChecksum;
import io.fencegate.cluster.config.ClusterThread;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.transport.driver.DriverExecutor;
import io.fencegate.transport.driver.DriverSealing;
import io.fencegate.transport.driver.ErrorTexts;
import io.fencegate.transport.driver.server.EpochStreams;
import io.fencegate.transport.driver.server.LogFlowControl;
import io.fencegate.transport.driver.server.MemberNameResolver;
import io.fencegate.transport.driver.server.MemberSendEndpoint;
import io.fencegate.transport.driver.server.ReservedPortBinder;
import io.fencegate.transport.driver.server.ValidatingReceiveEndpoint;
import io.fencegate.transport.net.HostAddresses;
import java.io.File;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.ErrorHandler;
import org.agrona.SemanticVersion;
import org.agrona.SystemUtil;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Builds the Aeron contexts of a node's components from its configuration. The components share one clock, and each has
 * its own thread.
 *
 * <p>Not thread-safe.
 */
final class NodeContexts {
    /** Members refuse to follow a leader of another major version. */
    static final int APP_VERSION = SemanticVersion.compose(0, 1, 0);

    private static final int TERM_LENGTH_LOG = 1024 * 1024;
    private static final int TERM_LENGTH = 128 * 1024;

    /**
     * Limits how much of a snapshot is written and synced at once. Commands wait until the whole snapshot is written.
     */
    private static final int TERM_LENGTH_SNAPSHOT = 1024 * 1024;

    /**
     * All followers share the log's socket. Linux counts up to 208 KiB against it for each host that does not respond to
     * ARP, so with a smaller buffer two dead hosts would stop the log for 3 s at a time.
     */
    private static final int LOG_SEND_BUFFER_LENGTH = 512 * 1024;

    /** An election waits several intervals for the driver to release the old log. Aeron's default is one second. */
    private static final long DRIVER_TIMER_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long COPY_COOL_DOWN_MS = 200;
    private static final long COPY_RESPONSE_TIMEOUT_MS = 1000;
    /** A node that copies a snapshot receives it in the frames of its recording, which must leave room for sealing. */
    private static final String SNAPSHOT = "aeron:ipc?alias=snapshot|mtu=" + DriverSealing.MTU_LENGTH;

    private static final String UDP = "aeron:udp?term-length=" + TERM_LENGTH;

    /**
     * These parameters override those in a client's response channel. A client must not choose how long its publication
     * lingers, nor an interface, whose name Aeron would resolve without the node's resolver. The wildcard address binds
     * IPv6 sockets too.
     */
    private static final String EGRESS = UDP + "|linger=5s|interface=0.0.0.0";

    private final NodeConfig config;
    private final NodeDirectories directories;
    private final AuthenticatorSupplier authenticators;
    private final List<String> hosts;
    private final ErrorHandler errorHandler;
    private final MonotonicClock clock = new MonotonicClock();
    private final String aeronDirectory;

    /** Limits how much a follower records with one sync. It must fit into the receive buffer; Aeron uses at most half a term. */
    private int logWindowLength = Configuration.initialWindowLength();

    NodeContexts(
            final NodeConfig config,
            final NodeDirectories directories,
            final AuthenticatorSupplier authenticators,
            final ErrorHandler errorHandler) {
        this.config = config;
        this.directories = directories;
        this.authenticators = authenticators;
        hosts = config.current().stream().map(MemberAddress::host).toList();
        final List<String> aliases =
                config.aliases().stream().map(MemberAddress::host).toList();
        // A member whose name does not resolve is merely down. The resolver reports it.
        this.errorHandler = error -> {
            if (!ErrorTexts.isUnresolved(error, hosts) && !ErrorTexts.isUnresolved(error, aliases)) {
                errorHandler.onError(error);
            }
        };
        aeronDirectory = config.storage().aeronDirectory().toString();
    }

    MediaDriver.Context driver(final Runnable terminationHook) {
        return driver(terminationHook, message -> {});
    }

    /** The listener receives a line when a member's name stops resolving, resolves again, or moves. */
    MediaDriver.Context driver(final Runnable terminationHook, final Consumer<String> listener) {
        final InetAddress local = new InetSocketAddress(config.self().bindHost(), 0).getAddress();
        if (local == null) {
            throw new IllegalArgumentException(
                    "cannot resolve the node's own host: host=" + config.self().bindHost());
        }
        final MediaDriver.Context context = MemberSendEndpoint.install(new MediaDriver.Context());
        if (config.members().size() > 1) {
            ReceiveBuffers.enlarge(context);
            LogFlowControl.install(context);
            logWindowLength = Math.max(context.initialWindowLength(), context.socketRcvbufLength());
        }
        DriverExecutor.threadFactory(context, threadFactory(ClusterThread.LOOKUP));
        DriverExecutor.idleStrategy(context, new SleepingMillisIdleStrategy(1));
        final MemberNameResolver names = new MemberNameResolver(
                        hosts, config.self().host(), local, new HostAddresses(listener))
                .withRoutes(new MemberRoutes(config));
        DriverSealing.install(
                context,
                config.topology().sealing(),
                streamId -> EpochStreams.isOf(streamId, config.topology().epoch()),
                () -> names.othersAmong(
                        config.current().stream().map(MemberAddress::host).toList()));
        return ValidatingReceiveEndpoint.install(ReservedPortBinder.install(context, local))
                .aeronDirectoryName(aeronDirectory)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .nameResolver(names)
                .timerIntervalNs(
                        SystemUtil.getDurationInNanos(Configuration.TIMER_INTERVAL_PROP_NAME, DRIVER_TIMER_INTERVAL_NS))
                .termBufferSparseFile(true)
                .publicationTermBufferLength(TERM_LENGTH)
                .ipcTermBufferLength(TERM_LENGTH)
                .epochClock(clock)
                .sharedThreadFactory(threadFactory(ClusterThread.DRIVER))
                .errorHandler(errorHandler)
                .terminationHook(terminationHook);
    }

    Archive.Context archive(final Runnable onDamagedFrame) {
        return new Archive.Context()
                .aeronDirectoryName(aeronDirectory)
                .archiveDir(directories.archive())
                .markFileDir(directories.run())
                .controlChannel(archiveChannel())
                .controlTermBufferLength(TERM_LENGTH)
                .replicationChannel(archiveChannel())
                .archiveClientContext(new AeronArchive.Context().controlResponseChannel(archiveChannel()))
                .recordingEventsEnabled(false)
                .threadingMode(ArchiveThreadingMode.SHARED)
                .segmentFileLength(config.storage().segmentLength())
                .fileSyncLevel(config.storage().fileSyncLevel())
                .catalogFileSyncLevel(config.storage().fileSyncLevel())
                .recordChecksum(FrameChecksum.recording())
                .replayChecksum(FrameChecksum.replay(onDamagedFrame))
                .epochClock(clock)
                .threadFactory(threadFactory(ClusterThread.ARCHIVE))
                .errorHandler(errorHandler);
    }

    ConsensusModule.Context consensusModule(final Runnable terminationHook) {
        final ClusterTimings timings = config.timings();
        final ConsensusModule.Context context = new ConsensusModule.Context();
        final NominationDelays nominations = new NominationDelays(
                config.memberId(),
                config.members().size(),
                () -> context.leadershipTermIdCounter().get());
        return context.aeronDirectoryName(aeronDirectory)
                .clusterDir(directories.cluster())
                .markFileDir(directories.run())
                .clusterMemberId(config.memberId())
                .clusterMembers(MemberAddress.clusterMembers(config.aliases(), config.current()))
                .consensusStreamId(config.consensusStreamId())
                .ingressChannel(UDP)
                .egressChannel(EGRESS)
                .logChannel(logChannel())
                .snapshotChannel(SNAPSHOT)
                .replicationChannel(archiveChannel())
                .appVersion(APP_VERSION)
                .fileSyncLevel(config.storage().fileSyncLevel())
                .authenticatorSupplier(authenticators)
                .sessionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(timings.sessionTimeoutMs()))
                .leaderHeartbeatIntervalNs(TimeUnit.MILLISECONDS.toNanos(timings.heartbeatIntervalMs()))
                .leaderHeartbeatTimeoutNs(TimeUnit.MILLISECONDS.toNanos(timings.heartbeatTimeoutMs()))
                .electionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(timings.electionTimeoutMs()))
                .electionStatusIntervalNs(TimeUnit.MILLISECONDS.toNanos(timings.heartbeatIntervalMs()))
                .startupCanvassTimeoutNs(TimeUnit.MILLISECONDS.toNanos(startupCanvassMs()))
                .random(nominations)
                .clusterClock(clock)
                .epochClock(clock)
                .threadFactory(threadFactory(ClusterThread.CONSENSUS))
                .errorHandler(errorHandler)
                .terminationHook(terminationHook);
    }

    /** Returns whether the node is about to begin the log of a resized cluster. */
    boolean isFounding() {
        return config.topology().epoch() > 0
                && new File(directories.cluster(), RecordingLog.RECORDING_LOG_FILE_NAME).length() == 0;
    }

    /** Clients wait for the founders of an epoch, whose logs are all empty. So a majority does not wait for the rest. */
    private long startupCanvassMs() {
        return isFounding()
                ? 2 * config.timings().heartbeatTimeoutMs()
                : config.timings().startupCanvassMs();
    }

    ClusteredServiceContainer.Context container(
            final ClusteredService service, final ErrorHandler serviceErrors, final Runnable terminationHook) {
        return new ClusteredServiceContainer.Context()
                .aeronDirectoryName(aeronDirectory)
                .clusterDir(directories.cluster())
                .markFileDir(directories.run())
                .clusteredService(service)
                .snapshotChannel(SNAPSHOT + "|term-length=" + TERM_LENGTH_SNAPSHOT)
                .serviceName(config.role().name() + "-" + config.memberId())
                .appVersion(APP_VERSION)
                .epochClock(clock)
                .threadFactory(threadFactory(ClusterThread.SERVICE))
                .errorHandler(serviceErrors)
                .terminationHook(terminationHook);
    }

    /** Returns the context for copying the leader's newest snapshot and the log after it. */
    ClusterBackup.Context copy(final Runnable terminationHook) {
        final MemberAddress self = config.self();
        final List<String> others = new ArrayList<>(MemberAddress.consensusEndpoints(config.aliases()));
        others.remove(config.memberId());
        return new ClusterBackup.Context()
                .aeronDirectoryName(aeronDirectory)
                .clusterDir(directories.cluster())
                .markFileDir(new File(directories.run(), "copy"))
                .clusterConsensusEndpoints(String.join(",", others))
                .consensusStreamId(config.consensusStreamId())
                .consensusChannel(UDP + "|endpoint=" + self.endpoint(self.consensusPort()))
                .catchupEndpoint(self.endpoint(self.catchupPort()))
                // With Aeron's default of CUBIC, losses slow a copy to one datagram for each sleep of the leader.
                .catchupChannel("aeron:udp?alias=backup|rcv-wnd=" + logWindowLength)
                .clusterArchiveContext(new AeronArchive.Context()
                        .controlRequestChannel(UDP)
                        .controlResponseChannel(UDP + "|endpoint=" + self.endpoint(self.archivePort())))
                .sourceType(ClusterBackup.SourceType.LEADER)
                .initialReplayStart(ClusterBackup.Configuration.ReplayStart.LATEST_SNAPSHOT)
                .clusterBackupCoolDownIntervalNs(TimeUnit.MILLISECONDS.toNanos(COPY_COOL_DOWN_MS))
                .clusterBackupResponseTimeoutNs(TimeUnit.MILLISECONDS.toNanos(COPY_RESPONSE_TIMEOUT_MS))
                .idleStrategySupplier(() -> new SleepingMillisIdleStrategy(1))
                .epochClock(clock)
                .threadFactory(threadFactory(ClusterThread.COPY))
                .errorHandler(errorHandler)
                .terminationHook(terminationHook);
    }

    /** Returns the context of the maintenance client's session with the node's own archive. */
    AeronArchive.Context maintenanceArchive(final Aeron aeron) {
        return new AeronArchive.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .controlRequestChannel("aeron:ipc?term-length=" + TERM_LENGTH)
                .controlResponseChannel("aeron:ipc?term-length=" + TERM_LENGTH)
                .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
                .lock(NoOpLock.INSTANCE)
                .errorHandler(errorHandler);
    }

    /** Returns the context of the maintenance agent's Aeron client, whose conductor runs on the agent's thread. */
    Aeron.Context maintenance() {
        return new Aeron.Context()
                .aeronDirectoryName(aeronDirectory)
                .clientName(config.role().name() + "-" + config.memberId() + "-upkeep")
                .useConductorAgentInvoker(true)
                .clientLock(NoOpLock.INSTANCE)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .epochClock(clock)
                .errorHandler(errorHandler);
    }

    /** Returns the clock that all components of the node share. */
    MonotonicClock clock() {
        return clock;
    }

    /** Archive requests, responses and replicated recordings are separate streams on one port, so none is ephemeral. */
    private String archiveChannel() {
        return "aeron:udp?endpoint=" + config.self().endpoint(config.self().archivePort());
    }

    /** A cluster of one needs no network for its log. */
    private String logChannel() {
        return config.members().size() == 1
                ? "aeron:ipc?term-length=" + TERM_LENGTH_LOG
                : "aeron:udp?term-length=" + TERM_LENGTH_LOG + "|rcv-wnd=" + logWindowLength + "|so-sndbuf="
                        + Math.max(LOG_SEND_BUFFER_LENGTH, Configuration.socketSndbufLength());
    }

    /** Returns a factory whose thread names itself when it runs. Aeron would give it a name that identifies no node. */
    ThreadFactory threadFactory(final ClusterThread thread) {
        final String name = config.role().threadName(config.memberId(), thread);
        final ThreadFactory threads = config.threading().factories().apply(thread);
        return task -> threads.newThread(() -> {
            Thread.currentThread().setName(name);
            task.run();
        });
    }
}
