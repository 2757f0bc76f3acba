package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A checkpoint shortens the next start, changes nothing that it finds, and lets the fence log go. */
class JournalCheckpointTest {
    private static final int TOKENS = 2000;

    @TempDir
    Path temporary;

    private final JournalFixture fixture = new JournalFixture();

    @Test
    void aStartReplaysOnlyWhatStandsBehindTheCheckpoint() throws IOException {
        final Path running = temporary.resolve("running");
        final Path killed = temporary.resolve("killed");
        try (Journal journal = fixture.openTold(running)) {
            fixture.raise(journal, 0, "orders", 11);
            fixture.write(journal, 0, 11, 1, "one");
            fixture.raise(journal, 1, "stock", 12);
            final long synced = journal.sync();
            fixture.write(journal, 0, 11, 2, "two");

            final Checkpoint checkpoint = JournalCheckpoint.write(running, 0);

            assertEquals(synced, checkpoint.position());
            assertEquals(checkpoint, JournalCheckpoint.write(running, 0), "nothing new");
            assertNull(JournalVerifier.verify(running).violation());
            fixture.write(journal, 0, 11, 3, "three");
            copy(running, killed);
        }
        try (Journal journal = fixture.openTold(killed)) {
            assertEquals(2, journal.recovered().records());
            assertEquals(List.of("orders token=11 last=11/3 at 1/6", "stock token=12"), fixture.told);
            assertEquals(8, fixture.write(journal, 0, 11, 4, "four"));
        }
        assertNull(JournalVerifier.verify(killed).violation());
    }

    @Test
    void theFenceLogDoesNotGrowForEver() throws IOException {
        try (Journal journal = fixture.openTold(temporary)) {
            for (int token = 1; token <= TOKENS; token++) {
                journal.tend(System.nanoTime());
                fixture.raise(journal, 0, "orders", token);
            }
            final JournalDirectory directory = new JournalDirectory(temporary);
            final int files = directory.fenceLogs().size();
            assertTrue(files > 3, () -> "the line has not changed files: " + files);
            journal.sync();
            JournalCheckpoint.write(temporary, 0);
            assertEquals(2, directory.fenceLogs().size(), "the one in use, and the next one");
            assertEquals(1, directory.checkpoints().size());
            fixture.raise(journal, 0, "orders", TOKENS + 1);
        }
        try (Journal journal = fixture.openTold(temporary)) {
            assertEquals(2, journal.generation());
            assertEquals(List.of("orders token=" + (TOKENS + 1)), fixture.told);
        }
    }

    @Test
    void aDamagedCheckpointIsMadeAnewFromTheJournal() throws IOException {
        try (Journal journal = fixture.openTold(temporary)) {
            fixture.raise(journal, 0, "orders", 11);
            fixture.write(journal, 0, 11, 1, "one");
            fixture.raiseLogged(journal, 1, "stock", 12);
        }
        try (Journal journal = fixture.openTold(temporary)) {
            fixture.write(journal, 0, 11, 2, "two");
        }
        final List<String> told = List.of("orders token=11 last=11/2 at 2/6", "stock token=12");
        final int headerLength = 104;
        for (final int offset : new int[] {8, 60, headerLength + 20}) {
            final long number = new JournalDirectory(temporary).checkpoints().get(0);
            flip(new JournalDirectory(temporary).checkpoint(number), offset);

            final JournalRepair.Finding finding = new JournalRepair(temporary).look();
            assertTrue(finding.isMendedByStart() && finding.loss() == null, () -> "" + finding);
            fixture.openTold(temporary).close();
            assertEquals(told, fixture.told);
            assertNull(JournalVerifier.verify(temporary).violation());
        }
    }

    @Test
    void aDamagedCheckpointThatAloneMayKnowAFenceStopsTheStart() throws IOException {
        try (Journal journal = fixture.openTold(temporary)) {
            fixture.raise(journal, 0, "orders", 11);
            fixture.write(journal, 0, 11, 1, "one");
        }
        new JournalRepair(temporary).cutAt(2);
        final JournalDirectory directory = new JournalDirectory(temporary);
        flip(directory.checkpoint(directory.checkpoints().get(0)), 60);

        assertThrows(JournalCorruptException.class, () -> fixture.openTold(temporary));
        assertFalse(new JournalRepair(temporary).look().isMendedByStart());
    }

