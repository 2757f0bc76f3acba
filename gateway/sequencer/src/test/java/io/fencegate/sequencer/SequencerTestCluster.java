package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterTool;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusterCounters;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.order.LogClock;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import io.fencegate.sequencer.service.SequencerService;
import io.fencegate.sequencer.service.StopListener;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.TestCluster;
import io.fencegate.testsupport.TestNetwork;
import io.fencegate.transport.link.Sealing;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.concurrent.status.CountersReader;

/** A sequencer cluster in this process. Closing it fails the test if a node stopped by itself. */
final class SequencerTestCluster extends TestCluster<SequencerNode> {
    static final SealKey KEY = SealKey.parse("000102030405060708090a0b0c0d0e0f");

    static final ClusterTimings TIMINGS = new ClusterTimings(50, 1000, 300, 2000, 5000);

    private static final int CLUSTER_ID = 0;

    private final List<MemberAddress> members;
    private final ClusterTimings timings;
    private final MaintenanceConfig upkeep;
    private final Queue<String> notices = new ConcurrentLinkedQueue<>();
    private long logBudget;
    private IdlePolicy idleMode = IdlePolicy.SLEEP;
    private int sessionsMax = 20;
    private Credentials credentials = CredentialBook.NONE;
    private Sealing sealing = Sealing.NONE;
    private final Queue<String> stops = new ConcurrentLinkedQueue<>();

    SequencerTestCluster(final int size, final Path directory) {
        this(size, directory, TIMINGS);
    }

    /** With times of its own. */
    SequencerTestCluster(final int size, final Path directory, final ClusterTimings timings) {
        this(PortFinder.members("localhost", size), directory, timings, MaintenanceConfig.DEFAULT);
        startAll();
    }

    /** Three nodes with another limit on sessions. */
    SequencerTestCluster(final Path directory, final ClusterTimings timings, final int sessionsMax) {
        this(PortFinder.members("localhost", 3), directory, timings, MaintenanceConfig.DEFAULT);
        this.sessionsMax = sessionsMax;
        startAll();
    }

    /** Three nodes that require a login. */
    SequencerTestCluster(final Path directory, final ClusterTimings timings, final Credentials credentials) {
        this(PortFinder.members("localhost", 3), directory, timings, MaintenanceConfig.DEFAULT);
        this.credentials = credentials;
        startAll();
    }

    /** Three nodes that seal their datagrams. */
    SequencerTestCluster(final Path directory, final Sealing sealing) {
        this(PortFinder.members("localhost", 3), directory, TIMINGS, MaintenanceConfig.DEFAULT);
        this.sealing = sealing;
        startAll();
    }

    /** With nodes that idle in another way. */
    SequencerTestCluster(final int size, final Path directory, final IdlePolicy idleMode) {
        this(PortFinder.members("localhost", size), directory, TIMINGS, MaintenanceConfig.DEFAULT);
        this.idleMode = idleMode;
        startAll();
    }

    /** With an upkeep of its own. */
    SequencerTestCluster(final int size, final Path directory, final MaintenanceConfig upkeep) {
        this(PortFinder.members("localhost", size), directory, TIMINGS, upkeep);
        startAll();
    }

    /** With a log budget, so that its nodes repair themselves. They are not started. */
    SequencerTestCluster(final Path directory, final MaintenanceConfig upkeep, final long logBudget) {
        this(directory, TIMINGS, upkeep, logBudget);
    }

    SequencerTestCluster(
            final Path directory, final ClusterTimings timings, final MaintenanceConfig upkeep, final long logBudget) {
        this(PortFinder.members("localhost", 3), directory, timings, upkeep);
        this.logBudget = logBudget;
    }

    /** In a network that can be cut. */
    SequencerTestCluster(final int size, final Path directory, final TestNetwork network) {
        this(PortFinder.members("localhost", size), directory, TIMINGS, MaintenanceConfig.DEFAULT);
        for (int i = 0; i < size; i++) {
            final MemberAddress member = members.get(i);
            network.own(
                    aeronDirectory(i),
                    member.ingressPort(),
                    member.consensusPort(),
                    member.logPort(),
                    member.catchupPort(),
                    member.archivePort());
        }
        startAll();
    }

