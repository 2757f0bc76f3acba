package io.fencegate.verification.powercut;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.cluster.aeron.files.DirectoryCheck;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.cluster.integrity.CommitMark;
import io.fencegate.codecs.internal.LostBlocks;
import io.fencegate.core.grant.SealKey;
import io.fencegate.journal.Floor;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalReport;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecoveryHandler;
import io.fencegate.sequencer.SequencerConfig;
import io.fencegate.sequencer.SequencerNode;
import io.fencegate.testsupport.Await;
import io.fencegate.verification.harness.MountNamespace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restarts on ext4 after a write to the disk has failed. The page cache then has data that the disk lacks, and no later
 * sync reports that.
 */
@Tag("system")
class FailedSyncTest {
    private static final int BLOCK_LENGTH = 4096;
    private static final int FRAME_HEADER_LENGTH = 32;
    private static final int PATTERN_LENGTH = 24;
    private static final RecoveryHandler IGNORE = new RecoveryHandler() {
        @Override
        public void onRecovering() {
            // No clients wait.
        }

        @Override
        public void onResource(final FenceState resource) {
            // The files are verified instead.
        }
    };

    @TempDir
    private static Path directory;

    private static SimulatedDisk disk;

    private final Queue<String> stops = new ConcurrentLinkedQueue<>();

    @BeforeAll
    static void mount() throws IOException {
        final String obstacle = MountNamespace.obstacle();
        assumeTrue(obstacle == null, () -> "SKIPPED: this machine does not let us mount: " + obstacle);
        disk = new SimulatedDisk(Files.createDirectory(directory.resolve("disk")));
    }

    @AfterAll
    static void unmount() {
        CloseHelper.close(disk);
    }

    @Test
    void aGatewaysStartPutsTheRecoveredRecordsOnDisk() throws IOException {
        final Path source = directory.resolve("journal");
        final Path killed = disk.files().resolve("journal");
        final UnsafeBuffer name = new UnsafeBuffer("a name that the disk refuses".getBytes(StandardCharsets.UTF_8));
        final long position;
        try (Journal journal = open(source)) {
            journal.appender().appendFenceRaised(0, 7, 1, 0, name, 0, name.capacity());
            journal.fenceLog().append(0, 7, 1, 0, name, 0, name.capacity());
            position = journal.position();
            final JournalDirectory files = new JournalDirectory(source);
            copy(
                    source,
                    killed,
                    Map.of(
                            files.segmentFile(1, 1),
                            name.byteArray(),
                            files.fenceLog(files.checkpointLast()),
                            name.byteArray()));
        }

        open(killed).close();
        disk.restorePower();

        final JournalReport report = JournalVerifier.verify(killed);
        assertTrue(report.isIntact(), () -> report.violation().toString());
        assertEquals(position + 1, report.positionLast());
    }

    @Test
    void aNodeStopsAtAFailedSyncAndItsStartPutsItsLogAndVoteOnDisk() throws IOException {
        final Path source = directory.resolve("node");
        final Path killed = disk.files().resolve("node");
        final Map<Path, byte[]> refused = new LinkedHashMap<>();
        try (SequencerNode node = launch(source)) {
            Await.until("a log", () -> node.isLeader() && node.counters().positionApplied() > 0);
            for (final String name : List.of(
                    "archive/0-0.rec", "archive/archive.catalog", "cluster/recording.log", "cluster/node-state.dat")) {
                refused.put(source.resolve(name), lastBytes(Files.readAllBytes(source.resolve(name))));
            }
            copy(source, killed, refused);
        }
        // The copy of the log is all one failed write, which no commit can have covered.
        Files.deleteIfExists(killed.resolve("run").resolve(CommitMark.FILE_NAME));
        final Map<Path, byte[]> cached = new LinkedHashMap<>();
        for (final Path file : refused.keySet()) {
            final Path copy = killed.resolve(source.relativize(file));
            cached.put(copy, Files.readAllBytes(copy));
        }

        DirectoryCheck.verify(killed.resolve("archive"), killed.resolve("cluster"), killed.resolve("run"));
        // The check has added the log's end to the catalog.
        final Path catalog = killed.resolve("archive/archive.catalog");
        cached.put(catalog, Files.readAllBytes(catalog));
        disk.restorePower();

        for (final Map.Entry<Path, byte[]> file : cached.entrySet()) {
            assertArrayEquals(file.getValue(), Files.readAllBytes(file.getKey()), file.getKey()::toString);
        }
        final byte[] log = cached.get(killed.resolve("archive/0-0.rec"));
        assertStopsAt(Arrays.copyOfRange(log, FRAME_HEADER_LENGTH, FRAME_HEADER_LENGTH + PATTERN_LENGTH));
    }

