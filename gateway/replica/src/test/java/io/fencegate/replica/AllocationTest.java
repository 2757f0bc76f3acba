package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static io.fencegate.replica.Writes.payload;
import static io.fencegate.replica.Writes.writeNumbers;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.ThreadMXBean;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.GatewayConfig;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service threads of the leader and the followers do not allocate for writes and reads. */
@Tag("system")
class AllocationTest {
    private static final int ROUNDS_MAX = 20;

    @Test
    void writesAndReadsDoNotAllocate(@TempDir final Path directory) {
        final UnaryOperator<MemberConfig> oneSegment =
                config -> config.withGateway(GatewayConfig.of("replaced", JournalConfig.of(directory)));
        try (GatewayTestCluster cluster = GatewayTestCluster.started(directory, oneSegment);
                FencegateClient client = FencegateClient.connect(cluster.client(1))) {
            final FencedWriter writer = client.open(grant("orders", 1));
            final long[] threads = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().matches("gw-\\d-service"))
                    .mapToLong(Thread::threadId)
                    .toArray();
            assertEquals(GatewayTestCluster.MEMBERS, threads.length);

            // Class loading, compilation and elections allocate in some rounds. A fault would show in all.
            long allocated = -1;
            for (int round = 0; round < ROUNDS_MAX && allocated != 0; round++) {
                final long before = allocatedBy(threads);
                writeNumbers(writer, 1, 5000, 64);
                for (int i = 0; i < 20; i++) {
                    writer.write(payload(i, 64));
                    client.read("orders");
                }
                allocated = allocatedBy(threads) - before;
            }
            assertEquals(0, allocated);
        }
    }

    private static long allocatedBy(final long[] threads) {
        return Arrays.stream(((ThreadMXBean) ManagementFactory.getThreadMXBean()).getThreadAllocatedBytes(threads))
                .sum();
    }
}
