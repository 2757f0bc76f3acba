package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.RefusedException;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.FenceLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members whose fence tables have different limits serve up to the lowest, and none of them stops. */
@Tag("system")
@Tag("full")
class DifferentLimitsTest {
    private int names;

    @Test
    void aLimitIsRaisedAndLoweredOneMemberAtATime(@TempDir final Path directory) {
        try (GatewayTestCluster cluster = GatewayTestCluster.started(directory, limit(2));
                FencegateClient client = FencegateClient.connect(cluster.client(1))) {
            assertTrue(tryNewName(client) && tryNewName(client));

            // Member 2 comes last. Whichever leads meanwhile, it has the higher limit, and must not use it.
            restart(cluster, 0, 100);
            restart(cluster, 1, 100);
            cluster.stop(2);
            assertFalse(tryNewName(client));
            cluster.start(2, limit(100));
            cluster.await("the higher limit", () -> tryNewName(client));

            // It outlasts a restart of all members, although one stays down.
            cluster.await("the stored limit", () -> isStored(cluster, 0) && isStored(cluster, 1));
            cluster.stopAll();
            cluster.start(0, limit(100));
            cluster.start(1, limit(100));
            assertTrue(tryNewName(client) && tryNewName(client));

            // A member starts with more fences than its limit, and applies those that it has missed.
            cluster.start(2, limit(1));
            cluster.await("the lower limit", () -> !tryNewName(client));
            assertEquals(names, cluster.finish().size());
        }
    }

    private static void restart(final GatewayTestCluster cluster, final int member, final int resources) {
        cluster.stop(member);
        cluster.start(member, limit(resources));
        cluster.awaitReady();
    }

    private static UnaryOperator<MemberConfig> limit(final int resources) {
        return config -> config.withGateway(config.gateway().withFences(new FenceLimits(resources, 4096, 1024, true)));
    }

    private static boolean isStored(final GatewayTestCluster cluster, final int member) {
        try {
            return Files.readString(cluster.journal(member).resolveSibling("limits"))
                    .equals("100 4096\n");
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean tryNewName(final FencegateClient client) {
        try (FencedWriter writer = client.open(grant("order/" + names, 1))) {
            writer.write(new byte[] {1});
            names++;
            return true;
        } catch (final RefusedException full) {
            assertEquals(Verdict.TABLE_FULL, full.verdict());
            return false;
        }
    }
}
