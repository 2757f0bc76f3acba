package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static io.fencegate.replica.Writes.numbers;
import static io.fencegate.replica.Writes.payload;
import static io.fencegate.replica.Writes.writeNumbers;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients see while members come and go. */
@Tag("system")
class FailoverTest {
    private static final int WRITES = 20_000;

    private GatewayTestCluster cluster;

    @BeforeEach
    void startCluster(@TempDir final Path directory) {
        cluster = new GatewayTestCluster(directory, UnaryOperator.identity());
        cluster.startAll();
    }

    @AfterEach
    void stopCluster() {
        cluster.close();
    }

    @Test
    void writesFencesAndReplaysSurviveTheLeaderAndItsDisk() {
        try (FencegateClient stale = FencegateClient.connect(cluster.client(1));
                FencegateClient holder = FencegateClient.connect(cluster.client(2));
                RecordReplay replay = stale.replay(ReplayRange.of("orders").following())) {
            final FencedWriter fenced = stale.open(grant("orders", 1));
            final FencedWriter writer = holder.open(grant("orders", 2));
            final List<Long> replayed = new ArrayList<>();
            final int leader = cluster.leader();

            final CompletableFuture<Void> stream =
                    CompletableFuture.runAsync(() -> writeNumbers(writer, 1, WRITES, 64));
            awaitReplay(replay, replayed, WRITES / 20);
            cluster.wipe(leader);
            stream.join();
            cluster.awaitNotice("member " + cluster.leader() + " is the leader");
            writer.write(payload(WRITES + 1, 1 << 16));
            awaitReplay(replay, replayed, WRITES + 1);

            assertEquals(LongStream.rangeClosed(1, WRITES + 1).boxed().toList(), replayed);
            assertArrayEquals(payload(WRITES + 1, 1 << 16), stale.read("orders").payload());
            assertThrows(StaleTokenException.class, () -> stale.open(fenced.grant()));
            cluster.start(leader);
        }
        assertEquals(numbers(WRITES + 1), cluster.finish());
    }

    @Test
    void nothingIsAcknowledgedOrReadWithoutAMajority() {
        final long second = TimeUnit.SECONDS.toNanos(1);
        try (FencegateClient patient = FencegateClient.connect(cluster.client(1));
                FencegateClient hasty =
                        FencegateClient.connect(cluster.client(2).withTimeouts(second, second, second))) {
            patient.open(grant("orders", 1)).write(payload(1, 8));
            final int survivor = cluster.leader();
            cluster.stop((survivor + 1) % 3);
            cluster.stop((survivor + 2) % 3);

            assertThrows(NotReachableException.class, () -> hasty.read("orders"));
            assertThrows(NotReachableException.class, () -> hasty.open(grant("stock", 2)));

            cluster.stop(survivor);
            cluster.startAll();
            assertArrayEquals(payload(1, 8), patient.read("orders").payload());
        }
        assertEquals(numbers(1), cluster.finish());
    }

    private void awaitReplay(final RecordReplay replay, final List<Long> sequences, final int count) {
        cluster.await(count + " replayed records", () -> {
            int polled;
            do {
                polled = replay.poll(record -> sequences.add(record.sequence()), 100);
            } while (polled > 0 && sequences.size() < count);
            return sequences.size() >= count;
        });
    }
}
