package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.backup.UnusableDirectoryException;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.CeilingFile;
import io.fencegate.journal.kept.KeptRecords;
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
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A name's child is its last digit, modulo 3. */
@Tag("system")
class JournalSplitTest {
    private static final int CHILDREN = 3;
    private static final int HANDLES = 7;

    private final JournalFixture fixture = new JournalFixture();
    private final String[] names = new String[HANDLES];
    private final long[] tokens = new long[HANDLES];
    private final long[] sequences = new long[HANDLES];
    private final long[] offsets = new long[HANDLES];
    private final long[] reclaimedOfChild = new long[CHILDREN];
    private long token;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void eachChildHasExactlyItsNamesStateAndRecords(final int seed) throws IOException {
        final Random random = new Random(seed);
        for (int generation = 0; generation < 3; generation++) {
            try (Journal journal = JournalFixture.open(parent())) {
                IntStream.range(0, 300).forEach(step -> act(journal, random));
                if (generation < seed - 1) {
                    retain(journal, parent());
                }
            }
        }
        split(Floor.NOT_GIVEN, seal -> false);
        final Content whole = new Content(parent());

        for (int child = 0; child < CHILDREN; child++) {
            final Content part = new Content(child(child));
            assertFalse(whole.of(child).isEmpty());
            assertEquals(whole.of(child), part.byName);
            assertTrue(part.reclaimedToken >= reclaimedOfChild[child] && part.reclaimedToken <= whole.reclaimedToken);
            assertTrue(part.handles <= whole.handles);
            assertEquals(whole.identity, part.identity);
            assertNoFileContains(child(child), "payload-of-" + (child + 1) % CHILDREN);

            try (Journal journal = JournalFixture.open(child(child))) {
                retain(journal, child(child));
            }
            assertNull(JournalVerifier.verify(child(child)).violation());
        }
    }

    private void act(final Journal journal, final Random random) {
        final int used = (int) Stream.of(names).filter(name -> name != null).count();
        final int handle = random.nextInt(Math.min(HANDLES, used + 1));
        final int action = random.nextInt(20);
        while (journal.seal() > 0 || !journal.appender().hasRoom(60_000)) {
            journal.tend(System.nanoTime());
        }
        if (names[handle] == null || action == 0) {
            raise(journal, handle, names[handle] == null ? "name-" + handle : names[handle]);
        } else if (action == 1 && handle >= CHILDREN) {
            fixture.delete(journal, handle, tokens[handle], ++sequences[handle]);
            offsets[handle] = 0;
            journal.appender().appendFenceReclaimed(handle, tokens[handle]);
            journal.fenceLog().appendReclaim(handle, tokens[handle]);
            reclaimedOfChild[childOf(names[handle])] =
                    Math.max(reclaimedOfChild[childOf(names[handle])], tokens[handle]);
            raise(journal, handle, "later-" + token);
        } else if (action == 2) {
            journal.appender().appendTrimmed(handle, tokens[handle], offsets[handle] / 3);
        } else if (action == 3) {
            journal.appender().appendRefused(new Refusal().request(1, 1, 1, 1).resource(handle, tokens[handle]));
        } else {
            final int count = action == 4 ? 5 : 1;
            final String text = ("payload-of-" + childOf(names[handle]) + " ").repeat(1 + random.nextInt(1500));
            fixture.batch(journal, handle, tokens[handle], sequences[handle] + 1, count, bytesOf(text));
            sequences[handle] += count;
            offsets[handle] += count;
        }
    }

    private void raise(final Journal journal, final int handle, final String name) {
        names[handle] = name;
        tokens[handle] = ++token;
        sequences[handle] = 0;
        fixture.raise(journal, handle, name, token);
    }

    @Test
    void aJournalWithoutOffsetsKeepsTheLastRecordsThatPinSegments() throws IOException {
        DirectoryText.restore(Files.readAllLines(PinnedSegmentsTest.GOLDEN), Files.createDirectory(parent()));
        try (Journal journal = Journal.resume(JournalFixture.config(parent()), fixture)) {
            fixture.raise(journal, 2, "name-0", 20);
            fixture.raise(journal, 3, "name-1", 20);
            fixture.write(journal, 2, 20, 1, "pinned");
            for (int sequence = 1; sequence < 60; sequence++) {
                fixture.writeBytes(journal, 3, 20, sequence, new byte[60_000]);
            }
            retain(journal, parent());
        }
        assertEquals(0, KeptFixture.list(parent()).positionCopied());
        JournalRole.IMPORTED.store(parent());
        split(Floor.NOT_GIVEN, seal -> false);
        JournalRole.SINGLE.store(parent());

        final Content whole = new Content(parent());
        assertEquals(1, KeptFixture.list(child(0)).items().size());
        for (int child = 0; child < CHILDREN; child++) {
            final Content part = new Content(child(child));
            part.byName.values().forEach(lines -> lines.removeIf(line -> line.startsWith("kept")));
            assertEquals(whole.of(child), part.byName);
        }
    }

