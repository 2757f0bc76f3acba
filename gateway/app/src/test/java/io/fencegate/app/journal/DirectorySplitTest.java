package io.fencegate.app.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.cli.CommandException;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.Floor;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalRole;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.recovery.RecoveryHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of a split, on journals that hold only fences. */
@Tag("system")
class DirectorySplitTest {
    private static final int NAMES = 12;

    @TempDir
    private Path root;

    /** Runs no clean-up, like a killed process. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    @Test
    @Tag("full")
    void aSplitThatIsKilledAtAnyStepCanBeRepeated() throws IOException {
        final List<String> steps = new ArrayList<>();
        split(twoPartitions("whole"), 4, 0, steps::add);
        assertTrue(steps.size() > 15, steps.toString());

        for (int step = 0; step < steps.size(); step++) {
            final Path directory = twoPartitions("killed" + step);
            final int[] left = {step};
            assertThrows(
                    Killed.class,
                    () -> split(directory, 4, 0, done -> {
                        if (left[0]-- == 0) {
                            throw new Killed();
                        }
                    }));
            assertEachNameHasAtMostOneGateway(directory);

            split(directory, 4, 0, done -> {});
            assertSplit(directory, 4);
        }
    }

    @Test
    void aParentThatServesBetweenTwoAttemptsLosesNothing() throws IOException {
        final Path directory = twoPartitions("dir");
        assertThrows(
                Killed.class,
                () -> split(directory, 4, 0, done -> {
                    if (done.startsWith("retired")) {
                        throw new Killed();
                    }
                }));
        assertThrows(CommandException.class, () -> split(directory, 6, 0, done -> {}));
        raise(journalOf(directory, 1), new Partition(1, 2), 100);

        split(directory, 4, 0, done -> {});
        assertTrue(fencesOf(journalOf(directory, 3)).values().stream().allMatch(token -> token > 100));
    }

    @Test
    void aFullDiskChangesNothing() throws IOException {
        final Path directory = twoPartitions("dir");
        assertThrows(IOException.class, () -> split(directory, 4, Long.MAX_VALUE >> 2, done -> {}));
        assertFalse(Files.exists(directory.resolve("split.new")));
        assertSplit(directory, 2);

        assertThrows(CommandException.class, () -> split(directory, 3, 0, done -> {}));
        assertTrue(split(directory, 6, 0, done -> {}));
        assertFalse(split(directory, 6, 0, done -> {}));
        assertSplit(directory, 6);
    }

    @Test
    void aGatewayOnItsOwnHostGetsOnlyItsChildren() throws IOException {
        final Path directory = PartitionDirectories.of(twoPartitions("dir"), 1);
        assertTrue(split(directory, 4, 0, done -> {}));
        assertFalse(split(directory, 4, 0, done -> {}));

        assertEquals(List.of(new Partition(1, 4), new Partition(3, 4)), DirectorySplit.childrenIn(directory, 4));
        assertEquals("1/2\n", Files.readString(journalOf(directory, 3).resolve("split-from")));
        assertEquals(expected(new Partition(3, 4)), fencesOf(journalOf(directory, 3)));
        assertThrows(JournalForeignException.class, () -> fencesOf(directory.resolve("journal")));
        assertEquals(Verdict.WRONG_PARTITION, Verdict.ofCode(RecordView.PLACEHOLDER_VERDICT_CODE));
    }

    @Test
    void theDirectoryOfUpGetsNoMorePartitionsThanUpCanRun() throws IOException {
        final Path directory = twoPartitions("dir");
        Files.createDirectory(directory.resolve("sequencer"));

        assertThrows(CommandException.class, () -> split(directory, 18, 0, done -> {}));
        assertSplit(directory, 2);

        Files.delete(directory.resolve("sequencer"));
        assertTrue(split(directory, 18, 0, done -> {}));
        assertEquals(18, PartitionDirectories.countOf(directory));
        assertFalse(split(directory, 18, 0, done -> {}));
    }

    @Test
    void membersKeepTheirIdentityWhereverTheSplitIsKilled() throws IOException {
        for (int step = 0; step < 3; step++) {
            final Path directory = root.resolve("killed" + step);
            final long identity = restoredMembers(directory, 3);
            final int[] left = {step};
            assertThrows(
                    Killed.class,
                    () -> split(directory, 2, 0, done -> {
                        if (done.startsWith("retired") && left[0]-- == 0) {
                            throw new Killed();
                        }
                    }));

            split(directory, 2, 0, done -> {});
            try (Journal child =
                    Journal.resume(configOf(directory.resolve("partition1/gateway/node0/journal")), new Fences())) {
                assertEquals(identity, child.identity());
            }
        }
    }

    @Test
    void aMemberOnItsOwnHostCanBeSplitAgain() throws IOException {
        final Path directory = root.resolve("host");
        restoredMembers(directory, 1);
        final String end = assertThrows(CommandException.class, () -> split(directory, 2, 0, done -> {}))
                .getMessage()
                .replaceFirst(".*ends=0(:[0-9a-f:]+);.*", "$1");
        final DirectorySplit.Options options = new DirectorySplit.Options(
                configOf(directory.resolve("journal")), Floor.NOT_GIVEN, List.of("1" + end, "2" + end));
        assertTrue(new DirectorySplit(directory, 2, options, done -> {}).run());

        final Path child = PartitionDirectories.of(directory, 1);
        PartitionDirectories.requireOutsideOfUp(child);
        final CommandException both =
                assertThrows(CommandException.class, () -> new DirectorySplit(directory, 4, options, done -> {}).run());
        assertTrue(both.getMessage().contains("--dir " + PartitionDirectories.of(directory, 0)), both.getMessage());

        Files.createFile(child.resolve("gateways-3.begun"));
        assertThrows(AssemblyException.class, () -> PartitionDirectories.requireOutsideOfUp(child));
    }

    /** Creates the first members of a cluster of three, and returns the identity that a restore has given it. */
    private static long restoredMembers(final Path directory, final int count) throws IOException {
        final Path source = directory.resolve("source");
        raise(source, Partition.WHOLE, 0);
        final long identity;
        try (Journal journal = Journal.open(configOf(source), new Floor(100), new Fences())) {
            identity = journal.identity();
        }
        for (int id = 0; id < count; id++) {
            final Path member = directory.resolve("gateway/node" + id);
            Files.createDirectories(member.resolve("archive"));
            Membership.empty(id, 3).write(member.resolve("cluster"));
            try (Stream<Path> tree = Files.walk(source)) {
                for (final Path file : tree.toList()) {
                    Files.copy(file, member.resolve("journal").resolve(source.relativize(file)));
                }
            }
            JournalRole.memberOf(1).store(member.resolve("journal"));
        }
        return identity;
    }

