package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.ConsensusModule;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.sequencer.TestClient.Response;
import io.fencegate.sequencer.counters.SequencerCounter;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.TestNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The schedule of Aeron pull request 2147, on a real sequencer: Aeron commits an acquire that only the leader has,
 * because a node of an older term reports a log of that length, and later loses it. Also the election of a node whose
 * state has diverged, as a lost entry can cause.
 */
@Tag("system")
class FalseCommitTest {
    private static final int LOG_STREAM = ConsensusModule.Configuration.logStreamId();
    private static final int CONSENSUS_STREAM = ConsensusModule.Configuration.consensusStreamId();
    private static final long ANN = 0xA000_0000_0000_0001L;
    private static final long BOB = 0xB000_0000_0000_0002L;
    private static final long TTL_MS = 600_000;
    private static final int TAIL_MESSAGES = 30;
    private static final byte[] GARBAGE = new byte[1200];

    /** Lets a follower restart before its leader gives up. */
    private static final ClusterTimings LONG_TIMEOUT = new ClusterTimings(50, 5000, 300, 10_000, 10_000);

    @TempDir
    private Path directory;

    private TestNetwork network;
    private SequencerTestCluster cluster;
    private TestClient client;

    @AfterEach
    void stop() {
        network.unmute();
        network.heal();
        CloseHelper.closeAll(client, cluster, network);
    }

    @Test
    void aGrantThatAeronCommitsWithoutAMajorityIsNotSent() {
        start(SequencerTestCluster.TIMINGS);
        final int oldLeader = stopLeaderWithAnUnreplicatedTail();
        describe(2);
        // Sent only once, so that no repeated command is still waiting for its response.
        client.send(client.commands.describe(ANN, 6, "orders"));
        client.await(answer -> answer.requestId() == 6);
        final int leader = cluster.awaitLeader();
        final int follower = cluster.runningBut(leader).get(0);
        assertTrue(
                cluster.member(leader).counters().positionApplied() < TAIL_MESSAGES * GARBAGE.length,
                "the old leader's tail was replicated");
        final List<Response> received = new ArrayList<>();
        client.tell(received::add);

        network.drop(cluster.aeronDirectory(follower), LOG_STREAM);
        client.send(client.commands.acquire(ANN, 3, TTL_MS, 0, "orders"));
        // The node reports the length of its old log, and does not hear that it has to truncate it.
        network.drop(cluster.aeronDirectory(oldLeader), CONSENSUS_STREAM);
        cluster.start(oldLeader);
        await("Aeron's false commit", () -> cluster.member(leader).counters().get(SequencerCounter.LEASES) == 1);
        // A response would have been sent long before the leader's next sample of its log.
        final long applied = cluster.member(leader).counters().positionApplied();
        await("the next sample", () -> cluster.member(leader).log().committed() >= applied);

        network.keepDropping(LOG_STREAM);
        network.mute(cluster.aeronDirectory(leader));
        network.heal();
        cluster.awaitLeader(List.of(oldLeader, follower));
        client.hear();
        assertEquals(
                List.of(),
                received.stream().filter(answer -> answer.requestId() == 3).toList());

        client.dropSession();
        final Response bob = client.insist(client.commands.acquire(BOB, 4, TTL_MS, 0, "orders"), 4);
        assertEquals("Granted", bob.kind(), "only the muted leader had the first grant");

        network.unmute();
        cluster.awaitNotice("member " + leader + " has applied log entries that the leader lacks");
        cluster.awaitReady();
        cluster.stop(follower);
        assertEquals(bob.token(), describe(5).token());
        assertTrue(cluster.member(leader).isRunning());
    }

    @Test
    @Tag("full")
    void aDivergedLeaderReseedsAndTheHealthyNodesKeepTheirLogs() {
        start(SequencerTestCluster.TIMINGS);
        final Response before = client.insist(client.commands.acquire(ANN, 1, TTL_MS, 0, "before"), 1);
        assertEquals("Granted", before.kind());
        cluster.awaitReady();
        final int oldLeader = cluster.awaitLeader();
        final int diverged = cluster.runningBut(oldLeader).get(0);
        final int healthy = cluster.runningBut(oldLeader).get(1);
        electDiverged(oldLeader, diverged, healthy);

        // One against one decides nothing, although Aeron commits.
        final List<Response> received = new ArrayList<>();
        client.tell(received::add);
        client.send(client.commands.acquire(BOB, 2, TTL_MS, 0, "undecided"));
        await(
                "the undecided acquire",
                () -> hasDiverged(healthy) || cluster.member(healthy).counters().get(SequencerCounter.LEASES) == 2);
        assertFalse(hasDiverged(healthy), "the healthy follower stopped");

        cluster.start(oldLeader);
        await("the reseeding", () -> hasSetAside(diverged));
        assertTrue(hasDiverged(diverged));
        assertEquals(List.of(), received);

        client.dropSession();
        final Response after = client.insist(client.commands.acquire(BOB, 3, TTL_MS, 0, "after"), 3);
        assertTrue(after.token() > before.token(), after::toString);

        // The reseeded node now has to confirm, or to lead.
        cluster.awaitReady();
        cluster.stop(cluster.awaitLeader(List.of(oldLeader, healthy)));
        client.dropSession();
        final Response last = client.insist(client.commands.acquire(BOB, 4, TTL_MS, 0, "last"), 4);
        assertTrue(last.token() > after.token(), last::toString);
        assertEquals(
                before.token(),
                client.insist(client.commands.describe(ANN, 5, "before"), 5).token());
        for (final int node : List.of(oldLeader, healthy)) {
            assertFalse(hasDiverged(node) || hasSetAside(node), "member " + node);
        }
    }

