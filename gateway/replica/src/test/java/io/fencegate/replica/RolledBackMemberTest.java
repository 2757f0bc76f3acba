package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static io.fencegate.replica.Writes.numbers;
import static io.fencegate.replica.Writes.writeNumbers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencegateClient;
import io.fencegate.cluster.maintenance.NodeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member whose directory is marked as rolled back takes no part in Raft until it has copied the log. */
@Tag("system")
class RolledBackMemberTest {
    private static final String ADVICE = "Otherwise import a journal";
    private static final int GRANT = 7;
    private static final int WRITES = 3;

    @Test
    @Tag("full")
    void aMarkedMemberReseedsAndAMarkedMajorityKeepsItsFiles(@TempDir final Path root) throws IOException {
        try (GatewayTestCluster cluster = new GatewayTestCluster(root, UnaryOperator.identity())) {
            final Path other = Files.createDirectories(cluster.directory(1)).resolve("check-in");
            Files.writeString(other, "kept");
            cluster.startAll();
            try (FencegateClient client = FencegateClient.connect(cluster.client(1))) {
                writeNumbers(client.open(grant("orders", GRANT)), 1, WRITES, 8);
                client.open(grant("invoices", GRANT - 1));
            }
            cluster.awaitEqualPositions();

            final GatewayMember stopped = cluster.member(1);
            final long position = stopped.position();
            GatewayMember.markRolledBack(cluster.directory(1), ADVICE);
            cluster.stop(1);
            assertEquals(position, stopped.position());
            assertEquals(grant("orders", GRANT).token(), stopped.fenceHighest());

            cluster.start(1);
            cluster.awaitNotice("member 1 has a directory that was rolled back to an earlier state; moved its Raft");
            cluster.awaitReady();
            assertFalse(GatewayMember.isRolledBack(cluster.directory(1)));
            assertEquals(grant("orders", GRANT).token(), cluster.member(1).fenceHighest());
            assertEquals("kept", Files.readString(other));
            assertEquals(numbers(WRITES), cluster.finish());

            assertMajorityWaits(cluster);
        }
    }

    @Test
    @Tag("full")
    void aPeerThatSawTheMemberGetFurtherHasItMarked(@TempDir final Path root) throws IOException, InterruptedException {
        try (GatewayTestCluster cluster = GatewayTestCluster.started(root, UnaryOperator.identity())) {
            final Path snapshot = root.resolve("snapshot");
            cluster.stop(1);
            final ProcessBuilder copy =
                    new ProcessBuilder("cp", "-a", cluster.directory(1).toString(), snapshot.toString());
            assertEquals(0, copy.start().waitFor());
            cluster.start(1);
            cluster.awaitReady();
            cluster.stop(2);
            try (FencegateClient client = FencegateClient.connect(cluster.client(1))) {
                writeNumbers(client.open(grant("orders", GRANT)), 1, WRITES, 8);
            }
            cluster.stop(0);
            cluster.wipe(1);
            Files.move(snapshot, cluster.directory(1));

            // Only member 0 still has the writes.
            cluster.start(1);
            cluster.start(2);
            cluster.awaitNotice("member 1 has a directory that was rolled back to an earlier state; it keeps");
            assertEquals(NodeState.WAITING, cluster.member(2).state());

            cluster.start(0);
            assertEquals(numbers(WRITES), cluster.finish());
        }
    }

    private static void assertMajorityWaits(final GatewayTestCluster cluster) {
        cluster.notices.clear();
        cluster.start(1);
        for (final int member : new int[] {0, 2}) {
            GatewayMember.markRolledBack(cluster.directory(member), "replaced");
            GatewayMember.markRolledBack(cluster.directory(member), ADVICE);
            cluster.start(member);
            cluster.awaitNotice("member " + member + " has a directory that was rolled back to an earlier state; it"
                    + " keeps its Raft directory unchanged until a majority runs without it: start the other members. "
                    + ADVICE);
        }
        cluster.awaitNotice("member 1 is waiting for a majority of its cluster: member0=silent member2=silent");
        assertEquals(NodeState.WAITING, cluster.member(1).state());
        cluster.stopAll();
        assertTrue(GatewayMember.isRolledBack(cluster.directory(0)));
        assertTrue(GatewayMember.isRolledBack(cluster.directory(2)));
    }
}
