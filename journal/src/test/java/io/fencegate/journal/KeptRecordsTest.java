package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.KeptFixture.Resource;
import io.fencegate.journal.backup.BackupFiles;
import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.journal.backup.LiveCopy;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.kept.KeptChange.Step;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.journal.kept.KeptList;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Retention keeps the records that it must, whatever happens meanwhile, and little else. */
@Tag("system")
class KeptRecordsTest {
    @TempDir
    private Path temporary;

    private Path path;
    private KeptFixture fixture;

    @BeforeEach
    void open() {
        path = temporary.resolve("journal");
        fixture = new KeptFixture(path);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void endlessWritesTrimsAndDeletionsKeepTheLiveRecordsAndLittleElse() throws IOException {
        final Random random = new Random(1);
        final List<Resource> resources = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            resources.add(i < 12 ? fixture.open().trim(0) : fixture.open());
        }
        final Set<KeptList.Item> written = new HashSet<>();
        for (int round = 0; round < 25; round++) {
            for (int i = 0; i < 150; i++) {
                final int index = random.nextInt(random.nextBoolean() ? 12 : resources.size());
                final Resource resource = resources.get(index);
                resource.write(random.nextBoolean() ? 1 : 1 + random.nextInt(8), random.nextInt(3000));
                if (index < 12 && random.nextInt(25) == 0) {
                    resource.trim(random.nextInt(resource.offsetNext() + 1));
                } else if (random.nextInt(150) == 0) {
                    resource.delete();
                }
            }
            fixture.retain();
            fixture.assertKept(path);
            final KeptList list = KeptFixture.list(path);
            assertTrue(
                    list.length() <= fixture.liveLength() * 1.1 + (100 << 10), list + " live=" + fixture.liveLength());
            assertTrue(list.items().size() <= 32, list::toString);
            assertNoGarbage(path);
            written.addAll(list.items());
        }
        final long length = written.stream().mapToLong(KeptList.Item::length).sum();
        assertTrue(length < 3 * 25 << 20, "compaction wrote " + length + " bytes");
    }

    @Test
    void smallSurvivorsOfManySegmentsShareOneFile() {
        for (int i = 0; i < 12; i++) {
            fixture.open().write(1, 6);
            fixture.retain();
        }
        fixture.assertKept(path);
        assertEquals(1, KeptFixture.list(path).items().size());
        assertFalse(new JournalDirectory(path).segments(1).contains(fixture.journal.segment() - 1));
    }

    @Test
    void aLargeResourceIsReadAcrossFilesAndBatchesThatTheySplit() {
        final Resource large = fixture.open().trim(0);
        for (int i = 0; i < 12; i++) {
            large.write(900, 1000);
        }
        fixture.retain();
        assertTrue(KeptFixture.list(path).items().size() > 1);
        fixture.assertKept(path);
    }

    @Test
    void theLastRecordOfABatchIsNoFirstOffsetAndNeitherIsARecordBeforeAHole() {
        final Resource batched = fixture.open().write(3, 10);
        final Resource single = fixture.open().write(1, 10).write(1, 10);
        fixture.open().trim(0).write(10, 60_000);
        fixture.retain();
        try (KeptRecords kept = fixture.openKept(path)) {
            assertEquals(3, batched.offsetFirst(kept));
            assertEquals(1, single.offsetFirst(kept));
            single.write(1, 10).write(1, 10);
            assertFalse(kept.refresh());
            fixture.retain();
            assertTrue(kept.refresh());
            assertTrue(kept.read(single.handle, single.incarnation(), 1, new RecordView()), "not compacted yet");
            assertEquals(3, single.offsetFirst(kept));
        }
    }

    @Test
    void aTrimCountsOnlyOnceACheckpointHasIt() {
        final Resource resource = fixture.open().trim(0).write(10, 10_000);
        fixture.nextSegment();
        fixture.checkpoint();
        resource.trim(9);
        retention(step -> {}).keepFrom(Long.MAX_VALUE);
        try (KeptRecords kept = fixture.openKept(path)) {
            assertTrue(kept.read(resource.handle, resource.incarnation(), 0, new RecordView()));
            fixture.retain();
            assertTrue(kept.read(resource.handle, resource.incarnation(), 0, new RecordView()), "until it refreshes");
            kept.refresh();
            assertFalse(kept.read(resource.handle, resource.incarnation(), 8, new RecordView()));
        }
    }

    @Test
    void aMemberDoesNotRewindToBeforeATrimOnWhichRetentionHasActed() {
        final Resource resource = fixture.open().trim(0).write(10, 60_000);
        fixture.retain();
        final long untrimmed = fixture.journal.position();
        resource.trim(9);
        fixture.checkpoint();
        JournalRewind.to(copy("before"), untrimmed);

        new JournalRetention(path).keepFrom(1);
        final Path after = copy("after");
        assertThrows(JournalCorruptException.class, () -> JournalRewind.to(after, untrimmed));
        JournalRewind.to(after, fixture.journal.position());
        fixture.assertKept(after);
    }

