package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.Header;
import io.fencegate.cluster.ClusterNode;
import io.fencegate.cluster.DirectoryInUseException;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.core.grant.SealKey;
import io.fencegate.sequencer.service.StopListener;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.NoOpService;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts and stops one node, in good order and otherwise. */
@Tag("system")
class SequencerNodeTest {
    @TempDir
    private Path directory;

    private final ConcurrentLinkedQueue<String> stops = new ConcurrentLinkedQueue<>();
    private final StopListener listener = (memberId, reason, fact, cause) -> stops.add(reason + " " + fact);

    @Test
    void aNodeAloneLeadsAndLeavesNothingBehindButItsDirectory() throws IOException {
        final SequencerConfig config = config();
        try (SequencerNode node = launch(config, new NoOpService())) {
            Await.until(node::isLeader);
            assertEquals(0, node.errors());
        }

        assertTrue(stops.isEmpty(), stops::toString);
        assertFalse(Files.exists(config.aeronDirectory()));
        try (Stream<Path> files = Files.list(config.directory())) {
            assertEquals(
                    List.of("archive", "cluster", "node.lock", "run"),
                    files.map(file -> file.getFileName().toString()).sorted().toList());
        }
        assertEquals(
                0,
                Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> thread.getName().startsWith("seq-0-"))
                        .filter(Thread::isAlive)
                        .count());
    }

    @Test
    void aSecondNodeOnTheSameDirectoryIsRefusedAndDoesNotHurtTheFirst() {
        final SequencerConfig config = config();
        try (SequencerNode node = launch(config, new NoOpService())) {
            Await.until(node::isLeader);

            assertThrows(
                    DirectoryInUseException.class,
                    () -> launch(config, new NoOpService()).close());

            assertTrue(node.isLeader());
        }
    }

    @Test
    void anAeronDirectoryOfALivingDriverIsRefused() {
        final SequencerConfig config = config();
        final SequencerConfig thief = config().withNode(
                        base -> base.with(StorageConfig.of(directory.resolve("thief"), config.aeronDirectory(), 0)));
        try (SequencerNode node = launch(config, new NoOpService())) {
            Await.until(node::isLeader);

            assertThrows(
                    DirectoryInUseException.class,
                    () -> launch(thief, new NoOpService()).close());

            assertTrue(node.isLeader());
        }
    }

    @Test
    void theFilesOfAKilledDriverWithThisProcessIdAreReplaced() throws IOException {
        final SequencerConfig config = config();
        final Path cnc = config.aeronDirectory().resolve("cnc.dat");
        final Path left = directory.resolve("left");
        try (SequencerNode node = launch(config, new NoOpService())) {
            Await.until(node::isLeader);
            Files.copy(cnc, left);
        }
        Files.createDirectories(config.aeronDirectory());
        Files.move(left, cnc);

        try (SequencerNode node = launch(config, new NoOpService())) {
            Await.until(node::isLeader);
        }
    }

    @Test
    void aHalfDeletedAeronDirectoryIsReplaced() throws IOException {
        final SequencerConfig config = config();
        Files.createDirectories(config.aeronDirectory().resolve("images"));
        Files.createFile(config.aeronDirectory().resolve("driver.wake"));

        try (SequencerNode node = launch(config, new NoOpService())) {
            Await.until(node::isLeader);
        }
    }

    @Test
    void anAeronDirectoryThatHoldsSomethingElseIsNotEmptied() throws IOException {
        final SequencerConfig config = config();
        final Path precious = Files.createDirectories(config.aeronDirectory()).resolve("thesis.txt");
        Files.writeString(precious, "years of work");

        assertThrows(
                IllegalArgumentException.class,
                () -> launch(config, new NoOpService()).close());

        assertEquals("years of work", Files.readString(precious));
    }

    @Test
    void anErrorInTheServiceStopsTheNodeAndIsToldOnce() {
        final NoOpService broken = new NoOpService() {
            @Override
            public void onSessionMessage(
                    final ClientSession session,
                    final long timestamp,
                    final DirectBuffer buffer,
                    final int offset,
                    final int length,
                    final Header header) {
                throw new AssertionError("broken");
            }
        };
        final SequencerConfig config = config();
        try (SequencerNode node = launch(config, broken);
                TestClient client = new TestClient(
                        directory.resolve("client"),
                        MemberAddress.ingressEndpoints(config.node().members()))) {
            Await.until(node::isLeader);

            client.send(client.commands.acquire(7, 1, 1000, 0, "orders"));

            Await.until(() -> !stops.isEmpty());
            Await.until(() -> !node.isLeader());
        }
        assertEquals(
                List.of("SERVICE_FAILED the sequencer's state machine failed: member=0 callback=onSessionMessage"
                        + " cause=java.lang.AssertionError: broken"),
                List.copyOf(stops));
    }

    @Test
    void aNodeThatBreaksWhileItStartsIsTold() {
        final NoOpService broken = new NoOpService() {
            @Override
            public void onStart(final io.aeron.cluster.service.Cluster cluster, final io.aeron.Image snapshotImage) {
                throw new IllegalStateException("foreign snapshot");
            }
        };
        try (SequencerNode node = launch(config(), broken)) {
            Await.until(() -> !stops.isEmpty());
            assertFalse(node.isLeader());
        }
        assertEquals(1, stops.size(), stops::toString);
        assertTrue(stops.peek().startsWith("SERVICE_FAILED"), stops::toString);
    }

    @Test
    void aServiceThatStandsStillIsStuckAndReadyAgainWhenItGoesOn() {
        final CountDownLatch mayGoOn = new CountDownLatch(1);
        final NoOpService slow = new NoOpService() {
            @Override
            public void onSessionMessage(
                    final ClientSession session,
                    final long timestamp,
                    final DirectBuffer buffer,
                    final int offset,
                    final int length,
                    final Header header) {
                Await.until(() -> mayGoOn.getCount() == 0);
            }
        };
        final SequencerConfig config =
                config().withNode(base -> base.with(new MaintenanceConfig(1 << 20, 1 << 20, 1000, 200, 2000, 0)));
        try (SequencerNode node = launch(config, slow);
                TestClient client = new TestClient(
                        directory.resolve("client"),
                        MemberAddress.ingressEndpoints(config.node().members()))) {
            Await.until(() -> node.readiness() == NodeState.READY);

            client.send(client.commands.acquire(7, 1, 1000, 0, "orders"));

            Await.until(() -> node.readiness() == NodeState.STUCK);
            assertTrue(node.isLeader());
            mayGoOn.countDown();
            Await.until(() -> node.readiness() == NodeState.READY);
        }
        assertTrue(stops.isEmpty(), stops::toString);
    }

    @Test
    void aFlippedBitInAnyFileIsReportedWithItsName() throws IOException {
        final SequencerConfig config = config();
        try (SequencerNode node = SequencerNode.launch(config, listener)) {
            Await.until(() -> node.readiness() == NodeState.READY);
        }
        final Map<String, Integer> offsets = Map.of(
                "archive/0-0.rec",
                40,
                "archive/archive.catalog",
                112,
                "cluster/recording.log",
                8,
                "cluster/node-state.dat",
                24,
                "cluster/membership",
                75);
        for (final Map.Entry<String, Integer> place : offsets.entrySet()) {
            final Path file = config.directory().resolve(place.getKey());
            flip(file, place.getValue());
            final String message = SequencerNode.describe(assertThrows(
                    CorruptFileException.class,
                    () -> SequencerNode.launch(config, listener).close(),
                    place.getKey()));
            assertTrue(message.contains("file=" + file) && message.contains("move this node's directory"), message);
            flip(file, place.getValue());
        }
        SequencerNode.launch(config, listener).close();
    }

    private static void flip(final Path path, final int offset) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(offset);
            final int old = file.read();
            file.seek(offset);
            file.write(old ^ 1);
        }
    }

    private SequencerNode launch(final SequencerConfig config, final ClusteredService service) {
        return SequencerCluster.launchHosting(List.of(config), () -> service, listener)
                .nodes()
                .getFirst();
    }

    private SequencerConfig config() {
        return SequencerConfig.of(
                        0,
                        PortFinder.members("localhost", 1),
                        StorageConfig.of(directory.resolve("node"), directory.resolve("aeron"), 0),
                        ClusterTimings.embedded(),
                        SealKey.Source.of())
                .withNode(node -> node.with(ThreadingConfig.of(IdlePolicy.SLEEP)))
                .with(LoginConfig.anonymous(10));
    }

    @Test
    void theServiceKeepsClosedImagesLongerThanAPauseThatItSurvives() throws ReflectiveOperationException {
        try (SequencerNode node = launch(config(), new NoOpService())) {
            Await.until(node::isLeader);
            final Field host = SequencerNode.class.getDeclaredField("latest");
            host.setAccessible(true);
            final Field container = ClusterNode.class.getDeclaredField("container");
            container.setAccessible(true);
            final Aeron.Context service = ((ClusteredServiceContainer)
                            container.get(((HostedSequencer) host.get(node)).node()))
                    .context()
                    .aeron()
                    .context();

            assertTrue(service.resourceLingerDurationNs() > service.interServiceTimeoutNs());
        }
    }
}
