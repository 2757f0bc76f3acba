package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.backup.BackupFiles;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.journal.backup.LiveCopy;
import io.fencegate.journal.backup.UnusableDirectoryException;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backups of a journal that is being written, and restores from whole and broken ones. */
@Tag("system")
class JournalBackupTest {
    private static final String FIRST_SEGMENT = "journal/gen-000000000001/seg-000001/20000101F.cq4";
    private static final Consumer<String> QUIET = step -> {};
    private static final int DELETION_CRC = -1;
    private static final Floor HIGH = new Floor(1_000_000);

    private final JournalFixture fixture = new JournalFixture();
    private Path source;
    private Path backups;
    private Path restored;

    @BeforeEach
    void nameDirectories(@TempDir final Path directory) {
        source = directory.resolve("journal");
        backups = directory.resolve("backups");
        restored = directory.resolve("restored");
    }

    @Test
    void aTailersHoleIsNotCopiedAndKeepsTheSegmentShared() throws IOException {
        JournalFixture.open(source).close();
        JournalFixture.open(source).close();
        final Path first = JournalBackup.run(source, backups, QUIET).directory();
        final Path segment = source.resolveSibling(FIRST_SEGMENT);
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.setLength(80 << 20);
        }

        final Path second = JournalBackup.run(source, backups, QUIET).directory();

