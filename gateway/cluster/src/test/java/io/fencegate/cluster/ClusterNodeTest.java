package io.fencegate.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.status.PublisherLimit;
import io.aeron.driver.status.StreamCounter;
import io.aeron.status.HeartbeatTimestamp;
import io.fencegate.cluster.NodeListener.Reason;
import io.fencegate.cluster.config.ClusterRole;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.cluster.integrity.DamagedDirectoryException;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableBoolean;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes or one in one process, each launched by itself, with a log budget of one segment. */
@Tag("system")
class ClusterNodeTest {
    private static final int MEMBERS = 3;
    private static final int SEGMENT = StorageConfig.SEGMENT_LENGTH_MIN;
    private static final int MESSAGE_LENGTH = 1024;

    private List<MemberAddress> members = IntStream.range(0, MEMBERS)
            .map(i -> PortFinder.inARow("localhost", 5))
            .mapToObj(port -> new MemberAddress("localhost", port, port + 1, port + 2, port + 3, port + 4))
            .toList();
    private final ClusterNode[] nodes = new ClusterNode[MEMBERS];
    private final CountingService[] services = new CountingService[MEMBERS];
    private final Queue<Stop> stops = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> mayStart = new CompletableFuture<>();
    private boolean mayShareThread;
    private long sent;

    @TempDir
    private Path directory;

    @AfterEach
    void closeNodes() {
        mayStart.complete(null);
        CloseHelper.closeAll(nodes);
    }

    @Test
    void aDeadMemberIsPurgedPastAndReseedsAfterItsDirectoryIsSetAside() throws IOException {
        final int leader = launchAll();
        final int dead = (leader + 1) % MEMBERS;
        final long clusterId = nodes[leader].clusterId();
        assertNotEquals(0, clusterId);
        nodes[dead].close();
        final Path journal = Files.writeString(home(dead).resolve("journal"), "kept");

        sendUntilPurged(leader, 2L * SEGMENT);
        launch(dead, new CountingService());
        assertEquals(Reason.DIRECTORY_OUTDATED, awaitStop(dead).reason());
        assertThrows(DirectoryInUseException.class, () -> ClusterNode.setAside(home(dead)));
        reseed(dead);

        assertEquals("kept", Files.readString(journal));
        for (final CountingService service : services) {
            assertEquals(clusterId, service.clusterIdAtStart);
        }
    }

    @Test
    void aNodeDoesNotStartBesideAMemberOfAnEarlierRelease() {
        final CountingService upgraded = new CountingService();
        upgraded.featureLevel = 7;
        launch(2, new CountingService());
        launch(0, upgraded);

        final Stop stop = awaitStop(0);

        assertEquals(Reason.CONFIGURATION, stop.reason());
        assertTrue(stop.toString().contains("release before 0.5.0"), stop::toString);
        assertTrue(stop.toString().contains("members={2}"), stop::toString);
    }

    @Test
    void aRunningMemberReportsThatItIsOutdatedOnceItsServiceHasStarted() {
        final int leader = launchAll();
        final int slow = (leader + 1) % MEMBERS;
        nodes[slow].close();
        final CountingService blocked = new CountingService();
        blocked.onStart = mayStart::join;
        launch(slow, blocked);
        Await.until(() -> blocked.clusterIdAtStart != 0);

        sendUntilPurged(leader, 2L * SEGMENT);
        assertEquals(List.of(), List.copyOf(stops));
        mayStart.complete(null);

        assertEquals(Reason.DIRECTORY_OUTDATED, awaitStop(slow).reason());
        reseed(slow);
    }

