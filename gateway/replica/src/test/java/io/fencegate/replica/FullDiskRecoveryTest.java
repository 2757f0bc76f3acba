package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.PolledLog;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.LogState;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.segment.DiskReserve;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Holders free a disk that kept data has filled, although another log's snapshots never fit. Needs the right to mount. */
@Tag("full")
@Timeout(300)
class FullDiskRecoveryTest {
    private static final int MEBIBYTE = 1 << 20;

    /** Members free their disks at different times. With a much smaller reserve, the last one to do so stops. */
    private static final long RESERVE = JournalConfig.FREE_FLOOR_BYTES_DEFAULT;

    private static final long DISK_LENGTH = RESERVE + 128 * MEBIBYTE;
    private static final long FREED_LENGTH = RESERVE + 8 * MEBIBYTE;

    private static final List<byte[]> BATCH = Collections.nCopies(4, new byte[60_000]);

    private final List<Path> disks = new ArrayList<>();
    private int serial;

    @TempDir
    private Path root;

    @AfterEach
    void unmount() throws Exception {
        for (final Path disk : disks) {
            assertEquals(0, run("umount", "-l", disk.toString()));
        }
    }

    @Test
    void onASingleGateway() throws Exception {
        final JournalConfig journal = journal(mount(root.resolve("disk")).resolve("journal"));
        final List<Throwable> failures = new CopyOnWriteArrayList<>();
        try (MediaDriver driver = EmbeddedDriver.launch()) {
            final String aeron = driver.aeronDirectoryName();
            final Gateway gateway = Gateway.launch(
                    GatewayConfig.of(aeron, journal), Floor.NOTHING_LOST, (agent, cause) -> failures.add(cause));
            try (gateway;
                    FencegateClient client = FencegateClient.connect(
                            ClientConfig.of(aeron).withGateway("aeron:ipc").withClientId(1))) {
                fillAndFree(client, () -> {});
            }
        }
        assertEquals(List.of(), failures);
    }

    @Test
    void onAReplicatedGateway() throws Exception {
        try (GatewayTestCluster cluster = new GatewayTestCluster(root, this::withSmallFiles)) {
            for (int member = 0; member < GatewayTestCluster.MEMBERS; member++) {
                mount(cluster.directory(member));
            }
            cluster.startAll();
            try (FencegateClient client = FencegateClient.connect(cluster.client(1))) {
                fillAndFree(client, () -> {
                    final int leader = cluster.leader();
                    cluster.stop(leader);
                    cluster.start(leader);
                    cluster.awaitReady();
                });
            } finally {
                // A member that has stopped frees nothing, so its failure explains a timeout.
                assertEquals(List.of(), cluster.failures);
            }
            assertEquals(
                    List.of(),
                    cluster.notices.stream()
                            .filter(notice -> notice.contains("journal is corrupt"))
                            .toList());
        }
    }

    private void fillAndFree(final FencegateClient client, final Runnable failOver) {
        try (PolledLog huge = takeOver(client, "huge", Integer.MAX_VALUE)) {
            huge.append(BATCH);
        }
        try (PolledLog ledger = takeOver(client, "ledger", 50)) {
            appendUntilRefused(() -> ledger.append(BATCH));
        }
        for (int attempt = 0; attempt < 4; attempt++) {
            try (PolledLog huge = takeOver(client, "huge", Integer.MAX_VALUE)) {
                assertEquals(
                        Verdict.STORAGE_FULL,
                        assertThrows(RefusedException.class, huge::snapshot).verdict());
            }
        }
        awaitShareOfOtherLogs();
        failOver.run();
        try (PolledLog ledger = takeOver(client, "ledger", 50)) {
            // Retention may be making a copy in the reserve, and frees the original only afterwards.
            Await.slowlyUntil(() -> isAccepted(ledger::snapshot), () -> "waiting for a snapshot: free=" + freeLength());
            // A holder that sees a refusal trims at its newest snapshot.
            appendUntilRefused(() -> ledger.append(BATCH));
            awaitSpace(() -> ledger.append(BATCH));
        }

        try (FencedWriter events = client.open(grant("events", ++serial))) {
            events.trim(0);
            appendUntilRefused(() -> events.writeAtomic(BATCH));
            events.delete();
            awaitSpace(() -> events.writeAtomic(BATCH));
        }
    }