    @Test
    void anAppendToALostBlockOfZerosReachesTheDisk() throws IOException {
        final Path file = disk.files().resolve("zeros");
        final byte[] text = "a frame that ends in zeros".getBytes(StandardCharsets.UTF_8);
        final int end = BLOCK_LENGTH + FRAME_HEADER_LENGTH;
        Files.write(file, new byte[BLOCK_LENGTH]);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(1), 4 * BLOCK_LENGTH);
            channel.force(true);
            disk.refuse(text);
            channel.write(ByteBuffer.allocate(end).put(0, text), 0);
            channel.write(ByteBuffer.wrap(text), BLOCK_LENGTH);
            assertThrows(IOException.class, () -> channel.force(false));
            disk.recover();
            channel.write(ByteBuffer.allocate(end).put(0, text), 0);
            channel.force(true);
        }

        LostBlocks.repair(file, 0, end);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(text), end);
            channel.force(false);
        }
        disk.restorePower();

        assertArrayEquals(text, Arrays.copyOfRange(Files.readAllBytes(file), end, end + text.length));
    }

    private void assertStopsAt(final byte[] startOfEveryLog) {
        disk.refuse(startOfEveryLog);
        final SequencerNode node = launch(disk.files().resolve("stopped"));
        try {
            final String stop = Await.value(stops::poll, () -> "errors=" + node.errors());
            assertTrue(stop.matches("SERVICE_FAILED .*a sync failed.*"), stop);
        } finally {
            disk.recover();
            CloseHelper.quietClose(node);
        }
    }

    private SequencerNode launch(final Path node) {
        return SequencerNode.launch(
                SequencerConfig.deployed(
                        0,
                        PortFinder.members("localhost", 1),
                        node,
                        directory.resolve("aeron-" + node.getFileName()),
                        SealKey.Source.of(SealKey.parse("000102030405060708090a0b0c0d0e0f"))),
                (member, reason, message, cause) -> stops.add(reason + " " + message));
    }

    private static Journal open(final Path journal) {
        return Journal.open(new JournalConfig(journal, 1 << 20, 0, 64 << 10), new Floor(0), IGNORE);
    }

    /** Copies what a kill would leave. The sync of a file in {@code refused} fails at the bytes given for it. */
    private static void copy(final Path from, final Path to, final Map<Path, byte[]> refused) throws IOException {
        final List<Path> paths;
        try (Stream<Path> tree = Files.walk(from)) {
            paths = tree.filter(path -> !path.toString().matches(".*(\\.new|-mark.*\\.dat)"))
                    .toList();
        }
        for (final Path path : paths) {
            final Path copy = to.resolve(from.relativize(path));
            if (Files.isDirectory(path)) {
                Files.createDirectories(copy);
                continue;
            }
            final byte[] bytes = Files.readAllBytes(path);
            try (FileChannel channel =
                    FileChannel.open(copy, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                if (bytes.length > 0) {
                    channel.write(ByteBuffer.allocate(1), bytes.length - 1);
                }
                channel.force(true);
                final ByteBuffer content = ByteBuffer.wrap(bytes, 0, usedLength(bytes));
                if (refused.containsKey(path)) {
                    disk.refuse(refused.get(path));
                    channel.write(content);
                    assertThrows(IOException.class, () -> channel.force(false), copy::toString);
                    disk.recover();
                } else {
                    channel.write(content);
                }
                channel.force(true);
            }
        }
    }

    private static byte[] lastBytes(final byte[] bytes) {
        final int end = usedLength(bytes);
        return Arrays.copyOfRange(bytes, Math.max(0, end - PATTERN_LENGTH), end);
    }

    private static int usedLength(final byte[] bytes) {
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }
}