    @Test
    void aServiceThatMissedTheEndOfTheLogIsReportedAndRecoversByARestart() {
        final int leader = launchAll();
        final int lagging = (leader + 1) % MEMBERS;
        services[lagging].onMessage =
                header -> ((Image) header.context()).subscription().close();
        send(leader, 1);
        Await.until(() -> services[lagging].count == 1);
        send(leader, 10);
        Await.until(() -> nodes[lagging].log().committed() >= 11 * MESSAGE_LENGTH);

        nodes[leader].close();

        final Stop stop = awaitStop(lagging);
        assertEquals(Reason.RESTART_REQUIRED, stop.reason());
        assertTrue(stop.message().startsWith("the gateway node missed the end of a closed log"), stop.message());
        restart(lagging);
        Await.until(
                () -> {
                    // If the lagging node had won the election, the third may have been joining its log.
                    final Stop next = stops.poll();
                    if (next != null) {
                        assertEquals((leader + 2) % MEMBERS, next.memberId(), next::toString);
                        assertEquals(Reason.RESTART_REQUIRED, next.reason(), next::toString);
                        restart(next.memberId());
                    }
                    return services[lagging].count == 11;
                },
                this::describeNodes);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, MEMBERS})
    void aServiceThatMissedAReplayIsReportedAndRecoversByARestart(final int count) {
        members = members.subList(0, count);
        final int leader = launchAll();
        final int replaying = (leader + 1) % count;
        services[leader].allowsSnapshots = false;
        // The replay is longer than its window, so the archive is still running it when it is stopped.
        send(leader, SEGMENT / MESSAGE_LENGTH);
        Await.until(() -> services[replaying].count == sent);
        nodes[replaying].close();

        launch(replaying, pausedBeforeItJoins());
        Await.until(() -> isWaitingForItsService(replaying));
        stopReplays(replaying);
        mayStart.complete(null);

        final Stop stop = awaitStop(replaying);
        assertEquals(Reason.RESTART_REQUIRED, stop.reason());
        assertTrue(stop.message().startsWith("the gateway node has waited too long to join a log"), stop.message());
        restart(replaying);
        Await.until(() -> nodes[replaying].state() == NodeState.READY && services[replaying].count == sent);
        assertEquals(List.of(), List.copyOf(stops));
    }

    @Test
    void theListenerGetsWhatTheServiceThrewAndADamagedDirectoryIsSetAside() throws IOException {
        final int leader = launchAll();
        final int failing = (leader + 1) % MEMBERS;
        final IllegalStateException thrown = new IllegalStateException("broken");
        services[failing].onMessage = header -> {
            throw thrown;
        };
        send(leader, 1);

        final Stop stop = awaitStop(failing);
        assertEquals(Reason.SERVICE_FAILED, stop.reason());
        assertSame(thrown, stop.cause());

        nodes[failing].close();
        Files.writeString(home(failing).resolve("cluster/membership"), "garbage");
        final Path earlier = Files.createDirectories(home(failing).resolve("raft-aside/earlier"));
        assertThrows(DamagedDirectoryException.class, () -> launch(failing, new CountingService()));
        reseed(failing);
        assertEquals("garbage", Files.readString(home(failing).resolve("raft-aside/cluster/membership")));
        assertFalse(Files.exists(earlier));
    }

    @Test
    void aClusterOfOneAppliesOnItsConsensusThreadThroughSnapshotsAndARestart() {
        launchAlone();
        final Set<String> threads = ConcurrentHashMap.newKeySet();
        services[0].onMessage = header -> threads.add(Thread.currentThread().getName());

        sendUntilPurged(0, 2L * SEGMENT);
        assertTrue(threads.contains("gw-0-consensus"), threads::toString);
        assertEquals(0, nodes[0].errors());

        nodes[0].close();
        launchAlone();
        Await.until(() -> services[0].count == sent);
        assertEquals(List.of(), List.copyOf(stops));
    }

    @Test
    void aServiceThatFailsOnTheConsensusThreadStopsTheNode() {
        launchAlone();
        final IllegalStateException thrown = new IllegalStateException("broken");
        services[0].onMessage = header -> {
            if (Thread.currentThread().getName().equals("gw-0-consensus")) {
                throw thrown;
            }
        };

        try (AeronCluster client = connect(0)) {
            final UnsafeBuffer message = new UnsafeBuffer(new byte[Long.BYTES]);
            Await.until(() -> {
                client.offer(message, 0, Long.BYTES);
                nodes[0].wakeConsensus();
                return !stops.isEmpty();
            });
        }

        final Stop stop = awaitStop(0);
        assertEquals(Reason.SERVICE_FAILED, stop.reason());
        assertSame(thrown, stop.cause());
    }

    /** Aeron pull request 2205: the client would wait for the service for 15 s. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServiceWhoseClientTimesOutStopsTheNodeWithoutADeadlock(final boolean sharesThread) {
        mayShareThread = sharesThread;
        members = members.subList(0, 1);
        launchAll();
        final CompletableFuture<Void> paused = new CompletableFuture<>();
        services[0].onBackgroundWork = () -> {
            paused.complete(null);
            mayStart.join();
        };
        Await.until(paused::isDone);
        timeOut(services[0].aeron());
        Await.until(ClusterNodeTest::isAClientWaitingForItsService);

        mayStart.complete(null);

        assertTimeout(Duration.ofSeconds(10), () -> Await.until(() -> !isAClientWaitingForItsService()));
        assertEquals(Reason.COMPONENT_LOST, awaitStop(0).reason());
    }

    @Test
    void unsyncedMembersApplyOnTheirConsensusThreadsThroughSnapshotsAndAReseed() {
        mayShareThread = true;
        final int leader = launchAll();
        final Set<String> threads = ConcurrentHashMap.newKeySet();
        for (final CountingService service : services) {
            service.onMessage = header -> threads.add(Thread.currentThread().getName());
        }

        sendUntilPurged(leader, 2L * SEGMENT);
        assertTrue(
                threads.containsAll(Set.of("gw-0-consensus", "gw-1-consensus", "gw-2-consensus")), threads::toString);
        reseed((leader + 1) % MEMBERS);
    }

    @Test
    void aServiceThatWouldWaitForTheConsensusThreadRunsOnItsOwn() {
        mayShareThread = true;
        final int leader = launchAll();
        final Set<String> threads = ConcurrentHashMap.newKeySet();
        services[leader].canApplyAtOnce = false;
        services[leader].onMessage =
                header -> threads.add(Thread.currentThread().getName());

        send(leader, 100);

        Await.until(() -> !threads.isEmpty());
        assertEquals(Set.of("gw-" + leader + "-service"), threads);
    }

    private void launchAlone() {
        mayShareThread = true;
        members = members.subList(0, 1);
        launch(0, new CountingService());
        Await.until(() -> nodes[0].state() == NodeState.READY);
    }

    /** Returns the leader. */
    private int launchAll() {
        IntStream.range(0, members.size()).forEach(i -> launch(i, new CountingService()));
        Await.until(() -> IntStream.range(0, members.size()).allMatch(i -> nodes[i].state() == NodeState.READY));
        return IntStream.range(0, members.size())
                .filter(i -> nodes[i].isLeader())
                .findFirst()
                .orElseThrow();
    }

    private void launch(final int id, final CountingService service) {
        final NodeConfig config = new NodeConfig(
                new ClusterRole("gateway", "gw"),
                id,
                members,
                new StorageConfig(home(id), aeronDirectory(id), 0, SEGMENT),
                ClusterTimings.embedded(),
                ThreadingConfig.of(IdlePolicy.WAKE),
                new MaintenanceConfig(SEGMENT / 4, SEGMENT, 1000, 3000, 1000, SEGMENT));
        service.mayShareThread = mayShareThread;
        services[id] = service;
        nodes[id] = ClusterNode.launch(
                config,
                service,
                (member, reason, message, cause) -> stops.add(new Stop(member, reason, message, cause)));
    }

    /** Returns a service that pauses from the consensus module's first duty cycle until {@link #mayStart}. */
    private CountingService pausedBeforeItJoins() {
        final CountingService service = new CountingService();
        final CompletableFuture<Void> paused = new CompletableFuture<>();
        service.onConsensusCycle = () -> {
            service.onBackgroundWork = () -> {
                paused.complete(null);
                mayStart.join();
            };
            Await.until(paused::isDone);
        };
        return service;
    }

    private static boolean isWaitingForItsService(final int id) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().equals("gw-" + id + "-consensus"))
                .flatMap(thread -> Arrays.stream(thread.getValue()))
                .anyMatch(frame -> frame.getMethodName().equals("awaitServicesReady"));
    }

    private static boolean isAClientWaitingForItsService() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().endsWith(".ClusteredServiceAgent")
                        && frame.getMethodName().equals("abort"));
    }

    /** Erases a client's heartbeats until its media driver gives up on it. */
    private static void timeOut(final Aeron client) {
        final CountersReader counters = client.countersReader();
        final int id = HeartbeatTimestamp.findCounterIdByRegistrationId(
                counters, HeartbeatTimestamp.HEARTBEAT_TYPE_ID, client.clientId());
        final AtomicCounter heartbeat = new AtomicCounter(counters.valuesBuffer(), id);
        Await.until(() -> {
            heartbeat.set(0);
            return client.isClosed();
        });
    }

    /** Ends a node's replays as its archive does after a timeout, and waits until nothing can join them. */
    private void stopReplays(final int id) {
        try (AeronArchive archive = AeronArchive.connect(new AeronArchive.Context()
                .aeronDirectoryName(aeronDirectory(id).toString())
                .controlRequestChannel("aeron:ipc?term-length=128k")
                .controlResponseChannel("aeron:ipc?term-length=128k")
                .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId()))) {
            final CountersReader counters = archive.context().aeron().countersReader();
            assertTrue(hasReplayPublication(counters));
            archive.stopAllReplays(Aeron.NULL_VALUE);
            Await.until(() -> !hasReplayPublication(counters));
        }
    }

    private static boolean hasReplayPublication(final CountersReader counters) {
        final MutableBoolean isFound = new MutableBoolean();
        counters.forEach((id, type, key, label) -> {
            if (type == PublisherLimit.PUBLISHER_LIMIT_TYPE_ID
                    && key.getInt(StreamCounter.STREAM_ID_OFFSET)
                            == ClusteredServiceContainer.Configuration.replayStreamId()) {
                isFound.set(true);
            }
        });
        return isFound.get();
    }

    private void restart(final int id) {
        nodes[id].close();
        launch(id, new CountingService());
    }

    private void reseed(final int id) {
        nodes[id].close();
        ClusterNode.setAside(home(id));
        launch(id, new CountingService());
        Await.until(() -> nodes[id].state() == NodeState.READY && services[id].count == sent);
        assertEquals(List.of(), List.copyOf(stops));
    }

    private void sendUntilPurged(final int leader, final long position) {
        Await.until(() -> {
            send(leader, SEGMENT / 4 / MESSAGE_LENGTH);
            return nodes[leader].log().start() >= position;
        });
    }

    private void send(final int leader, final int messages) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE_LENGTH]);
        try (AeronCluster client = connect(leader)) {
            for (int i = 0; i < messages; i++) {
                Await.until(() -> client.offer(message, 0, MESSAGE_LENGTH) > 0);
                nodes[leader].wakeConsensus();
            }
            sent += messages;
            Await.until(() -> services[leader].count == sent);
        }
    }

    private AeronCluster connect(final int leader) {
        return AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(aeronDirectory(leader).toString())
                .ingressChannel("aeron:ipc")
                .egressChannel("aeron:ipc"));
    }

    private Stop awaitStop(final int id) {
        final Stop stop = Await.value(stops::poll, () -> "state=" + nodes[id].state() + " log=" + nodes[id].log());
        assertEquals(id, stop.memberId(), stop::toString);
        return stop;
    }

    private String describeNodes() {
        return "stops=" + stops + " nodes="
                + IntStream.range(0, MEMBERS)
                        .mapToObj(i -> nodes[i].state() + " count=" + services[i].count)
                        .toList();
    }

    private Path home(final int id) {
        return directory.resolve("node" + id);
    }

    private Path aeronDirectory(final int id) {
        return directory.resolve("aeron" + id);
    }

    private record Stop(int memberId, Reason reason, String message, Throwable cause) {}
}