    /** One log takes at most half of the space for snapshots. Writes may have used some, and retention does briefly. */
    private void awaitShareOfOtherLogs() {
        final long floor = new DiskReserve(RESERVE, MEBIBYTE).snapshotFloor();
        final long freeLengthMin = floor + (RESERVE - floor) / 3;
        Await.slowlyUntil(
                () -> freeLength() > freeLengthMin,
                () -> "waiting for the space that a log leaves to others: free=" + freeLength());
    }

    /** Takes over a log whose snapshot has a number of entries of 4,000 bytes. */
    private PolledLog takeOver(final FencegateClient client, final String name, final int entries) {
        final String entry = "x".repeat(4000);
        final PolledLog log = client.log(
                name,
                LogState.ofText(text -> {}, () -> Stream.generate(() -> entry).limit(entries), () -> {}));
        log.takeOver(client.open(grant(name, ++serial)));
        return log;
    }

    /** A purge of the Raft log may leave a disk just short of full, where a trim is not urgent, so this refills it. */
    private void awaitSpace(final Runnable append) {
        Await.slowlyUntil(
                () -> keepFullUntilFreed() && isAccepted(append), () -> "waiting for space: free=" + freeLength());
    }

    /** Fills each disk up to its reserve, unless enough is free without the filling. Returns whether all are freed. */
    private boolean keepFullUntilFreed() throws IOException {
        boolean areAllFreed = true;
        for (final Path disk : disks) {
            final Path filling = disk.resolve("filling");
            final long free = disk.toFile().getUsableSpace();
            if (free + filling.toFile().length() > FREED_LENGTH) {
                Files.deleteIfExists(filling);
            } else {
                Files.write(filling, new byte[(int) Math.max(0, free - RESERVE)], CREATE, APPEND);
                areAllFreed = false;
            }
        }
        return areAllFreed;
    }

    private void appendUntilRefused(final Runnable append) {
        while (isAccepted(append)) {
            assertTrue(freeLength() > RESERVE / 2, "writes leave the reserve free");
        }
    }

    private static boolean isAccepted(final Runnable append) {
        try {
            append.run();
            return true;
        } catch (final RefusedException refused) {
            assertEquals(Verdict.STORAGE_FULL, refused.verdict());
            return false;
        }
    }

    private long freeLength() {
        return disks.stream()
                .mapToLong(disk -> disk.toFile().getUsableSpace())
                .min()
                .orElseThrow();
    }

    private MemberConfig withSmallFiles(final MemberConfig config) {
        final StorageConfig storage = config.node().storage();
        return config.withGateway(GatewayConfig.of("replaced", journal(root)))
                .withNode(
                        base -> base.with(new StorageConfig(storage.directory(), storage.aeronDirectory(), 1, MEBIBYTE))
                                .with(MaintenanceConfig.DEFAULT.withSnapshotLength(MEBIBYTE)));
    }

    private static JournalConfig journal(final Path directory) {
        return new JournalConfig(directory, MEBIBYTE, RESERVE, 64 << 10)
                .withRetained(4 * MEBIBYTE, JournalConfig.RETAINED_NS_ALL);
    }

    private Path mount(final Path disk) throws Exception {
        Files.createDirectories(disk);
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=" + DISK_LENGTH, "tmpfs", disk.toString()) == 0,
                "no tmpfs can be mounted here");
        disks.add(disk);
        return disk;
    }

    private static int run(final String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        } catch (final IOException missing) {
            return -1;
        }
    }
}