    @Test
    void aMemberDoesNotRewindToALastRecordThatRetentionHasRemoved() {
        final Resource resource = fixture.open().write(1, 60_000);
        fixture.retain();
        final long superseded = fixture.journal.position();
        resource.write(1, 10);
        fixture.checkpoint();
        JournalRewind.to(copy("before"), superseded);

        new JournalRetention(path).keepFrom(1);
        final Path after = copy("after");
        assertThrows(JournalCorruptException.class, () -> JournalRewind.to(after, superseded));
    }

    @Test
    void retentionReadsNoResourcesUntilThereIsANewCheckpoint() throws IOException {
        final Resource resource = fixture.open().trim(0).write(10, 60_000);
        fixture.nextSegment();
        fixture.checkpoint();
        final JournalRetention retention = new JournalRetention(path);
        retention.keepFrom(Long.MAX_VALUE);
        final Path lock = new KeptDirectory(new JournalDirectory(path)).lock();
        Files.delete(lock);
        retention.keepFrom(Long.MAX_VALUE);
        assertFalse(Files.exists(lock));

        resource.trim(10);
        fixture.checkpoint();
        retention.keepFrom(Long.MAX_VALUE);
        assertTrue(KeptFixture.list(path).length() < 2 * 60_000 + 1000);
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE_STARTED", "PREPARED", "CHECKED"})
    void aMarkDuringRetentionProtectsAllThatItsReaderSees(final Step at) {
        final Resource resource = fixture.open().write(1, 10).write(1, 10).write(1, 10);
        fixture.nextSegment();
        fixture.checkpoint();
        assertTrue(retention(markOnce(resource, at)).keepFrom(Long.MAX_VALUE).segments() > 0);
        fixture.assertKept(path);
    }

    @ParameterizedTest
    @EnumSource(names = {"PREPARED", "CHECKED"})
    void aMarkDuringCompactionProtectsAFormerLastRecord(final Step at) {
        final Resource resource = fixture.open().write(1, 60_000);
        fixture.open().write(1, 10);
        fixture.retain();
        resource.write(1, 10);
        fixture.checkpoint();
        retention(markOnce(resource, at)).keepFrom(1);
        try (KeptRecords kept = fixture.openKept(path)) {
            assertTrue(kept.read(resource.handle, resource.incarnation(), 0, new RecordView()));
        }
        fixture.retain();
        fixture.assertKept(path);
    }

    /** Does what a take-over does. Its mark is not synced. */
    private Consumer<Step> markOnce(final Resource resource, final Step at) {
        final AtomicBoolean isMarked = new AtomicBoolean();
        return step -> {
            if (step == at && !isMarked.getAndSet(true)) {
                resource.trim(0);
                try (KeptRecords kept = fixture.openKept(path)) {
                    kept.protect();
                    assertEquals(0, resource.offsetFirst(kept));
                }
            }
        };
    }

    @Test
    void aReaderThatProtectsAfterTheCommitSeesIt() {
        final Resource resource = fixture.open().write(1, 10).write(1, 10);
        fixture.nextSegment();
        fixture.checkpoint();
        final List<Long> seen = new ArrayList<>();
        try (KeptRecords kept = fixture.openKept(path)) {
            retention(step -> {
                        if (step == Step.CHECKED) {
                            kept.refresh();
                        } else if (step == Step.COMMITTED) {
                            kept.protect();
                            seen.add(resource.offsetFirst(kept));
                        }
                    })
                    .keepFrom(Long.MAX_VALUE);
        }
        assertEquals(List.of(1L), seen);
    }

    @Test
    void aCrashAtAnyStepLosesNothingAndTheNextRunFinishes() throws IOException {
        final Resource resource = fixture.open().trim(0).write(10, 60_000);
        final List<Path> crashes = new ArrayList<>();
        final Consumer<Step> crash = step -> crashes.add(copy("crash-" + crashes.size() + "-" + step));
        resource.trim(7);
        fixture.retain();
        resource.write(10, 60_000).trim(9);
        fixture.nextSegment();
        fixture.checkpoint();
        retention(crash).keepFrom(Long.MAX_VALUE);
        assertEquals(2 * Step.values().length, crashes.size(), "a copy and a compaction");
        for (final Path crashed : crashes) {
            fixture.assertKept(crashed);
            new JournalRetention(crashed).keepFrom(Long.MAX_VALUE);
            fixture.assertKept(crashed);
            assertEquals(
                    KeptFixture.list(path).length(), KeptFixture.list(crashed).length(), crashed::toString);
            assertEquals(new JournalDirectory(path).segments(1), new JournalDirectory(crashed).segments(1));
            assertNoGarbage(crashed);
        }
    }

    @Test
    void aSecondRetentionYieldsOrWaits() {
        fixture.open().trim(0).write(10, 100);
        fixture.nextSegment();
        fixture.checkpoint();
        final List<CompletableFuture<JournalRetention.Removed>> waiting = new ArrayList<>();
        final JournalRetention.Removed removed = retention(step -> {
                    assertEquals(
                            0,
                            JournalRetention.withoutWaiting(JournalConfig.of(path))
                                    .keepFrom(Long.MAX_VALUE)
                                    .segments());
                    waiting.add(
                            CompletableFuture.supplyAsync(() -> new JournalRetention(path).keepFrom(Long.MAX_VALUE)));
                })
                .keepFrom(Long.MAX_VALUE);
        assertEquals(1, removed.segments());
        waiting.forEach(
                other -> assertEquals(new JournalRetention.Removed(removed.positionFirst(), 0, 0), other.join()));
        fixture.assertKept(path);
    }

    @Test
    void damageAnywhereInTheKeptFilesIsFound() throws IOException {
        fixture.open().trim(0).write(2, 3);
        fixture.retain();
        final KeptDirectory directory = new KeptDirectory(new JournalDirectory(path));
        final KeptList list = KeptFixture.list(path);
        for (final Path file : List.of(directory.file(list.items().get(0).id()), list.path(directory))) {
            final byte[] bytes = Files.readAllBytes(file);
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] ^= 1;
                Files.write(file, bytes);
                assertThrows(JournalCorruptException.class, this::verifyKept, "offset=" + i);
                bytes[i] ^= 1;
            }
            Files.write(file, new byte[0]);
            assertEquals(
                    file.toString(), JournalVerifier.verify(path).violation().file());
            Files.delete(file);
            assertTrue(JournalVerifier.verify(path).violation().reason().endsWith(" is missing"));
            assertThrows(JournalCorruptException.class, () -> backUp("backups"));
            Files.write(file, bytes);
        }
        fixture.assertKept(path);
        IoUtil.delete(list.path(directory).getParent().toFile(), false);
        assertEquals(
                "the list of kept files is missing",
                JournalVerifier.verify(path).violation().reason());
    }

    private void verifyKept() {
        try (KeptRecords kept = fixture.openKept(path)) {
            kept.verify(true);
        }
    }

    @Test
    void aMissingFileIsNeverTakenForTrimmedRecordsAndStopsNoRetention() throws IOException {
        final Resource resource = fixture.open().trim(0).write(2, 3);
        fixture.retain();
        final KeptList.Item lost = KeptFixture.list(path).items().get(0);
        Files.delete(new KeptDirectory(new JournalDirectory(path)).file(lost.id()));
        final long start = KeptFixture.list(path).positionStart();
        resource.write(1, 3);
        fixture.retain();
        try (KeptRecords kept = fixture.openKept(path)) {
            assertNotEquals(start, kept.positionStart());
            assertThrows(JournalCorruptException.class, () -> resource.offsetFirst(kept));
        }
        assertNotNull(JournalVerifier.verify(path).violation());
    }

    @Test
    void aBackupDuringRetentionAndCompactionRestoresAndImports() throws IOException {
        final Resource resource = fixture.open().trim(0).write(10, 60_000);
        fixture.retain();
        final Path first = backUp("backups");
        final String name = path.relativize(new KeptDirectory(new JournalDirectory(path))
                        .file(KeptFixture.list(path).items().get(0).id()))
                .toString();
        assertTrue(Files.isSameFile(first.resolve(name), backUp("backups").resolve(name)), "a hard link");

        final Path copy = temporary.resolve("copy");
        final AtomicBoolean isDisturbed = new AtomicBoolean();
        new LiveCopy(path, new BackupFiles(copy, new FileCopy(bytes -> {}))).run(() -> {
            if (!isDisturbed.getAndSet(true)) {
                resource.write(10, 60_000).trim(5);
                fixture.retain();
                fixture.retain();
            }
            return new JournalEndFinder(path).find();
        });
        fixture.assertKept(copy);
        assertNoGarbage(copy);

        backUp("backups");
        final Path restored = temporary.resolve("restored");
        JournalRestore.prepare(temporary.resolve("backups"), JournalFixture.config(restored))
                .run(new Floor(100), progress -> {});
        fixture.assertKept(restored);
        final Path imported = temporary.resolve("imported");
        JournalImport.run(restored, JournalFixture.config(imported), Floor.NOTHING_LOST);
        fixture.assertKept(imported);
    }

    private Path backUp(final String name) throws IOException {
        return Backups.journalOf(
                JournalBackup.run(path, temporary.resolve(name), progress -> {}).directory());
    }

    private JournalRetention retention(final Consumer<Step> onStep) {
        return new JournalRetention(path, JournalRetention.Mode.WAITING, onStep);
    }

    private Path copy(final String name) {
        try {
            JournalFloorTest.copy(path, temporary.resolve(name));
            return temporary.resolve(name);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertNoGarbage(final Path journal) throws IOException {
        try (Stream<Path> kept = Files.list(journal.resolve(KeptDirectory.NAME));
                Stream<Path> root = Files.list(journal)) {
            assertEquals(KeptFixture.list(journal).items().size() + 1, kept.count());
            assertEquals(
                    List.of(),
                    root.filter(file -> file.toString().endsWith(".new")).toList());
        }
        assertEquals(1, new JournalDirectory(journal).trimmed().size());
    }
}
