package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.exceptions.AeronException;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new leader needs longer than the leader timeout to connect to its clients. */
@Tag("system")
@Tag("full")
class ManySessionsTest {
    private static final long CLIENT_ID = 0xD000_0000_0000_0004L;
    private static final int SESSIONS = 200;

    /** No session expires during the test. */
    private static final ClusterTimings TIMINGS = new ClusterTimings(50, 300, 150, 4000, 600_000);

    @Test
    void theNextLeaderKeepsItsTermAndGrants(@TempDir final Path directory) {
        try (SequencerTestCluster cluster = new SequencerTestCluster(directory, TIMINGS, 2 * SESSIONS);
                TestClient client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints());
                Aeron aeron = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(client.aeronDirectory().toString()))) {
            for (int i = 0; i < SESSIONS; i++) {
                Await.until(() -> tryOpenSession(aeron, cluster.ingressEndpoints()));
            }
            final TestClient.Response before = acquire(client, 1);

            cluster.stop(cluster.awaitLeader());

            final TestClient.Response after = acquire(client, 2);
            assertEquals("Granted", after.kind());
            assertTrue(after.token() > before.token(), after::toString);
        }
    }

    private static TestClient.Response acquire(final TestClient client, final long requestId) {
        return client.insist(
                client.commands.acquire(CLIENT_ID, requestId, 60_000, 0, "resource" + requestId), requestId);
    }

    /** The session's streams are closed with the Aeron client. */
    private static boolean tryOpenSession(final Aeron aeron, final String endpoints) {
        try {
            AeronCluster.connect(new AeronCluster.Context()
                    .aeron(aeron)
                    .egressChannel("aeron:udp?endpoint=localhost:0")
                    .ingressChannel("aeron:udp")
                    .ingressEndpoints(endpoints));
            return true;
        } catch (final AeronException electing) {
            return false;
        }
    }
}
