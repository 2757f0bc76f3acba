package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static io.fencegate.replica.Writes.payload;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.cluster.ConsensusModule;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LogReader;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.cluster.maintenance.MaintenanceCounters;
import io.fencegate.cluster.quorum.Confirmations;
import io.fencegate.testsupport.TestNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.agrona.collections.MutableInteger;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads, fetches and lists need a majority's answer, but neither a log entry nor a follower's log. */
@Tag("system")
class ReadsWithoutLogTest {
    private static final int READS = 20;

    @Test
    void readsAppendNothingWhicheverFollowerIsDown(@TempDir final Path directory) {
        try (GatewayTestCluster cluster = GatewayTestCluster.started(directory, UnaryOperator.identity());
                FencegateClient client = FencegateClient.connect(cluster.client(1));
                Aeron leader = connect(cluster, cluster.leader())) {
            client.open(grant("orders", 1)).write(payload("first", 8));
            final long committed = counter(leader, AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID);

            readInAllWays(client);
            for (final int follower : cluster.runningBut(cluster.leader())) {
                cluster.stop(follower);
                readInAllWays(client);
                cluster.start(follower);
                cluster.awaitReady();
            }

            assertEquals(committed, counter(leader, AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID));
            cluster.await(
                    "the entries of the term's start, the open and the write",
                    () -> counter(leader, MaintenanceCounters.LOG_ENTRIES_TYPE_ID) == 3);
        }
    }

    @Test
    void readsPassAnUncommittedWriteButNeedAnAnswer(@TempDir final Path directory) {
        final long second = TimeUnit.SECONDS.toNanos(1);
        try (TestNetwork network = TestNetwork.open();
                GatewayTestCluster cluster =
                        GatewayTestCluster.started(directory, ReadsWithoutLogTest::withSleepingThreads);
                FencegateClient client = FencegateClient.connect(cluster.client(1));
                FencegateClient other = FencegateClient.connect(cluster.client(2))) {
            client.open(grant("orders", 1)).write(payload("first", 8));
            final FencedWriter writer = other.open(grant("stock", 2));
            // The first list looks for the leader with a hello, which waits for earlier writes.
            assertEquals(1, client.list("").size());
            final List<Path> followers = cluster.runningBut(cluster.leader()).stream()
                    .map(cluster::aeronDirectory)
                    .toList();

            followers.forEach(follower -> network.drop(follower, ConsensusModule.Configuration.logStreamId()));
            assertEquals(1, writer.offer(new UnsafeBuffer(payload("second", 8)), 0, 8));
            other.poll();
            for (int i = 0; i < READS; i++) {
                assertEquals(1, client.read("orders").sequence());
                assertEquals(1, client.list("").size());
            }
            network.heal();

            try (FencegateClient hasty =
                    FencegateClient.connect(cluster.client(3).withTimeouts(3 * second, second, 3 * second))) {
                assertEquals(1, hasty.read("orders").sequence());
                followers.forEach(follower -> network.drop(follower, Confirmations.STREAM_ID));
                assertThrows(NotReachableException.class, () -> hasty.read("orders"));
                network.heal();
            }
            assertEquals(1, client.read("orders").sequence());
        }
    }

    private static void readInAllWays(final FencegateClient client) {
        for (int i = 0; i < READS; i++) {
            assertEquals(1, client.read("orders").sequence());
        }
        assertThrows(RefusedException.class, () -> client.read("unknown"));
        assertEquals(1, client.list("").size());
        final MutableInteger records = new MutableInteger();
        try (LogReader reader = client.read("orders", 0)) {
            reader.readAll(record -> records.increment());
        }
        assertEquals(1, records.get());
    }

    /** A test network cannot wake a member's threads. */
    private static MemberConfig withSleepingThreads(final MemberConfig config) {
        return config.withNode(base -> base.with(ThreadingConfig.of(IdlePolicy.SLEEP)));
    }

    private static Aeron connect(final GatewayTestCluster cluster, final int member) {
        return Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(cluster.aeronDirectory(member).toString()));
    }

    private static long counter(final Aeron aeron, final int typeId) {
        final MutableLong value = new MutableLong(Aeron.NULL_VALUE);
        aeron.countersReader().forEach((id, type, key, label) -> {
            if (type == typeId) {
                value.set(aeron.countersReader().getCounterValue(id));
            }
        });
        return value.get();
    }
}
