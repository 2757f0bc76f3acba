package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.Replay;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every member's journal names the sender of each write, also under a new leader. */
@Tag("system")
class SenderFailoverTest {
    @Test
    @Tag("full")
    void aFollowerStoresEachChangeOfSender(@TempDir final Path directory) {
        try (GatewayTestCluster cluster = GatewayTestCluster.started(directory, config -> config)) {
            write(cluster, "alice");
            write(cluster, "bob");
            cluster.stop(cluster.leader());
            write(cluster, "alice");
            cluster.awaitEqualPositions();

            final List<String> records = new ArrayList<>();
            try (JournalReader reader = Replay.of(cluster.journal(cluster.follower()))
                    .resource("orders")
                    .open()) {
                reader.poll(record -> records.add(record.kind() + " " + record.label()), 100);
            }
            assertEquals(
                    List.of(
                            "FENCE_RAISED alice",
                            "WRITE_ACCEPTED ",
                            "RESOURCE_REOPENED bob",
                            "WRITE_ACCEPTED ",
                            "RESOURCE_REOPENED alice",
                            "WRITE_ACCEPTED "),
                    records);
        }
    }

    private static void write(final GatewayTestCluster cluster, final String label) {
        try (FencegateClient client = FencegateClient.connect(cluster.client(1).withLabel(label));
                FencedWriter writer = client.open(grant("orders", 1))) {
            writer.write(new byte[1]);
        }
    }
}
