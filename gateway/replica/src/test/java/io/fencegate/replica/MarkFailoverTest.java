package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.FenceLimits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A name that is marked as kept before its first record stays in the table, and in the list, until it is deleted. */
@Tag("system")
class MarkFailoverTest {
    private static final FenceLimits TWO_FENCES = new FenceLimits(2, 1024, 1024);

    @Test
    void aNewLeaderReclaimsAMarkedNameOnlyAfterItsDeletion(@TempDir final Path directory) {
        try (GatewayTestCluster cluster = GatewayTestCluster.started(
                        directory, config -> config.withGateway(config.gateway().withFences(TWO_FENCES)));
                FencegateClient client = FencegateClient.connect(cluster.client(1))) {
            try (FencedWriter writer = client.open(grant("events", 1))) {
                assertEquals(List.of(), client.list(""));
                writer.trim(0);
            }
            assertEquals(
                    List.of(new ResourceInfo(
                            "events", 0, 0, 0, grant("events", 1).token(), 0, true)),
                    client.list(""));

            cluster.stop(cluster.leader());
            for (int serial = 2; serial < 5; serial++) {
                client.open(grant("job-" + serial, serial)).close();
            }
            client.open(grant("orders", 5)).write(new byte[1]);
            assertEquals(List.of("events", "orders"), namesOf(client));
            assertEquals(
                    Verdict.TABLE_FULL,
                    assertThrows(RefusedException.class, () -> client.open(grant("next", 6)))
                            .verdict());

            try (FencedWriter writer = client.open(grant("events", 7))) {
                writer.delete();
            }
            assertEquals(List.of("orders"), namesOf(client));
            assertEquals(1, client.open(grant("next", 8)).write(new byte[1]).sequence());
        }
    }

    private static List<String> namesOf(final FencegateClient client) {
        return client.list("").stream().map(ResourceInfo::name).toList();
    }
}