    @Test
    void whatOnlyTheFenceLogHoldsIsKept() throws IOException {
        try (Journal journal = JournalFixture.open(parent())) {
            fixture.raise(journal, 0, "name-0", 1);
            fixture.raiseLogged(journal, 0, "name-0", 2);
            fixture.raiseLogged(journal, 1, "name-1", 5);
            journal.fenceLog().appendReclaim(1, 5);
            fixture.raiseLogged(journal, 1, "name-2", 6);
        }
        split(Floor.NOT_GIVEN, seal -> false);

        final Content whole = new Content(parent());
        for (int child = 0; child < CHILDREN; child++) {
            final Content part = new Content(child(child));
            assertEquals(whole.of(child), part.byName);
            assertEquals(5, part.reclaimedToken);
        }
    }

    @Test
    void aTokenCeilingBecomesTheFloorIfFencesMayBeLost() throws IOException {
        final Path ceiling = new JournalDirectory(parent()).ceiling();
        final byte[] stored;
        final Path memory = Files.createTempDirectory(Path.of("/dev/shm"), "split-test");
        try (Journal journal = JournalFixture.open(parent())) {
            fixture.raise(journal, 0, "name-0", 1);
            final CeilingFile file = journal.createCeiling(memory);
            file.store(1000);
            stored = Files.readAllBytes(ceiling);
        }
        IoUtil.delete(memory.toFile(), false);
        Files.write(ceiling, stored);
        split(Floor.NOT_GIVEN, seal -> false);

        assertEquals(1001, new Content(child(2)).floor);
    }

    @Test
    void aChildWithoutFencesStaysBoundToTheIssuer() throws IOException {
        try (Journal journal = JournalFixture.open(parent())) {
            fixture.raise(journal, 0, "name-0", 7);
        }
        split(Floor.NOT_GIVEN, seal -> seal == 9);

        assertEquals(List.of("name-0"), List.copyOf(new Content(child(0)).byName.keySet()));
        assertTrue(new Content(child(1)).byName.get("fencegate.split.1").get(0).startsWith("7 8 9 "));
    }

    @Test
    void aCopyNeedsAFloor() throws IOException {
        JournalFixture.open(parent()).close();
        Files.delete(new JournalDirectory(parent()).writerOrigin());

        assertThrows(FloorMissingException.class, () -> split(Floor.NOT_GIVEN, seal -> false));
        split(new Floor(50), seal -> false);
        assertEquals(50, new Content(child(1)).floor);
    }

    @Test
    void aParentAndItsChildNeverServeTogether() throws IOException {
        try (Journal running = JournalFixture.open(parent())) {
            assertThrows(JournalInUseException.class, () -> JournalSplit.lock(parent()));
            fixture.raise(running, 0, "name-0", 1);
        }
        try (JournalSplit split = JournalSplit.lock(parent())) {
            final JournalSplit.Rules rules = new JournalSplit.Rules(name -> 0, seal -> false);
            split.write(List.of(JournalFixture.config(child(0))), rules, Floor.NOT_GIVEN, step -> {});
            assertThrows(JournalForeignException.class, () -> JournalFixture.open(child(0)));
            split.retire(2);
        }
        final String reason = assertThrows(JournalForeignException.class, () -> JournalFixture.open(parent()))
                .getMessage();
        assertTrue(reason.contains("it was split") && reason.contains("partitions=2"), reason);
    }

    @Test
    void aChildIsNotBackedUpAmongItsParentsBackups() throws IOException {
        JournalFixture.open(parent()).close();
        JournalBackup.run(parent(), directory.resolve("backups"), step -> {});
        split(Floor.NOT_GIVEN, seal -> false);
        Files.writeString(child(0).resolve("partition"), "0/3\n");

        assertThrows(
                UnusableDirectoryException.class,
                () -> JournalBackup.run(child(0), directory.resolve("backups"), step -> {}));
    }