    @Test
    void aDamagedCheckpointIsNotMadeAnewFromADamagedJournal() throws IOException {
        final long locator;
        try (Journal journal = fixture.openTold(temporary)) {
            fixture.raise(journal, 0, "orders", 11);
            fixture.write(journal, 0, 11, 1, "one");
            locator = journal.appender().lastLocator();
            fixture.write(journal, 0, 11, 2, "two");
        }
        fixture.openTold(temporary).close();
        final JournalDirectory directory = new JournalDirectory(temporary);
        flip(directory.segmentFile(1, 1), (int) SegmentLocator.offset(locator) + 40);
        fixture.openTold(temporary).close();
        assertEquals(3, JournalVerifier.verify(temporary).violation().position(), "a start does not need that record");
        flip(directory.checkpoint(directory.checkpoints().get(0)), 60);

        assertThrows(JournalCorruptException.class, () -> fixture.openTold(temporary));
        final JournalRepair.Finding finding = new JournalRepair(temporary).look();
        assertFalse(finding.isMendedByStart());
        assertNull(finding.loss(), "no cut mends it");
    }

    private static void flip(final Path file, final int offset) throws IOException {
        final byte[] bytes = Files.readAllBytes(file);
        bytes[offset] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void aCheckpointBeyondTheJournalsEndIsRefusedByName() throws IOException {
        try (Journal journal = fixture.openTold(temporary)) {
            fixture.raise(journal, 0, "orders", 11);
        }
        try (Journal journal = fixture.openTold(temporary)) {
            assertEquals(2, journal.generation());
        }
        Files.delete(new JournalDirectory(temporary).segmentFile(1, 1));
        final JournalCorruptException e =
                assertThrows(JournalCorruptException.class, () -> fixture.openTold(temporary));
        assertTrue(e.reason().startsWith("checkpoint is past the end of the journal"), e.reason());
    }

    @Test
    void whatWasReadBeforeAStartDoesNotReplaceTheCheckpointOfThatStart() {
        final JournalDirectory directory = new JournalDirectory(temporary);
        fixture.openTold(temporary).close();
        try (FenceLogFiles past = FenceLogFiles.open(directory);
                FenceLedger ledger = new FenceLedger(1)) {
            fixture.openTold(temporary).close();
            final long newest = directory.checkpoints().get(0);
            assertThrows(UncheckedIOException.class, () -> past.replacement().put(newest, past.checkpoint(), ledger));
        }
        try (Journal third = fixture.openTold(temporary)) {
            assertEquals(3, third.generation());
        }
    }

    @Test
    void whoWasHeldUpDoesNotReplaceANewerCheckpointByItsOwn() {
        final JournalDirectory directory = new JournalDirectory(temporary);
        try (Journal journal = fixture.openTold(temporary)) {
            fixture.raise(journal, 0, "orders", 11);
            journal.sync();
            final Checkpoint older = JournalCheckpoint.write(temporary, 0);
            try (FenceLogFiles past = FenceLogFiles.open(directory);
                    FenceLedger ledger = new FenceLedger(1)) {
                fixture.write(journal, 0, 11, 1, "one");
                journal.sync();
                final Checkpoint newer = JournalCheckpoint.write(temporary, 0);
                assertEquals(past.fileNumber(), directory.checkpoints().get(0), "both have the same number");
                assertThrows(
                        UncheckedIOException.class, () -> past.replacement().put(past.fileNumber(), older, ledger));
                assertTrue(JournalCheckpoint.isLatest(directory, newer));
            }
        }
    }

    static void copy(final Path source, final Path target) throws IOException {
        try (Stream<Path> paths = Files.walk(source)) {
            for (final Path path : paths.toList()) {
                Files.copy(path, target.resolve(source.relativize(path)));
            }
        }
    }
}