    private SequencerTestCluster(
            final List<MemberAddress> members,
            final Path directory,
            final ClusterTimings timings,
            final MaintenanceConfig upkeep) {
        super(members.size(), directory);
        this.members = members;
        this.timings = timings;
        this.upkeep = upkeep;
    }

    SequencerConfig config(final int memberId) {
        return SequencerConfig.of(
                        memberId,
                        members,
                        new StorageConfig(
                                directory(memberId), aeronDirectory(memberId), 0, StorageConfig.SEGMENT_LENGTH_MIN),
                        timings,
                        SealKey.Source.of(KEY))
                .withNode(node -> node.with(ThreadingConfig.of(idleMode)).with(upkeep.withLogBudget(logBudget)))
                .withNode(node -> node.with(node.topology().with(sealing)))
                .withTickMs(20)
                .with(new LoginConfig(sessionsMax, credentials, Principal.ANONYMOUS));
    }

    String ingressEndpoints() {
        return MemberAddress.ingressEndpoints(members);
    }

    @Override
    protected SequencerNode launch(final int memberId) {
        return SequencerNode.launch(config(memberId), listener());
    }

    StopListener listener() {
        return new StopListener() {
            @Override
            public void onStopped(final int id, final Reason reason, final String message, final Throwable cause) {
                stops.add(reason + " " + message);
            }

            @Override
            public void onProgress(final int id, final String message) {
                notices.add(message);
            }
        };
    }

    boolean hasNotice(final String part) {
        return notices.stream().anyMatch(notice -> notice.contains(part));
    }

    void awaitNotice(final String part) {
        Await.until(() -> hasNotice(part), () -> part + " in " + notices + stops);
    }

    @Override
    protected void awaitStarted() {
        awaitLeader();
    }

    int awaitLeader() {
        return awaitLeader(runningBut());
    }

    /** Waits until one of these leads; of the others, one may believe that it does. */
    int awaitLeader(final List<Integer> memberIds) {
        return Await.value(
                () -> memberIds.stream()
                        .filter(i ->
                                member(i).isLeader() && member(i).counters().isFounded())
                        .findFirst()
                        .orElse(null),
                () -> "no leader of members=" + memberIds);
    }

    /** Waits until a node looks for a leader. */
    void awaitElection(final int memberId) {
        try (Aeron aeron = Aeron.connect(
                new Aeron.Context().aeronDirectoryName(aeronDirectory(memberId).toString()))) {
            final CountersReader counters = aeron.countersReader();
            final int id =
                    ClusterCounters.find(counters, ConsensusModule.Configuration.ELECTION_STATE_TYPE_ID, CLUSTER_ID);
            Await.until(() -> ElectionState.get(counters.getCounterValue(id)) == ElectionState.CANVASS);
        }
    }

    /** Every running node serves. */
    void awaitReady() {
        Await.until(
                () -> running().allMatch(node -> node.readiness() == NodeState.READY),
                () -> "ready: " + notices + stops);
    }

    /** Every running node has applied as much of the log as the leader. */
    void awaitAllApplied() {
        Await.until(() -> {
            final long position = member(awaitLeader()).counters().positionApplied();
            return running().allMatch(node -> node.counters().positionApplied() >= position);
        });
    }

    /** Moves an idle node's log time ahead, as an entry would that only this node has applied. */
    void skewLogTime(final int memberId) {
        final HostedSequencer run = field(member(memberId), "latest", HostedSequencer.class);
        final LogClock clock = field(field(run, "service", SequencerService.class), "clock", LogClock.class);
        clock.restore(clock.leadershipTermId(), clock.timestampMs(), clock.logTimeMs() + LogClock.STEP_MAX_MS);
    }

    private static <T> T field(final Object owner, final String name, final Class<T> type) {
        try {
            final Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return type.cast(field.get(owner));
        } catch (final ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    /** Takes a snapshot on all nodes, by the tool that an operator uses. */
    void snapshot() {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final Path clusterDirectory = config(awaitLeader()).directory().resolve("cluster");
        assertTrue(
                ClusterTool.snapshot(clusterDirectory.toFile(), new PrintStream(out, true, StandardCharsets.UTF_8)),
                () -> out.toString(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        stopAll();
        assertTrue(stops.isEmpty(), stops::toString);
    }
}