    @Test
    @Tag("full")
    void aFollowerThatRestartsFromASnapshotDoesNotConfirmADivergedLeader() {
        start(LONG_TIMEOUT);
        final Response before = client.insist(client.commands.acquire(ANN, 1, TTL_MS, 0, "before"), 1);
        cluster.awaitReady();
        final int oldLeader = cluster.awaitLeader();
        final int diverged = cluster.runningBut(oldLeader).get(0);
        final int healthy = cluster.runningBut(oldLeader).get(1);
        electDiverged(oldLeader, diverged, healthy);
        restartFromSnapshot(healthy);

        final int acquire = client.commands.acquire(BOB, 2, TTL_MS, 0, "undecided");
        Await.until("the undecided acquire", () -> {
            assertNull(client.tryInsist(acquire, 2), "only one of two nodes has the leader's state");
            return cluster.member(healthy).counters().get(SequencerCounter.LEASES) == 2;
        });

        cluster.start(oldLeader);
        await("a reseeding", () -> hasSetAside(diverged) || hasSetAside(oldLeader) || hasSetAside(healthy));
        assertFalse(hasSetAside(oldLeader) || hasSetAside(healthy), "a healthy node gave up its log");
        client.dropSession();
        final Response after = client.insist(client.commands.acquire(BOB, 3, TTL_MS, 0, "after"), 3);
        assertTrue(after.token() > before.token(), after::toString);
    }

    @Test
    @Tag("full")
    void aFollowerThatRestartsFromASnapshotConfirmsAConfirmedLeader() {
        start(LONG_TIMEOUT);
        describe(1);
        cluster.awaitReady();
        final int leader = cluster.awaitLeader();
        final List<Integer> followers = cluster.runningBut(leader);
        final Response before = client.insist(client.commands.acquire(ANN, 2, TTL_MS, 0, "before"), 2);
        restartFromSnapshot(followers.get(0));
        cluster.awaitReady();
        cluster.stop(followers.get(1));

        final Response after = client.insist(client.commands.acquire(BOB, 3, TTL_MS, 0, "after"), 3);
        assertEquals(before.token() + 1, after.token(), "an election would have raised the token's term");
    }

    private void start(final ClusterTimings timings) {
        network = TestNetwork.open();
        final MaintenanceConfig upkeep = new MaintenanceConfig(64 << 20, 1 << 20, 1000, 3000, 1000, 0);
        cluster = new SequencerTestCluster(directory, timings, upkeep, 1 << 30);
        cluster.startAll();
        client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints());
    }

    private void restartFromSnapshot(final int follower) {
        final long before = cluster.member(follower).log().snapshotNewest();
        cluster.snapshot();
        await("the follower's snapshot", () -> cluster.member(follower).log().snapshotNewest() > before);
        cluster.stop(follower);
        cluster.start(follower);
    }

    /** Gives a follower another state and the longer log, and stops the leader. */
    private void electDiverged(final int leader, final int diverged, final int healthy) {
        network.drop(cluster.aeronDirectory(healthy), LOG_STREAM);
        describe(100);
        final long end = cluster.member(leader).counters().positionApplied();
        await("the longer log", () -> cluster.member(diverged).counters().positionApplied() >= end);
        cluster.skewLogTime(diverged);
        network.keepDropping(LOG_STREAM);
        cluster.stop(leader);
        network.heal();
        client.dropSession();
        assertEquals(diverged, cluster.awaitLeader());
        await("the start of the term", () -> cluster.member(healthy).counters().positionApplied() > end);
    }

    private boolean hasDiverged(final int node) {
        return cluster.hasNotice("member " + node + " has applied other log entries");
    }

    private boolean hasSetAside(final int node) {
        return Files.exists(cluster.directory(node).resolve("raft-aside"));
    }

    private int stopLeaderWithAnUnreplicatedTail() {
        describe(1);
        cluster.awaitReady();
        final int leader = cluster.awaitLeader();
        final long end = cluster.member(leader).counters().positionApplied() + TAIL_MESSAGES * GARBAGE.length;
        cluster.runningBut(leader).forEach(follower -> network.drop(cluster.aeronDirectory(follower), LOG_STREAM));
        for (int i = 0; i < TAIL_MESSAGES; i++) {
            client.send(client.bytes(GARBAGE));
        }
        await("the unreplicated tail", () -> cluster.member(leader).log().end() >= end);
        network.keepDropping(LOG_STREAM);
        cluster.stop(leader);
        network.heal();
        client.dropSession();
        return leader;
    }

    private Response describe(final long id) {
        return client.insist(client.commands.describe(ANN, id, "orders"), id);
    }

    private void await(final String what, final Await.Condition condition) {
        Await.until(what, () -> {
            client.hear();
            return condition.holds();
        });
    }
}
