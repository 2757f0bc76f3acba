package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.sequencer.TestClient.Response;
import io.fencegate.sequencer.counters.SequencerCounter;
import io.fencegate.testsupport.Await;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log that two nodes keep for a third one that is down, and how that one returns. */
@Tag("system")
class LogBudgetClusterTest {
    private static final long ANN = 0xA000_0000_0000_0001L;
    private static final long BUDGET = 1 << 20;
    private static final MaintenanceConfig UPKEEP = new MaintenanceConfig(256 << 10, 1 << 20, 1000, 3000, 1000, 0);
    private static final byte[] GARBAGE = new byte[1200];
    private static final int DOWN = 2;

    private SequencerTestCluster cluster;
    private TestClient client;

    @BeforeEach
    void create(@TempDir final Path directory) {
        cluster = new SequencerTestCluster(directory, UPKEEP, BUDGET);
        client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints());
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(client, cluster);
    }

    @Test
    void aNodeThatMissedTenBudgetsFillsNoDiskAndRejoinsByItself() {
        cluster.startAll();
        final Response before = acquire(1, "before");
        missBudgets(10);
        final Response during = acquire(2, "during");
        for (final int node : cluster.runningBut()) {
            Await.until(() -> logLength(node) <= 3 * BUDGET, () -> "logLength=" + logLength(node));
        }

        cluster.start(DOWN);
        cluster.awaitNotice("moved its Raft directory");
        cluster.awaitReady();
        Await.until(() -> cluster.member(DOWN).counters().get(SequencerCounter.LEASES) == 2);

        cluster.stop(0);
        assertEquals(during.token(), acquire(2, "during").token());
        assertTrue(acquire(3, "after").token() > before.token());
    }

    @Test
    @Tag("full")
    void aNodeRejoinsWhenAllStartInOneProcess() {
        cluster.startAll();
        acquire(1, "before");
        missBudgets(3);
        cluster.stopAll();

        final List<SequencerConfig> configs =
                IntStream.range(0, 3).mapToObj(cluster::config).toList();
        try (SequencerCluster all = SequencerCluster.launch(configs, cluster.listener())) {
            cluster.awaitNotice("moved its Raft directory");
            final SequencerNode node = all.nodes().get(DOWN);
            Await.until(
                    () -> node.readiness() == NodeState.READY && node.counters().get(SequencerCounter.LEASES) == 1);
        }
    }

    @Test
    @Tag("full")
    void anOutdatedNodeKeepsItsDirectoryWhileNoMajorityRunsWithoutIt() {
        cluster.startAll();
        acquire(1, "before");
        missBudgets(3);
        cluster.stop(0);

        cluster.start(DOWN);
        cluster.awaitNotice("has an outdated log and is waiting for a majority");
        assertFalse(Files.exists(cluster.directory(DOWN).resolve("raft-aside")));

        cluster.start(0);
        cluster.awaitNotice("moved its Raft directory");
        cluster.awaitReady();
    }

    /** Returns once the others have snapshots after that much log, and have had the chance to purge. */
    private void missBudgets(final int budgets) {
        cluster.awaitReady();
        cluster.stop(DOWN);
        client.insist(client.commands.describe(ANN, 100, "before"), 100);
        Await.until(() -> {
            for (int i = 0; i < 50; i++) {
                client.send(client.bytes(GARBAGE));
            }
            return cluster.runningBut().stream()
                    .allMatch(node -> cluster.member(node).log().snapshotSecond() > budgets * BUDGET);
        });
    }

    /** The log is the archive's first recording. */
    private long logLength(final int node) {
        final File[] segments = cluster.directory(node)
                .resolve("archive")
                .toFile()
                .listFiles((directory, name) -> name.startsWith("0-"));
        return Arrays.stream(segments).mapToLong(File::length).sum();
    }

    private Response acquire(final long id, final String name) {
        final Response grant = client.insist(client.commands.acquire(ANN, id, 600_000, 0, name), id);
        assertEquals("Granted", grant.kind());
        return grant;
    }
}