        assertTrue(Files.isSameFile(first.resolve(FIRST_SEGMENT), second.resolve(FIRST_SEGMENT)));
    }

    @Test
    void everyBackupUnderLoadHasAllEarlierRecords() throws IOException {
        final AtomicBoolean isDone = new AtomicBoolean();
        final AtomicLong appended = new AtomicLong();
        final List<JournalBackup.Result> results = new ArrayList<>();
        try (Journal journal = JournalFixture.open(source)) {
            final CompletableFuture<Void> load = CompletableFuture.runAsync(() -> {
                for (int token = 1; !isDone.get(); token++) {
                    fixture.raise(journal, (token - 1) % 3, "r" + (token - 1) % 3, token);
                    for (int sequence = 1; sequence <= 20; sequence++) {
                        appended.set(fixture.write(journal, (token - 1) % 3, token, sequence, "x".repeat(500)));
                    }
                    if (token % 7 == 0) {
                        journal.sync();
                    }
                    LockSupport.parkNanos(1_000_000);
                }
            });
            try {
                while (results.size() < 8) {
                    final long before = appended.get();
                    results.add(JournalBackup.run(source, backups, QUIET));
                    assertTrue(results.get(results.size() - 1).position() >= before);
                    JournalCheckpoint.write(source, 0);
                }
            } finally {
                isDone.set(true);
                load.join();
            }
        }
        for (final JournalBackup.Result result : results) {
            final Path target = restored.resolve(result.directory().getFileName());
            JournalRestore.prepare(result.directory(), JournalFixture.config(target))
                    .run(HIGH, QUIET);
            assertEquals(
                    JournalHash.of(source, 1, result.position(), false),
                    JournalHash.of(target, 1, result.position(), false));
        }
    }

    @Test
    void aLaterBackupSharesWholeSegmentsAndFollowsRetention() throws IOException {
        write(11, 60);
        final JournalBackup.Result first = JournalBackup.run(source, backups, QUIET);
        write(12, 1);
        final JournalBackup.Result second = JournalBackup.run(source, backups, QUIET);
        assertTrue(Files.isSameFile(
                first.directory().resolve(FIRST_SEGMENT), second.directory().resolve(FIRST_SEGMENT)));
        assertTrue(second.bytesCopied() < first.bytesCopied() / 2, first + " " + second);

        JournalCheckpoint.write(source, 0);
        assertTrue(new JournalRetention(source).keepFrom(50).positionFirst() > 1);
        assertFalse(Files.exists(
                JournalBackup.run(source, backups, QUIET).directory().resolve(FIRST_SEGMENT)));
        restore(HIGH);

        try (Journal journal = Journal.open(JournalFixture.config(restored), Floor.NOT_GIVEN, fixture)) {
            assertEquals(List.of("orders token=12 last=12/1 at 2/65"), fixture.told);
            assertEquals(HIGH.token(), journal.recovered().floor());
        }
    }

    @Test
    void aBackupRestoresWhenCheckpointAndRetentionFallBetweenItsSteps() throws IOException {
        write(11, 60);
        final AtomicBoolean hasRetained = new AtomicBoolean();
        final JournalBackup.Result result = JournalBackup.run(source, backups, step -> {
            if (!hasRetained.getAndSet(true)) {
                retainNothing();
            }
        });
        assertEquals(62, result.position());
        restore(HIGH);
    }

    @ParameterizedTest
    @CsvSource({"false, orders token=11 last=11/1 at 1/3", "true, invoices token=12 last=12/1 at 1/7"})
    void aReclaimDuringACopyCountsOnlyIfTheCopyHasItsDeletion(final boolean isBeforeEnd, final String expected)
            throws IOException {
        Files.createDirectories(restored);
        try (Journal journal = JournalFixture.open(source)) {
            fixture.raise(journal, 0, "orders", 11);
            fixture.write(journal, 0, 11, 1, "one");
            new LiveCopy(source, new BackupFiles(restored, new FileCopy(bytes -> {}))).run(() -> {
                final LiveCopy.End earlier = new JournalEndFinder(source).find();
                journal.appender().appendAccepted(0, 11, 2, DELETION_CRC, JournalFixture.utf8(""), 0, 0);
                journal.appender().appendFenceReclaimed(0, 11);
                journal.fenceLog().appendReclaim(0, 11);
                fixture.raise(journal, 0, "invoices", 12);
                fixture.write(journal, 0, 12, 1, "two");
                return isBeforeEnd ? new JournalEndFinder(source).find() : earlier;
            });
        }

        JournalBackup.verify(restored, isBeforeEnd ? 7 : 3, source);
        Journal.open(JournalFixture.config(restored), HIGH, fixture).close();
        assertEquals(List.of(expected), fixture.told);
    }

    @Test
    void aBackupFinishesThoughRetentionAndRestartsOvertakeEveryStep() throws IOException {
        for (int segment = 0; segment < LiveCopy.OPEN_SEGMENTS_MAX + 2; segment++) {
            write(100 + segment, 1);
        }
        final AtomicLong token = new AtomicLong(200);
        final JournalBackup.Result result = JournalBackup.run(source, backups, step -> {
            // Not while the segments that were open from the start are copied, which only takes longer.
            if (token.get() == 200 || Files.notExists(backups.resolve("incomplete/" + FIRST_SEGMENT))) {
                write(token.incrementAndGet(), 1);
                retainNothing();
            }
        });
        assertTrue(result.position() > 3 * (LiveCopy.OPEN_SEGMENTS_MAX + 2), result.toString());
        assertFalse(Files.exists(result.directory().resolve(FIRST_SEGMENT)));
        restore(HIGH);
    }

    @Test
    void aJournalWhoseHistoryStartsAfterItsLastRecordIsBackedUp() throws IOException {
        write(11, 60);
        JournalFixture.open(source).close();
        assertEquals(64, retainNothing());

        assertEquals(63, JournalBackup.run(source, backups, QUIET).position());
        restore(HIGH);
    }

    @Test
    void aBackupWhoseCheckpointIsBeforeItsHistoryDoesNotVerify() throws IOException {
        write(11, 1);
        write(12, 60);
        final Path checkpoint = new JournalDirectory(source).checkpoint(2);
        final byte[] earlier = Files.readAllBytes(checkpoint);
        retainNothing();
        final Path journal =
                JournalBackup.run(source, backups, QUIET).directory().resolve("journal");
        Files.write(journal.resolve(checkpoint.getFileName()), earlier);

        for (final JournalReport report :
                List.of(JournalVerifier.verify(journal), JournalVerifier.verifyCopy(journal))) {
            assertFalse(report.isIntact());
            assertTrue(report.violation().reason().startsWith("no gateway can start"), report.toString());
        }
    }

    @Test
    void aBrokenBackupRestoresNothingAndIsNotReused() throws IOException {
        write(11, 30);
        final Path backup = JournalBackup.run(source, backups, QUIET).directory();
        try (RandomAccessFile segment =
                new RandomAccessFile(backup.resolve(FIRST_SEGMENT).toFile(), "rw")) {
            // In the queue header, outside any record, so that only the checksum of the file notices.
            segment.seek(100);
            segment.write(1);
            assertRestoreFails("another checksum");
            final Path next = JournalBackup.run(source, backups, QUIET).directory();
            assertFalse(Files.isSameFile(backup.resolve(FIRST_SEGMENT), next.resolve(FIRST_SEGMENT)));

            Files.delete(next.resolve(FIRST_SEGMENT));
            assertRestoreFails("is missing");
            Files.writeString(
                    next.resolve("manifest"),
                    Files.readString(next.resolve("manifest")).substring(0, 150));
            assertRestoreFails("manifest is incomplete");
            Files.delete(next.resolve("manifest"));
            assertRestoreFails("no manifest");
            assertThrows(JournalCorruptException.class, () -> JournalBackup.checkManifest(next.resolve("journal")));
            assertThrows(JournalCorruptException.class, () -> JournalBackup.checkManifest(backup.resolve("journal")));
        }
    }

    @Test
    void anInterruptedBackupIsNeitherRestoredNorStarted() throws IOException {
        write(11, 1);
        final Path whole = JournalBackup.run(source, backups, QUIET).directory();
        assertThrows(JournalForeignException.class, () -> JournalFixture.open(whole.resolve("journal")));
        Files.move(whole, backups.resolve("incomplete"));

        assertThrows(UnusableDirectoryException.class, () -> restore(HIGH));
        assertEquals(whole, JournalBackup.run(source, backups, QUIET).directory());
        assertFalse(Files.exists(backups.resolve("incomplete")));
    }

    @Test
    void noGatewayStartsOnARestoreWithoutItsFloor() throws IOException {
        write(11, 1);
        JournalBackup.run(source, backups, QUIET);
        assertThrows(FloorMissingException.class, () -> restore(new Floor(11)));
        final JournalRestore restore = JournalRestore.prepare(backups, JournalFixture.config(restored));
        // An Error skips the clean-up, as a kill would.
        assertThrows(
                InternalError.class,
                () -> restore.run(HIGH, step -> {
                    if (step.startsWith("verifying")) {
                        throw new InternalError("killed");
                    }
                }));
        assertThrows(JournalForeignException.class, () -> JournalFixture.open(restored));

        restore(HIGH);
        assertThrows(UnusableDirectoryException.class, () -> restore(HIGH));
    }

    @Test
    void aRestoredOlderBackupDoesNotBecomeTheNewest() throws IOException {
        write(11, 1);
        final Path older = JournalBackup.run(source, backups, QUIET).directory();
        write(12, 5);
        JournalBackup.checkManifest(
                JournalBackup.run(source, backups, QUIET).directory().resolve("journal"));
        JournalRestore.prepare(older, JournalFixture.config(restored)).run(HIGH, QUIET);

        assertThrows(UnusableDirectoryException.class, () -> JournalBackup.run(restored, backups, QUIET));
    }

    @Test
    void nothingThatChangesAJournalTouchesABackup() throws IOException {
        write(11, 60);
        JournalBackup.run(source, backups, QUIET);
        final Path backup = JournalBackup.run(source, backups, QUIET).directory();
        final Path link = Files.createSymbolicLink(source.resolveSibling("link"), backup.resolve("journal"));
        final Map<Path, FileTime> before = modificationTimes(backups);

        for (final Path path : List.of(backup.resolve("journal"), link, backup, backups, backups.resolve("new/x"))) {
            final JournalConfig config = JournalFixture.config(path);
            assertRefused(() -> JournalCheckpoint.write(path, 0));
            assertRefused(() -> new JournalRepair(path).cutAt(10));
            assertRefused(() -> new JournalRetention(path).keepFrom(50));
            assertRefused(() -> Journal.open(config, HIGH, fixture));
            assertRefused(() -> Journal.resume(config, fixture));
            assertRefused(() -> JournalImport.run(path, JournalFixture.config(restored), HIGH));
            assertRefused(() -> JournalImport.run(source, config, HIGH));
            assertRefused(() -> JournalRestore.prepare(backups, config));
            assertRefused(() -> JournalBackup.run(source, path.resolve("nested"), QUIET));
        }
        assertEquals(before, modificationTimes(backups));
    }

    @Test
    void aBackupIsRestoredIntoTheDirectoryThatItWasCopiedTo() throws IOException {
        write(11, 1);
        final Path backup = JournalBackup.run(source, backups, QUIET).directory();
        final Path copy = Files.move(backup, Files.createDirectory(restored).resolve(backup.getFileName()));

        JournalRestore.prepare(copy, JournalFixture.config(restored.resolve("journal")))
                .run(HIGH, QUIET);
        assertTrue(JournalCheckpoint.write(restored.resolve("journal"), 0).position() > 3);
    }

    @Test
    void aBackupCopiedIntoADirectoryAboveAJournalDoesNotStopItsGateway() throws IOException {
        write(11, 1);
        final Path backup = JournalBackup.run(source, backups, QUIET).directory();
        final JournalConfig below = JournalFixture.config(restored.resolve("data/journal"));
        JournalRestore.prepare(backup, below).run(HIGH, QUIET);
        assertRefused(() -> Journal.open(JournalFixture.config(backup.resolve("data/journal")), HIGH, fixture));

        for (final String name : List.of("journal", "manifest")) {
            Files.move(backup.resolve(name), restored.resolve(name));
        }

        assertTrue(JournalCheckpoint.write(below.directory(), 0).position() > 3);
        Journal.open(below, Floor.NOT_GIVEN, fixture).close();
        assertRefused(() -> JournalCheckpoint.write(restored, 0));
        assertRefused(() -> JournalCheckpoint.write(restored.resolve("journal"), 0));
    }

    @Test
    void aBackupWithAnUnlistedFileDoesNotVerifyEvenWithoutItsRole() throws IOException {
        write(11, 1);
        final Path journal =
                JournalBackup.run(source, backups, QUIET).directory().resolve("journal");
        Files.delete(journal.resolve("writer.role"));
        assertTrue(JournalBackup.isBackup(journal));
        JournalBackup.checkManifest(journal);

        final JournalDirectory directory = new JournalDirectory(journal);
        Files.copy(directory.checkpoint(1), directory.checkpoint(2));
        assertThrows(JournalCorruptException.class, () -> JournalBackup.checkManifest(journal));
    }

    @Test
    void aHugeManifestIsRefusedUnread() throws IOException {
        write(11, 1);
        final Path backup = JournalBackup.run(source, backups, QUIET).directory();
        try (RandomAccessFile manifest =
                new RandomAccessFile(backup.resolve("manifest").toFile(), "rw")) {
            manifest.setLength(3L << 30);
        }
        assertRestoreFails("the manifest is too long: length=3221225472 lengthMax=33554432");
        assertThrows(JournalCorruptException.class, () -> JournalBackup.checkManifest(backup.resolve("journal")));
    }

    @Test
    void aTargetThatHoldsSomethingElseIsRefused() throws IOException {
        write(11, 1);
        JournalBackup.run(source, backups, QUIET);
        JournalFixture.open(restored).close();

        assertThrows(UnusableDirectoryException.class, () -> JournalBackup.run(restored, backups, QUIET));
        assertThrows(UnusableDirectoryException.class, () -> JournalBackup.run(source, restored, QUIET));
        assertThrows(UnusableDirectoryException.class, () -> JournalBackup.run(source, source.resolve("in"), QUIET));
    }

    private void write(final long token, final int writes) {
        try (Journal journal = JournalFixture.open(source)) {
            fixture.raise(journal, 0, "orders", token);
            for (int sequence = 1; sequence <= writes; sequence++) {
                fixture.writeBytes(journal, 0, token, sequence, new byte[60_000]);
            }
            journal.sync();
        }
    }

    private long retainNothing() {
        JournalCheckpoint.write(source, 0);
        return new JournalRetention(source).keepFrom(Long.MAX_VALUE).positionFirst();
    }

    private void restore(final Floor floor) throws IOException {
        JournalRestore.prepare(backups, JournalFixture.config(restored)).run(floor, QUIET);
    }

    private static void assertRefused(final Executable change) {
        final String message =
                assertThrows(JournalForeignException.class, change).getMessage();
        assertTrue(message.contains("must not be changed"), message);
    }

    private static Map<Path, FileTime> modificationTimes(final Path root) throws IOException {
        final Map<Path, FileTime> times = new TreeMap<>();
        try (Stream<Path> tree = Files.walk(root)) {
            for (final Path path : tree.toList()) {
                times.put(path, Files.getLastModifiedTime(path));
            }
        }
        return times;
    }

    private void assertRestoreFails(final String reason) {
        final JournalCorruptException failure = assertThrows(JournalCorruptException.class, () -> restore(HIGH));
        assertTrue(failure.reason().contains(reason), failure.reason());
        assertThrows(
                FloorMissingException.class,
                () -> Journal.open(JournalFixture.config(restored), Floor.NOT_GIVEN, fixture));
    }
}
