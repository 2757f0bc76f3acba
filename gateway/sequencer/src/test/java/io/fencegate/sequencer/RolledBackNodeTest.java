package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.sequencer.counters.SequencerCounter;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Directories are put back to a snapshot that was taken while all nodes were stopped, between two grants. */
@Tag("system")
class RolledBackNodeTest {
    private static final long ANN = 0xA000_0000_0000_0001L;
    private static final long BUDGET = 64 << 20;
    private static final MaintenanceConfig UPKEEP = new MaintenanceConfig(1 << 20, 1 << 20, 1000, 3000, 1000, 0);
    private static final String ROLLED_BACK = " has a directory that was rolled back to an earlier state; ";
    private static final String KEEPS = ROLLED_BACK + "it keeps its Raft directory unchanged until it sees a majority"
            + " run without it: start the other nodes. If they are rolled back too, see \"Rebuild the sequencer\"";

    @TempDir
    private Path directory;

    private SequencerTestCluster cluster;
    private TestClient client;
    private long token;

    @BeforeEach
    void grantAfterASnapshot() throws IOException, InterruptedException {
        cluster = new SequencerTestCluster(directory, UPKEEP, BUDGET);
        client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints());
        cluster.startAll();
        acquire(1, "before");
        stopAll();
        for (int node = 0; node < 3; node++) {
            copy(cluster.directory(node), snapshot(node));
        }
        cluster.startAll();
        token = acquire(2, "after");
        stopAll();
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(client, cluster);
    }

    @Test
    void aRolledBackNodeMakesNoMajorityAndThenReseeds() throws IOException, InterruptedException {
        rollBack(0);
        cluster.start(0);
        cluster.start(2);
        cluster.awaitNotice("member 0" + KEEPS);
        assertEquals(NodeState.WAITING, cluster.member(2).readiness());

        cluster.start(1);
        cluster.awaitNotice("member 0" + ROLLED_BACK + "moved its Raft directory");
        cluster.awaitReady();

        Await.until(() -> cluster.member(0).counters().get(SequencerCounter.LEASES) == 2);
        assertEquals(token, acquire(2, "after"));
    }

    @Test
    @Tag("full")
    void aRolledBackMajorityInOneProcessGivesUpNothing() throws IOException, InterruptedException {
        rollBack(0, 1);
        final List<SequencerConfig> configs =
                IntStream.range(0, 3).mapToObj(cluster::config).toList();
        try (SequencerCluster all = SequencerCluster.launch(configs, cluster.listener())) {
            cluster.awaitNotice("member 0" + KEEPS);
            cluster.awaitNotice("member 1" + KEEPS);
            assertEquals(NodeState.WAITING, all.nodes().get(2).readiness());
        }
        assertNothingIsSetAside();
    }

    @Test
    @Tag("full")
    void aMajorityThatAlreadyServesStopsWhenTheWitnessReturns() throws IOException, InterruptedException {
        rollBack(0, 1);
        cluster.start(0);
        cluster.start(1);
        acquire(3, "forked");

        cluster.start(2);

        cluster.awaitNotice("member 0" + KEEPS);
        cluster.awaitNotice("member 1" + KEEPS);
        assertEquals(NodeState.WAITING, cluster.member(2).readiness());
        assertNothingIsSetAside();
    }

    @Test
    @Tag("full")
    void nodesThatAreAllPutBackStart() throws IOException, InterruptedException {
        rollBack(0, 1, 2);
        cluster.startAll();
        cluster.awaitReady();

        Await.until(() -> cluster.member(0).counters().get(SequencerCounter.LEASES) == 1);
        assertFalse(cluster.hasNotice(ROLLED_BACK));
    }

    private void assertNothingIsSetAside() {
        for (int node = 0; node < 3; node++) {
            assertFalse(Files.exists(cluster.directory(node).resolve("raft-aside")));
        }
    }

    /** Node 2 stops last, so it has the others' last stamps. */
    private void stopAll() {
        cluster.awaitReady();
        client.dropSession();
        IntStream.range(0, 3).forEach(cluster::stop);
    }

    private long acquire(final long requestId, final String resource) {
        return client.insist(client.commands.acquire(ANN, requestId, 600_000, 0, resource), requestId)
                .token();
    }

    private void rollBack(final int... nodes) throws IOException, InterruptedException {
        for (final int node : nodes) {
            IoUtil.delete(cluster.directory(node).toFile(), false);
            copy(snapshot(node), cluster.directory(node));
        }
    }

    private Path snapshot(final int node) {
        return directory.resolve("snapshot" + node);
    }

    private static void copy(final Path from, final Path to) throws IOException, InterruptedException {
        assertEquals(
                0,
                new ProcessBuilder("cp", "-a", from.toString(), to.toString())
                        .start()
                        .waitFor());
    }
}
