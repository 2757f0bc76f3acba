package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static io.fencegate.replica.Writes.numbers;
import static io.fencegate.replica.Writes.writeNumbers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.StorageConfig;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member with damaged or outdated files rebuilds them from its peers, without an operator. */
class RebuildTest {
    private static final int MEBIBYTE = 1 << 20;
    private static final int LOG_BUDGET = 4 * MEBIBYTE;
    private static final int LENGTH = 4096;
    private static final int FIRST_WRITES = 20;

    private TestCluster cluster;
    private FencegateClient client;
    private FencedWriter writer;
    private int written;

    @BeforeEach
    void startCluster(@TempDir final Path directory) {
        cluster = new TestCluster(directory, RebuildTest::withSmallLog);
        cluster.startAll();
        client = FencegateClient.connect(cluster.client(1));
        writer = client.open(grant("orders", 1));
        write(FIRST_WRITES);
    }

    @AfterEach
    void stopCluster() {
        client.close();
        cluster.close();
    }

    @Test
    void aFlippedBitInTheJournalOrTheLogIsRepaired() throws IOException {
        final int member = stopCurrentFollower();
        flipBitInFirstPayload(cluster.journal(member), ".cq4");
        cluster.start(member);
        cluster.awaitNotice("member " + member + " has a damaged journal");
        cluster.awaitReady();
        assertTrue(Files.isDirectory(cluster.directory(member).resolve("journal.damaged")));

        cluster.stop(member);
        flipBitInFirstPayload(cluster.directory(member).resolve("archive"), ".rec");
        cluster.start(member);
        cluster.awaitNotice("moved its Raft directory");
        write(FIRST_WRITES);

        assertEquals(numbers(written), cluster.finish());
    }

    @Test
    void aMemberThatLostOnlyItsJournalCopiesIt() {
        final int member = stopCurrentFollower();
        IoUtil.delete(cluster.journal(member).toFile(), false);
        write(FIRST_WRITES);
        cluster.start(member);
        cluster.awaitNotice("member " + member + " has copied and verified the journal: positionLast=4");

        assertEquals(numbers(written), cluster.finish());
    }

    @Test
    void theLogIsPurgedWhileAMemberIsDownAndThatMemberCatchesUpLater() {
        final int member = stopCurrentFollower();
        final long missed = cluster.member(cluster.leader()).log().end() + LOG_BUDGET;
        cluster.await("a purge on both survivors", () -> {
            write(MEBIBYTE / LENGTH);
            return cluster.member((member + 1) % 3).log().start() > missed
                    && cluster.member((member + 2) % 3).log().start() > missed;
        });
        cluster.start(member);
        cluster.awaitNotice("member " + member + " has a journal that ends before its snapshot");
        write(FIRST_WRITES);

        assertEquals(numbers(written), cluster.finish());
    }

    private int stopCurrentFollower() {
        final int member = cluster.follower();
        final long position = cluster.member(cluster.leader()).position();
        cluster.await("the follower's journal", () -> cluster.member(member).position() == position);
        cluster.stop(member);
        return member;
    }

    private void write(final int count) {
        writeNumbers(writer, written + 1, written + count, LENGTH);
        written += count;
    }

    private static void flipBitInFirstPayload(final Path directory, final String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file :
                    files.filter(path -> path.toString().endsWith(suffix)).toList()) {
                final int offset =
                        Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(" ".repeat(100));
                if (offset >= 0) {
                    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
                        bytes.seek(offset);
                        bytes.write(' ' ^ 1);
                    }
                    return;
                }
            }
        }
        throw new AssertionError("no payload in " + directory);
    }

    private static MemberConfig withSmallLog(final MemberConfig config) {
        final NodeConfig node = config.node();
        return config.withNode(
                new StorageConfig(node.storage().directory(), node.storage().aeronDirectory(), 1, MEBIBYTE),
                node.threading(),
                MaintenanceConfig.DEFAULT.withSnapshotLength(MEBIBYTE).withLogBudget(LOG_BUDGET));
    }
}