    private void split(final Floor floor, final LongPredicate isIssuerMark) throws IOException {
        final List<JournalConfig> targets = IntStream.range(0, CHILDREN)
                .mapToObj(child -> JournalFixture.config(child(child)))
                .toList();
        try (JournalSplit split = JournalSplit.lock(parent())) {
            split.write(targets, new JournalSplit.Rules(JournalSplitTest::childOf, isIssuerMark), floor, step -> {});
        }
        targets.forEach(target -> JournalRole.SINGLE.store(target.directory()));
    }

    private static void retain(final Journal journal, final Path path) {
        while (journal.seal() > 0) {}
        journal.sync();
        JournalCheckpoint.write(path, 0);
        new JournalRetention(path).keepFrom(Long.MAX_VALUE);
    }

    private static void assertNoFileContains(final Path journal, final String text) throws IOException {
        try (Stream<Path> tree = Files.walk(journal)) {
            for (final Path file : tree.filter(Files::isRegularFile).toList()) {
                assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains(text), file.toString());
            }
        }
    }

    private static int childOf(final String name) {
        return (name.charAt(name.length() - 1) - '0') % CHILDREN;
    }

    private static byte[] bytesOf(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private Path parent() {
        return directory.resolve("parent");
    }

    private Path child(final int index) {
        return directory.resolve("child" + index);
    }

    /** Starts a journal, and lists each name's state, last record, kept records and retained history. */
    private static final class Content implements RecoveryHandler {
        private final Map<String, List<String>> byName = new TreeMap<>();
        private final List<Last> lasts = new ArrayList<>();
        private final long identity;
        private final long floor;
        private long reclaimedToken;
        private int handles;

        private record Last(
                String name,
                int handle,
                long incarnation,
                long offsetNext,
                long generation,
                long position,
                long locator) {}

        Content(final Path path) {
            final RecordView record = new RecordView();
            try (Journal journal = Journal.open(JournalFixture.config(path), Floor.NOT_GIVEN, this);
                    StoredRecords stored = journal.openStored();
                    KeptRecords kept = new KeptRecords(new JournalDirectory(path), journal.journalId())) {
                identity = journal.identity();
                floor = journal.recovered().floor();
                kept.refresh();
                for (final Last last : lasts) {
                    assertTrue(stored.read(last.generation, last.position, last.locator, record));
                    add(last.name, "last", record);
                    for (long offset = 0; offset < last.offsetNext; offset++) {
                        if (kept.read(last.handle, last.incarnation, offset, record)) {
                            add(last.name, "kept at " + offset, record);
                        }
                    }
                }
            }
            try (JournalReader reader = JournalReader.open(path)) {
                while (reader.poll(next -> add(reader.resource(next), "at " + reader.offset(next), next), 99) > 0) {}
            }
        }

        private void add(final String name, final String place, final RecordView record) {
            if (!name.isEmpty()) {
                byName.computeIfAbsent(name, key -> new ArrayList<>())
                        .add(place + " " + record.kind() + " " + record.generation() + "/" + record.position() + " "
                                + record.token() + "/" + record.sequence() + " " + record.batchIndex() + " "
                                + JournalFixture.text(record.bytes()).hashCode());
            }
        }

        Map<String, List<String>> of(final int child) {
            final Map<String, List<String>> own = new TreeMap<>(byName);
            own.keySet().removeIf(name -> childOf(name) != child);
            return own;
        }

        @Override
        public void onRecovering() {
            handles = 0;
        }

        @Override
        public void onResource(final FenceState fence) {
            handles++;
            reclaimedToken = Math.max(reclaimedToken, fence.reclaimedToken());
            if (!fence.isVacant()) {
                byName.computeIfAbsent(fence.nameText(), key -> new ArrayList<>())
                        .add(fence.token() + " " + fence.clientId() + " " + fence.seal() + " " + fence.lastSequence()
                                + " " + fence.runningCrc() + " " + fence.offsetTrimmed() + ".." + fence.offsetNext()
                                + "@"
                                + fence.incarnation() + " " + fence.isKept());
            }
            if (fence.hasRecord()) {
                lasts.add(new Last(
                        fence.nameText(),
                        fence.handle(),
                        fence.incarnation(),
                        fence.offsetNext(),
                        fence.lastGeneration(),
                        fence.lastPosition(),
                        fence.lastLocator()));
            }
        }
    }
}
