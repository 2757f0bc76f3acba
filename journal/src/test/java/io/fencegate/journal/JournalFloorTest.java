package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.FileSystemKind;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.startup.WriterOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Directories that may have forgotten fences: nothing is begun in them before somebody tells a floor. */
class JournalFloorTest {
    @TempDir
    Path temporary;

    private final JournalFixture fixture = new JournalFixture();

    private Journal open(final Path directory, final Floor floor) {
        return Journal.open(JournalFixture.config(directory), floor, fixture);
    }

    private String refusal(final Path directory) {
        return assertThrows(FloorMissingException.class, () -> open(directory, Floor.NOT_GIVEN))
                .getMessage();
    }

    @Test
    void noJournalIsBegunWhereNobodyKnowsWhetherThereWasOne() {
        final Path gone = temporary.resolve("volume/journal");
        assertTrue(refusal(gone).contains("there is no journal"));
        assertFalse(Files.exists(gone.getParent()), "the place of a volume that is not mounted stays as it is");

        try (Journal journal = open(gone, new Floor(7))) {
            assertEquals(7, journal.recovered().floor());
        }
        try (Journal journal = open(gone, Floor.NOT_GIVEN)) {
            assertEquals(7, journal.recovered().floor());
        }
        try (Journal journal = open(gone, new Floor(5))) {
            assertEquals(7, journal.recovered().floor(), "it never falls");
        }
        assertTrue(JournalVerifier.verify(gone).isIntact());
    }

    @Test
    void aCopyIsNotTakenForTheJournal() throws IOException {
        final Path original = temporary.resolve("original");
        final Path restored = temporary.resolve("restored");
        open(original, Floor.NOTHING_LOST).close();
        copy(original, restored);
        open(original, Floor.NOT_GIVEN).close();

        for (int attempt = 0; attempt < 2; attempt++) {
            assertTrue(refusal(restored).contains("this journal is a copy"));
        }

        try (Journal journal = open(restored, new Floor(9))) {
            assertEquals(9, journal.recovered().floor());
        }
        open(restored, Floor.NOT_GIVEN).close();

        Files.delete(restored.resolve("writer.origin"));
        assertTrue(refusal(restored).contains("this journal is a copy"), "a backup without the file is one too");
    }

    @Test
    void toItsClientsAGatewayIsAnotherOneSinceABackupWasPutBack() throws IOException {
        final Path original = temporary.resolve("original");
        final Path restored = temporary.resolve("restored");
        final Path again = temporary.resolve("again");
        final long journalId;
        try (Journal journal = open(original, new Floor(3))) {
            journalId = journal.journalId();
            assertEquals(journalId, journal.identity());
        }
        copy(original, restored);
        copy(original, again);
        try (Journal journal = open(original, new Floor(2))) {
            assertEquals(journalId, journal.identity(), "it knows of a higher one");
        }
        final long identity = identity(restored, new Floor(9));
        assertNotEquals(journalId, identity);
        assertEquals(identity, identity(restored, Floor.NOT_GIVEN), "and the same one from then on");
        assertEquals(identity, identity(restored, new Floor(9)), "also if it is told again");
        assertNotEquals(identity, identity(again, new Floor(9)));
        copy(restored, temporary.resolve("third"));
        assertNotEquals(
                identity, identity(temporary.resolve("third"), new Floor(9)), "another copy, and the same word");
        copy(restored, temporary.resolve("unchanged"));
        assertEquals(identity, identity(temporary.resolve("unchanged"), Floor.NOTHING_LOST), "nothing came behind it");
    }

    /** A whole disk that was put back names its inodes rightly. */
    @Test
    void aStartThatBreaksOffDoesNotForgetThatABackupWasPutBack() {
        final long journalId = identity(temporary, Floor.NOTHING_LOST);
        WriterOrigin.of(new JournalDirectory(temporary)).onRestored();
        assertNotEquals(journalId, identity(temporary, Floor.NOT_GIVEN));
    }

    @Test
    void itKnowsWhenItWasLastUsed() throws IOException {
        open(temporary, Floor.NOTHING_LOST).close();
        final long longAgoMs = 1_000_000_000_000L;
        Files.setLastModifiedTime(new JournalDirectory(temporary).writerOrigin(), FileTime.fromMillis(longAgoMs));
        try (Journal journal = open(temporary, Floor.NOT_GIVEN)) {
            assertEquals(longAgoMs, journal.lastUsedMs());
        }
    }

    private long identity(final Path directory, final Floor floor) {
        try (Journal journal = open(directory, floor)) {
            return journal.identity();
        }
    }

    @Test
    void aCopyIsKnownAlsoWhereTheJournalStoodBefore() throws IOException {
        open(temporary, Floor.NOTHING_LOST).close();
        final Path origin = new JournalDirectory(temporary).writerOrigin();
        final byte[] backup = Files.readAllBytes(origin);
        Files.delete(origin);
        // Most file systems give the inode again that they have just taken back.
        Files.write(origin, backup);
        assertTrue(refusal(temporary).contains("this journal is a copy"));
    }