    private static void assertEachNameHasAtMostOneGateway(final Path directory) throws IOException {
        final List<String> served = new ArrayList<>();
        try (Stream<Path> tree = Files.walk(directory)) {
            for (final Path journal :
                    tree.filter(path -> path.endsWith("journal")).toList()) {
                if (Files.notExists(journal.resolve("writer.role"))) {
                    served.addAll(fencesOf(journal).keySet());
                }
            }
        }
        assertEquals(served.stream().distinct().toList(), served);
    }

    private static void assertSplit(final Path directory, final int count) throws IOException {
        assertEquals(count, PartitionDirectories.countOf(directory));
        assertFalse(Files.exists(directory.resolve("split.new")));
        for (int index = 0; index < count; index++) {
            final Partition partition = new Partition(index, count);
            assertEquals(expected(partition), fencesOf(journalOf(directory, index)));
            assertEquals(
                    partition + "\n",
                    Files.readString(journalOf(directory, index).resolve("partition")));
        }
    }

    private static boolean split(
            final Path directory, final int count, final long freeFloorBytes, final Consumer<String> progress)
            throws IOException {
        final JournalConfig journal =
                new JournalConfig(directory.resolve("journal"), 1 << 20, freeFloorBytes, 64 << 10);
        return new DirectorySplit(
                        directory, count, new DirectorySplit.Options(journal, Floor.NOT_GIVEN, List.of()), progress)
                .run();
    }

    private Path twoPartitions(final String name) throws IOException {
        final Path directory = root.resolve(name);
        for (int index = 0; index < 2; index++) {
            raise(journalOf(directory, index), new Partition(index, 2), 0);
            Files.writeString(journalOf(directory, index).resolve("partition"), index + "/2\n");
        }
        Files.createFile(directory.resolve("partitions-2.begun"));
        return directory;
    }

    private static void raise(final Path path, final Partition partition, final long tokenBase) {
        try (Journal journal = Journal.open(configOf(path), new Fences())) {
            int handle = 0;
            for (final Map.Entry<String, Long> fence : expected(partition).entrySet()) {
                final UnsafeBuffer name = new UnsafeBuffer(fence.getKey().getBytes(StandardCharsets.UTF_8));
                journal.appender()
                        .appendFenceRaised(handle++, tokenBase + fence.getValue(), 1, 0, name, 0, name.capacity());
            }
        }
    }

    private static Map<String, Long> expected(final Partition partition) {
        final Map<String, Long> fences = new TreeMap<>();
        for (long number = 1; number <= NAMES; number++) {
            if (Partition.indexOf("name-" + number, partition.count()) == partition.index()) {
                fences.put("name-" + number, number);
            }
        }
        return fences;
    }

    private static Map<String, Long> fencesOf(final Path journal) {
        final Fences fences = new Fences();
        Journal.open(configOf(journal), Floor.NOT_GIVEN, fences).close();
        return fences.tokens;
    }

    private static JournalConfig configOf(final Path journal) {
        return new JournalConfig(journal, 1 << 20, 0, 64 << 10);
    }

    private static Path journalOf(final Path directory, final int index) {
        return PartitionDirectories.of(directory, index).resolve("journal");
    }

    private static final class Fences implements RecoveryHandler {
        private final Map<String, Long> tokens = new TreeMap<>();

        @Override
        public void onRecovering() {
            tokens.clear();
        }

        @Override
        public void onResource(final FenceState resource) {
            tokens.put(resource.nameText(), resource.token());
        }
    }
}
