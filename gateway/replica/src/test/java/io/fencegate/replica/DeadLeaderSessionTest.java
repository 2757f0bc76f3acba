package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static io.fencegate.replica.Writes.payload;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.testsupport.TestNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.MutableInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sessions of dead leaders must not add up to Aeron's limit, which would keep the next leader from the log. */
@Tag("system")
class DeadLeaderSessionTest {
    @Test
    @Tag("full")
    void aNewLeaderClosesTheSessionOfItsPredecessor(@TempDir final Path directory) {
        try (TestNetwork network = TestNetwork.open();
                GatewayTestCluster cluster =
                        GatewayTestCluster.started(directory, DeadLeaderSessionTest::withoutSessionExpiry)) {
            try (FencegateClient client = FencegateClient.connect(cluster.client(1))) {
                final FencedWriter writer = client.open(grant("orders", 1));
                writer.write(payload("before", 8));
                final int dead = cluster.leader();
                // Muted, so that the others do not see it close its session.
                network.mute(cluster.aeronDirectory(dead));
                cluster.stop(dead);
                writer.write(payload("after", 8));

                awaitOneSession(cluster);
                network.unmute();
                cluster.start(dead);
            }
            assertEquals(List.of("before", "after"), cluster.finish());
        }
    }

    private static MemberConfig withoutSessionExpiry(final MemberConfig config) {
        final ClusterTimings timings = config.node().timings();
        return config.withNode(base -> base.with(new ClusterTimings(
                timings.heartbeatIntervalMs(),
                timings.heartbeatTimeoutMs(),
                timings.electionTimeoutMs(),
                timings.startupCanvassMs(),
                TimeUnit.DAYS.toMillis(1))));
    }

    /** The leader's consensus module has a counter for each session. */
    private static void awaitOneSession(final GatewayTestCluster cluster) {
        final String driver = cluster.aeronDirectory(cluster.leader()).toString();
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver))) {
            cluster.await("one cluster session", () -> {
                final MutableInteger sessions = new MutableInteger();
                aeron.countersReader().forEach((id, type, key, label) -> {
                    if (type == AeronCounters.CLUSTER_SESSION_TYPE_ID) {
                        sessions.increment();
                    }
                });
                return sessions.get() == 1;
            });
        }
    }
}