    @Test
    void aDamagedOriginIsThatOfACopy() throws IOException {
        open(temporary, Floor.NOTHING_LOST).close();
        final Path origin = new JournalDirectory(temporary).writerOrigin();
        final byte[] bytes = Files.readAllBytes(origin);
        bytes[8] ^= (byte) 0x80;
        Files.write(origin, bytes);
        assertTrue(refusal(temporary).contains("this journal is a copy"));
        open(temporary, new Floor(7)).close();
    }

    @Test
    void aBackupThatIsWrittenOverTheJournalIsKnown() throws Exception {
        final Path directory = temporary.resolve("journal");
        final Path backup = temporary.resolve("backup");
        open(directory, Floor.NOTHING_LOST).close();
        copyOver(directory, backup);
        try (Journal journal = open(directory, Floor.NOT_GIVEN)) {
            fixture.raise(journal, 0, "orders", 11);
        }
        final Object inode = Files.getAttribute(directory.resolve("writer.lock"), "unix:ino");

        copyOver(backup, directory);

        assertEquals(inode, Files.getAttribute(directory.resolve("writer.lock"), "unix:ino"), "cp writes into files");
        assertTrue(refusal(directory).contains("this journal is a copy"));
        open(directory, new Floor(12)).close();
        open(directory, Floor.NOT_GIVEN).close();
    }

    @Test
    void aBackupOfARunningGatewayIsKnownAMinuteLater() throws IOException {
        final JournalDirectory directory = new JournalDirectory(temporary);
        try (Journal journal = open(temporary, Floor.NOTHING_LOST)) {
            journal.tend(0);
            final byte[] backup = Files.readAllBytes(directory.writerOrigin());
            fixture.raise(journal, 0, "orders", 11);

            journal.tend(TimeUnit.SECONDS.toNanos(59));
            Files.write(directory.writerOrigin(), backup);
            assertTrue(WriterOrigin.of(directory).isOriginal(), "nothing tells this one from the journal");

            journal.tend(TimeUnit.SECONDS.toNanos(60));
            assertTrue(WriterOrigin.of(directory).isOriginal());
            Files.write(directory.writerOrigin(), backup);
            assertFalse(WriterOrigin.of(directory).isOriginal());
        }
    }

    @Test
    void aJournalThatWasMovedIsNoCopy() throws IOException {
        final Path before = temporary.resolve("before");
        open(before, Floor.NOTHING_LOST).close();
        final Path after = Files.move(before, temporary.resolve("after"));
        try (Journal journal = open(after, Floor.NOT_GIVEN)) {
            assertEquals(2, journal.generation());
        }
    }

    @Test
    void whoMayReadOneFileMayReadAll() throws IOException {
        final Path directory = temporary.resolve("journal");
        open(directory, Floor.NOTHING_LOST).close();
        try (Stream<Path> paths = Files.walk(directory)) {
            final Set<Object> permissions = new HashSet<>();
            for (final Path file : paths.filter(Files::isRegularFile).toList()) {
                permissions.add(Files.getPosixFilePermissions(file));
            }
            assertEquals(1, permissions.size(), permissions::toString);
        }
    }

    @Test
    void aFileSystemOverANetworkIsRefusedByName() {
        for (final String type : List.of("nfs", "nfs4", "cifs", "fuse.sshfs", "9p", "ceph")) {
            final FileSystemKind kind = new FileSystemKind(type);
            final String refusal = assertThrows(JournalForeignException.class, () -> kind.check(temporary))
                    .getMessage();
            assertTrue(refusal.contains("it is on a network file system"), refusal);
        }
        for (final String type : List.of("ext4", "xfs", "btrfs", "zfs", "tmpfs", "overlay")) {
            new FileSystemKind(type).check(temporary);
        }
        assertFalse(new FileSystemKind("overlay").hasLastingInodes());
    }

    @Test
    void aPlaceThatCannotBeWrittenIsNamed() {
        final Path place = Path.of("/proc/journal");
        final UncheckedIOException refused =
                assertThrows(UncheckedIOException.class, () -> open(place, Floor.NOTHING_LOST));
        assertTrue(refused.getMessage().contains("directory=" + place), refused.getMessage());
    }

    private static void copyOver(final Path source, final Path target) throws Exception {
        final Process cp = new ProcessBuilder("cp", "-a", source + "/.", target.toString())
                .inheritIO()
                .start();
        assertEquals(0, cp.waitFor());
    }

    static void copy(final Path source, final Path target) throws IOException {
        try (Stream<Path> paths = Files.walk(source)) {
            final List<Path> all = paths.toList();
            for (final Path path : all) {
                Files.copy(path, target.resolve(source.relativize(path)));
            }
        }
    }
}
