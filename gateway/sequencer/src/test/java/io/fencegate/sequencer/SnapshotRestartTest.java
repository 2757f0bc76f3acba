package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.sequencer.TestClient.Response;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sequencer serves again although none of its followers has a fingerprint of the current term. */
@Tag("full")
class SnapshotRestartTest {
    private static final long ANN = 0xA000_0000_0000_0001L;
    private static final long TTL_MS = 600_000;

    private SequencerTestCluster cluster;
    private TestClient client;
    private long requestId;

    @BeforeEach
    void create(@TempDir final Path directory) {
        cluster = new SequencerTestCluster(
                directory, new MaintenanceConfig(64 << 20, 1 << 20, 1000, 3000, 1000, 0), 1 << 30);
        client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints());
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(client, cluster);
    }

    @Test
    void allNodesRestartFromSnapshotsInTurnAndThenTogether() {
        cluster.startAll();
        final long first = acquire();
        snapshot();
        cluster.runningBut(cluster.awaitLeader()).forEach(this::restart);
        final long second = acquire();
        assertTrue(second > first);

        snapshot();
        cluster.stopAll();
        cluster.startAll();

        assertTrue(acquire() > second);
        assertFalse(cluster.hasNotice("has applied other log entries"));
    }

    private void snapshot() {
        cluster.awaitReady();
        final long applied = cluster.member(cluster.awaitLeader()).counters().positionApplied();
        final List<Integer> nodes = cluster.runningBut();
        cluster.snapshot();
        Await.until(
                "the snapshots",
                () -> nodes.stream().allMatch(node -> cluster.member(node).log().snapshotNewest() > applied));
    }

    private void restart(final int node) {
        cluster.stop(node);
        cluster.start(node);
        cluster.awaitReady();
    }

    private long acquire() {
        final long id = ++requestId;
        client.dropSession();
        final Response grant = client.insist(client.commands.acquire(ANN, id, TTL_MS, 0, "name-" + id), id);
        assertEquals("Granted", grant.kind());
        return grant.token();
    }
}
