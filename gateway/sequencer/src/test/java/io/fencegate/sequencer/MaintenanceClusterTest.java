package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.fencegate.cluster.NodeListener.Reason;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.maintenance.MaintenanceCounters;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.sequencer.TestClient.Response;
import io.fencegate.sequencer.counters.SequencerCounter;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What three nodes do for themselves: snapshots, purges, copies of the log; and who may vote. */
@Tag("system")
class MaintenanceClusterTest {
    private static final long ANN = 0xA000_0000_0000_0001L;
    private static final long BOB = 0xB000_0000_0000_0002L;
    private static final long TTL_MS = 600_000;
    private static final long SNAPSHOT_LENGTH = 1 << 20;
    private static final byte[] GARBAGE = new byte[1200];

    @TempDir
    private Path directory;

    private long request = 1000;

    @Test
    @Tag("full")
    void aSnapshotIsTakenByItselfAndARestartUsesIt() {
        try (SequencerTestCluster cluster = new SequencerTestCluster(3, directory, upkeep(128 << 10));
                TestClient client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints())) {
            final Response ann = acquire(client, ANN, ++request, "orders");
            fillUntil(cluster, client, () -> all(cluster).allMatch(i -> snapshot(cluster, i) > 0));
            cluster.awaitAllApplied();
            final long malformed = malformed(cluster.member(0));

            cluster.stopAll();
            client.dropSession();
            cluster.startAll();

            final Response repeat = acquire(client, ANN, ann.requestId(), "orders");
            assertEquals(ann.token(), repeat.token());
            assertTrue(malformed(cluster.member(0)) < malformed, "replayed everything: refusals=" + malformed);
            assertEquals(
                    0, all(cluster).mapToLong(i -> cluster.member(i).errors()).sum());
        }
    }

    @Test
    void theLogIsPurgedOnlyBelowWhatAllHaveAndAWipedNodeCopiesTheRestAndVotes() throws IOException {
        try (SequencerTestCluster cluster = new SequencerTestCluster(3, directory, upkeep(SNAPSHOT_LENGTH));
                TestClient client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints())) {
            final Response ann = acquire(client, ANN, ++request, "orders");
            final int follower = (cluster.awaitLeader() + 1) % 3;
            final int other = 3 - follower - cluster.awaitLeader();
            final Path early = backUp(cluster, follower);
            fillUntil(
                    cluster,
                    client,
                    () -> all(cluster).allMatch(i -> cluster.member(i).log().start() > 0));

            final SequencerNode stopped = cluster.member(follower);
            cluster.stop(follower);
            final int leader = cluster.awaitLeader();
            fillUntil(
                    cluster,
                    client,
                    () -> IntStream.of(leader, other)
                            .allMatch(i -> cluster.member(i).log().snapshotSecond()
                                    > stopped.log().snapshotNewest() + SNAPSHOT_LENGTH));
            for (final int living : List.of(leader, other)) {
                assertTrue(
                        cluster.member(living).log().start() <= stopped.log().snapshotSecond(),
                        () -> cluster.member(living).log() + " " + stopped.log());
            }

            IoUtil.delete(cluster.config(follower).directory().toFile(), false);
            copy(early, cluster.config(follower).directory());
            // Either of the others' messages may arrive first.
            checkRefused(
                    cluster.config(follower),
                    Reason.DIRECTORY_OUTDATED,
                    "has (an outdated directory that lacks log entries it acknowledged|a directory that was rolled back)"
                            + ".*; move the directory away");

            IoUtil.delete(cluster.config(follower).directory().toFile(), false);
            cluster.start(follower);
            cluster.awaitReady();
            checkSameState(cluster, leader, follower);
            assertTrue(cluster.member(follower).log().start() > 0);

            client.dropSession();
            cluster.stop(cluster.awaitLeader());
            final Response repeat = acquire(client, ANN, ann.requestId(), "orders");
            assertEquals(ann.token(), repeat.token());
            assertTrue(acquire(client, BOB, ++request, "invoices").token() > ann.token());
        }
    }

    @Test
    @Tag("full")
    void aNodeWithoutALogElectsNobody() {
        try (SequencerTestCluster cluster = new SequencerTestCluster(3, directory);
                TestClient client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints())) {
            final Response ann = acquire(client, ANN, ++request, "orders");
            cluster.awaitReady();
            client.dropSession();
            cluster.stop(0);
            cluster.stop(1);
            IoUtil.delete(cluster.config(1).directory().toFile(), false);

            cluster.start(1);
            Await.until(() -> cluster.member(1).readiness() == NodeState.SEEDING
                    && !cluster.member(2).isLeader());
            final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(1500);
            Await.until(() -> {
                assertTrue(IntStream.of(1, 2).noneMatch(i -> cluster.member(i).isLeader()));
                assertEquals(NodeState.SEEDING, cluster.member(1).readiness());
                return System.nanoTime() - endNs > 0;
            });

            cluster.start(0);
            cluster.awaitReady();
            assertEquals(
                    ann.token(), acquire(client, ANN, ann.requestId(), "orders").token());
            checkSameState(cluster, 0, 1);
        }
    }

    @Test
    @Tag("full")
    void everyNodeIsRestartedInTurnAndNoLeaseIsLost() {
        try (SequencerTestCluster cluster = new SequencerTestCluster(3, directory);
                TestClient client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints())) {
            final long startNs = System.nanoTime();
            final Response ann = acquire(client, ANN, ++request, "orders");
            cluster.awaitReady();
            for (int node = 0; node < 3; node++) {
                cluster.stop(node);
                assertEquals(
                        "Granted",
                        acquire(client, BOB, ++request, "during-" + node).kind());
                cluster.start(node);
                cluster.awaitReady();
            }

            final Response repeat = acquire(client, ANN, ann.requestId(), "orders");
            final long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            assertEquals(ann.token(), repeat.token());
            assertTrue(
                    repeat.remainingMs() >= TTL_MS - elapsedMs && repeat.remainingMs() <= TTL_MS,
                    () -> "elapsedMs=" + elapsedMs + " " + repeat);
            cluster.awaitAllApplied();
            checkSameState(cluster, 0, 1);
            checkSameState(cluster, 0, 2);
        }
    }

    @Test
    void aDirectoryOfAnotherClusterOrMemberIsRefused() throws IOException {
        final Path foreign = directory.resolve("foreign");
        try (SequencerTestCluster another = new SequencerTestCluster(3, directory.resolve("another"))) {
            another.awaitReady();
            another.stop(2);
            copy(another.config(2).directory(), foreign);
        }
        try (SequencerTestCluster cluster = new SequencerTestCluster(3, directory)) {
            cluster.awaitReady();
            cluster.stop(2);
            final SequencerConfig config = cluster.config(2);
            IoUtil.delete(config.directory().toFile(), false);
            copy(foreign, config.directory());
            assertEquals(0, strangersHeard(cluster.config(0)));
            checkRefused(config, Reason.CONFIGURATION, "has a directory that belongs to another cluster");
            Await.until(() -> strangersHeard(cluster.config(0)) > 0);

            IoUtil.delete(config.directory().toFile(), false);
            copy(cluster.config(1).directory(), config.directory());
            final IllegalArgumentException wrongMember = assertThrows(
                    IllegalArgumentException.class,
                    () -> SequencerNode.launch(config, (id, reason, fact, cause) -> {})
                            .close());
            assertTrue(
                    wrongMember.getMessage().contains("is member 1 of 3, but this node is member 2"),
                    wrongMember.getMessage());
        }
    }

    /** As another process reads it. */
    private static long strangersHeard(final SequencerConfig config) {
        try (Aeron reader = Aeron.connect(
                new Aeron.Context().aeronDirectoryName(config.aeronDirectory().toString()))) {
            final CountersReader counters = reader.countersReader();
            final AtomicLong heard = new AtomicLong(-1);
            counters.forEach((counterId, typeId, key, label) -> {
                if (typeId == MaintenanceCounters.FOREIGN_STATUSES_TYPE_ID) {
                    heard.set(counters.getCounterValue(counterId));
                }
            });
            return heard.get();
        }
    }

    private static void checkSameState(final SequencerTestCluster cluster, final int one, final int other) {
        cluster.awaitAllApplied();
        final SequencerCounters expected = cluster.member(one).counters();
        final SequencerCounters actual = cluster.member(other).counters();
        Await.until(() -> expected.get(SequencerCounter.LEASES) == actual.get(SequencerCounter.LEASES)
                && expected.get(SequencerCounter.LEASE_EVENTS) == actual.get(SequencerCounter.LEASE_EVENTS)
                && expected.get(SequencerCounter.CLIENTS) == actual.get(SequencerCounter.CLIENTS));
        assertTrue(actual.get(SequencerCounter.LEASES) > 0);
    }

    /** The node of another's, or of an old, directory stops, and says why; the others go on. */
    private static void checkRefused(final SequencerConfig config, final Reason expected, final String fact) {
        final Queue<String> stops = new ConcurrentLinkedQueue<>();
        try (SequencerNode node =
                SequencerNode.launch(config, (id, reason, why, cause) -> stops.add(reason + " " + why))) {
            Await.until(() -> !stops.isEmpty());
            assertTrue(
                    stops.peek().matches(expected + " member " + config.node().memberId() + " " + fact + ".*"),
                    stops::toString);
            assertTrue(node.leadershipTerm() < 0);
        }
    }

    /** A copy of a node's directory, made while it does not run. */
    private Path backUp(final SequencerTestCluster cluster, final int node) throws IOException {
        cluster.awaitReady();
        cluster.stop(node);
        final Path to = directory.resolve("early");
        copy(cluster.config(node).directory(), to);
        cluster.start(node);
        cluster.awaitReady();
        return to;
    }

    private static void copy(final Path from, final Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (final Path file : (Iterable<Path>) files::iterator) {
                final Path target = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }

    private static void fillUntil(
            final SequencerTestCluster cluster, final TestClient client, final BooleanSupplier condition) {
        Await.until(() -> {
            for (int i = 0; i < 50; i++) {
                client.send(client.bytes(GARBAGE));
            }
            return condition.getAsBoolean();
        });
        cluster.awaitAllApplied();
    }

    private static IntStream all(final SequencerTestCluster cluster) {
        return IntStream.range(0, 3).filter(i -> cluster.member(i) != null);
    }

    private static long snapshot(final SequencerTestCluster cluster, final int node) {
        return cluster.member(node).log().snapshotNewest();
    }

    private static long malformed(final SequencerNode node) {
        return node.counters().refusals(LeaseVerdict.MALFORMED);
    }

    private static MaintenanceConfig upkeep(final long snapshotLength) {
        return new MaintenanceConfig(snapshotLength, 1 << 20, 1000, 3000, 1000, 0);
    }

    private static Response acquire(final TestClient client, final long clientId, final long id, final String name) {
        return client.call(client.commands.acquire(clientId, id, TTL_MS, 0, name), id);
    }
}
