package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static io.fencegate.replica.Writes.numbers;
import static io.fencegate.replica.Writes.writeNumbers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.grant.Partition;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.replica.backup.CompletenessCheck;
import io.fencegate.replica.backup.PeersFile;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member with damaged or outdated files rebuilds them from its peers, without an operator. */
@Tag("system")
class RebuildTest {
    private static final int MEBIBYTE = 1 << 20;
    private static final int LOG_BUDGET = 4 * MEBIBYTE;
    private static final int LENGTH = 4096;
    private static final int FIRST_WRITES = 20;

    private GatewayTestCluster cluster;
    private FencegateClient client;
    private FencedWriter writer;
    private int written;

    @BeforeEach
    void startCluster(@TempDir final Path directory) {
        cluster = new GatewayTestCluster(directory, RebuildTest::withSmallLog);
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

    /** A batch is as long as the log between two snapshots, so these tend to lie inside one. */
    @Test
    @Tag("full")
    void theLargestBatchesSurviveSnapshotsTheLeadersDiskAndARestartOfAll() {
        writeBatches(4);
        final int leader = cluster.leader();
        final CompletableFuture<Void> batches = CompletableFuture.runAsync(() -> writeBatches(8));
        final long position = cluster.member(leader).position();
        cluster.await("a batch", () -> cluster.member(leader).position() > position || batches.isDone());
        cluster.wipe(leader);
        batches.join();
        cluster.start(leader);
        cluster.awaitReady();
        cluster.stopAll();
        cluster.startAll();
        writeBatches(1);
        writer.trim(written);

        assertEquals(written - 1, client.read("orders").offset());
        assertEquals(numbers(written), cluster.finish());
    }

    private void writeBatches(final int count) {
        for (int i = 0; i < count; i++) {
            final List<byte[]> batch = IntStream.rangeClosed(written + 1, written + MEBIBYTE / LENGTH)
                    .mapToObj(number -> Writes.payload(number, LENGTH))
                    .toList();
            assertEquals(
                    written, writer.writeAtomicIfNext(written, batch).get(0).offset());
            written += batch.size();
        }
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
    @Tag("full")
    void aMemberThatRestartsItselfKeepsItsThreadSettings() throws IOException {
        final int member = stopCurrentFollower();
        flipBitInFirstPayload(cluster.directory(member).resolve("archive"), ".rec");
        final List<Thread> created = new CopyOnWriteArrayList<>();
        final List<String> setUp = new CopyOnWriteArrayList<>();
        final AtomicBoolean hasPolled = new AtomicBoolean();
        final ThreadFactory recording = task -> {
            final Thread thread = new Thread(task);
            created.add(thread);
            return thread;
        };
        final ThreadingConfig threading =
                new ThreadingConfig(IdlePolicy.WAKE, thread -> recording, UnaryOperator.identity());
        final EventLoopSetup polling = current -> {
            setUp.add(Thread.currentThread().getName());
            final IdleStrategy backoff = new BackoffIdleStrategy();
            return new WorkCountIdleStrategy(workCount -> {
                hasPolled.set(true);
                backoff.idle(workCount);
            });
        };

        cluster.start(member, config -> config.withEventLoop(polling).withNode(base -> base.with(threading)));
        cluster.awaitNotice("moved its Raft directory");
        write(FIRST_WRITES);

        assertEquals(numbers(written), cluster.finish());
        assertEquals(Set.of("gw-" + member + "-service"), Set.copyOf(setUp));
        assertTrue(hasPolled.get());
        assertTrue(created.stream().anyMatch(thread -> thread.getName().equals("gw-" + member + "-restart")));
    }

    @Test
    void membersThatAreAllDamagedKeepTheirFiles() throws IOException {
        cluster.awaitEqualPositions();
        cluster.stopAll();
        for (int member = 0; member < GatewayTestCluster.MEMBERS; member++) {
            Files.createDirectories(cluster.directory(member).resolve("journal.damaged/earlier"));
            flipBitInFirstPayload(cluster.journal(member), ".cq4");
        }
        startAllAndAwait("keeps its unusable journal unchanged");
        cluster.stopAll();
        for (int member = 0; member < GatewayTestCluster.MEMBERS; member++) {
            assertTrue(Files.exists(cluster.directory(member).resolve("journal.damaged/earlier")));
            assertEquals(
                    3,
                    JournalVerifier.verify(cluster.journal(member)).violation().position());
            flipBitInFirstPayload(cluster.directory(member).resolve("archive"), ".rec");
        }
        startAllAndAwait("keeps its Raft directory unchanged");
        cluster.stopAll();
        for (int member = 0; member < GatewayTestCluster.MEMBERS; member++) {
            assertFalse(Files.exists(cluster.directory(member).resolve("raft-aside")));
        }
        assertEquals(List.of(), cluster.failures);
    }

    @Test
    @Tag("full")
    void journalsThatWereAllSetAsideAreTakenBackIfTheyVerify() throws IOException {
        cluster.stopAll();
        for (int member = 0; member < GatewayTestCluster.MEMBERS; member++) {
            Files.move(cluster.journal(member), cluster.directory(member).resolve("journal.damaged"));
        }
        cluster.startAll();

        assertEquals(numbers(written), cluster.finish());
    }

    @Test
    void aJournalIsCompleteOnlyIfItHasTheLeadersLastRecord() throws IOException {
        final int member = cluster.follower();
        final Path journal = cluster.journal(member);
        final Path peers = cluster.directory(member).resolve("peers");
        final CompletenessCheck.Result result = CompletenessCheck.await(journal, Duration.ofMinutes(1));
        assertEquals(Optional.empty(), result.doubtAt(written + 2));
        assertTrue(result.doubtAt(written + 1).isPresent());
        assertEquals(written, JournalVerifier.verify(journal).writesAccepted());

        final byte[] addresses = Files.readAllBytes(peers);
        cluster.stop(member);
        write(1);
        assertDoubt(journal, "not running");
        // With this file it looks like a member that runs and lags.
        Files.write(peers, addresses);
        cluster.await("the leader's response", () -> doubtOf(journal).endsWith("at position " + (written + 2)));
        // The leader still believes that it leads.
        cluster.stop(cluster.follower());
        assertDoubt(journal, "no member confirmed");
    }

    @Test
    void aMemberThatHasOnlyLedStopsCleanly() {
        final PeersFile peers = new PeersFile(cluster.journal(cluster.leader()));

        cluster.stopAll();

        assertFalse(peers.exists());
    }

    @Test
    void aReplacedMemberOfAnotherPartitionIsRefused() {
        final int member = stopCurrentFollower();
        IoUtil.delete(cluster.journal(member).toFile(), false);
        final Partition other = new Partition(Partition.indexOf("orders", 2), 2);
        cluster.start(
                member,
                config -> config.withGateway(config.gateway()
                        .withScope(new GatewayScope(config.gateway().scope().issuer(), other))));

        cluster.awaitFailure("belongs to partition 0/1, but this gateway is partition " + other);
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
    @Tag("full")
    void aMemberIsReplacedEvenIfEveryPeerHasDamageBeforeItsCheckpoint() throws IOException {
        cluster.awaitEqualPositions();
        final int member = stopCurrentFollower();
        IoUtil.delete(cluster.journal(member).toFile(), false);
        for (final int peer : List.of((member + 1) % 3, (member + 2) % 3)) {
            cluster.await(
                    "a checkpoint",
                    () -> JournalCheckpoint.write(cluster.journal(peer), 0).position() == written + 2);
            flipBitInFirstPayload(cluster.journal(peer), ".cq4");
        }
        cluster.start(member);
        cluster.awaitNotice("member " + member + " has copied a journal with damaged history");
        cluster.awaitReady();
        write(FIRST_WRITES);

        cluster.awaitEqualPositions();
        assertEquals(
                3, JournalVerifier.verify(cluster.journal(member)).violation().position());
    }

    @Test
    @Tag("full")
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

    private void startAllAndAwait(final String notice) {
        IntStream.range(0, GatewayTestCluster.MEMBERS).forEach(cluster::start);
        cluster.await(
                "all members to report: " + notice,
                () -> cluster.notices.stream()
                                .filter(text -> text.contains(notice))
                                .distinct()
                                .count()
                        == GatewayTestCluster.MEMBERS);
    }

    private static void assertDoubt(final Path journal, final String part) {
        final String doubt = doubtOf(journal);
        assertTrue(doubt.contains(part), doubt);
    }

    private static String doubtOf(final Path journal) {
        return CompletenessCheck.await(journal, Duration.ZERO).doubt().orElseThrow();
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
        return config.withNode(base -> base.with(new StorageConfig(
                        node.storage().directory(), node.storage().aeronDirectory(), 1, MEBIBYTE))
                .with(MaintenanceConfig.DEFAULT.withSnapshotLength(MEBIBYTE).withLogBudget(LOG_BUDGET)));
    }
}
