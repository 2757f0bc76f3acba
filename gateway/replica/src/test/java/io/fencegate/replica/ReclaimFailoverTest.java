package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.client.FencePin;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.client.session.writer.Opened;
import io.fencegate.core.grant.Grant;
import io.fencegate.storage.FenceLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new leader reclaims no fence that is still in use, and continues the replays of reclaimed names. */
@Tag("system")
class ReclaimFailoverTest {
    private static final FenceLimits THREE_FENCES = new FenceLimits(3, 1024, 1024);
    private static final byte[] VALUE = {1};

    private final List<Boolean> deletions = new ArrayList<>();

    @Test
    @Tag("full")
    void idleHoldersAndFollowersMoveToTheNewLeader(@TempDir final Path directory) {
        try (GatewayTestCluster cluster = GatewayTestCluster.started(
                        directory, config -> config.withGateway(config.gateway().withFences(THREE_FENCES)));
                FencegateClient client = FencegateClient.connect(cluster.client(1));
                RecordReplay follower = client.replay(ReplayRange.of("deleted").following())) {
            final Grant pinned = grant("pinned", 1);
            final FencePin pin = new FencePin(client, pinned);
            client.open(pinned).abandon();
            pin.poll();
            final FencedWriter idle = client.open(grant("idle", 2));
            final Opened openedFirst = idle.opened();
            try (FencedWriter writer = client.open(grant("deleted", 3))) {
                writer.write(VALUE);
                writer.delete();
            }
            cluster.await("the deletion", () -> follow(follower) == 2);
            client.open(grant("other", 4)).close();

            cluster.stop(cluster.leader());
            cluster.await("the idle writer's open", () -> client.poll() == 0 && idle.opened() != openedFirst);
            pin.poll();
            for (int serial = 5; serial < 10; serial++) {
                client.open(grant("order-" + serial, serial)).close();
            }

            assertEquals(1, client.open(pinned).write(VALUE).sequence());
            assertEquals(1, idle.write(VALUE).sequence());
            client.open(grant("deleted", 10)).write(VALUE);
            cluster.await("the next record", () -> follow(follower) == 3);
            assertEquals(List.of(false, true, false), deletions);
        }
    }

    private int follow(final RecordReplay follower) {
        follower.poll(record -> deletions.add(record.isDeletion()), 1);
        return deletions.size();
    }
}
