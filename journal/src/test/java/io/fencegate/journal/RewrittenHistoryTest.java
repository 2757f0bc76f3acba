package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers of a journal whose tail an operator has cut, or a loss of power has torn, after they read it. */
class RewrittenHistoryTest {
    private static final int POLL_LIMIT = 64;
    private static final int PAGE_LENGTH = 4096;

    @TempDir
    Path temporary;

    private final JournalFixture fixture = new JournalFixture();
    private Path path;

    @BeforeEach
    void write() {
        path = temporary.resolve("journal");
        try (Journal journal = fixture.openTold(path)) {
            fixture.raise(journal, 0, "orders", 11);
            for (int i = 1; i <= 8; i++) {
                fixture.write(journal, 0, 11, i, "payload " + i);
            }
        }
    }

    private static int readAll(final JournalReader reader) {
        int count = 0;
        for (int read = 1; read > 0; count += read) {
            read = reader.poll(record -> {}, POLL_LIMIT);
        }
        return count;
    }

    @Test
    void aFollowerThatHasReadWhatIsCutIsTold() {
        final CachedNanoClock clock = new CachedNanoClock();
        try (JournalReader reader = Replay.of(path).open(clock)) {
            assertEquals(10, readAll(reader));
            new JournalRepair(path).cutAt(7);
            try (Journal again = fixture.openTold(path)) {
                fixture.raise(again, 0, "orders", 12);
                clock.update(clock.nanoTime() + TimeUnit.SECONDS.toNanos(2));
                final JournalCorruptException told = assertThrows(JournalCorruptException.class, () -> readAll(reader));
                assertTrue(told.getMessage().contains("history was rewritten"), told.getMessage());
                assertEquals(7, told.position());
            }
        }
    }

    @Test
    void aMarkBehindTheEndIsNoPlaceToWaitAt() {
        final JournalMark mark;
        try (JournalReader reader = Replay.of(path).open()) {
            assertEquals(10, readAll(reader));
            mark = reader.mark();
        }
        new JournalRepair(path).cutAt(7);
        try (Journal again = fixture.openTold(path)) {
            fixture.write(again, 0, 11, 5, "other");
        }
        try (JournalReader reader = Replay.of(path).after(mark).open()) {
            assertThrows(JournalCorruptException.class, () -> readAll(reader));
        }
    }

    @Test
    void nothingIsReadBehindAHoleThatTheNextStartCuts() throws IOException {
        final Path lost = temporary.resolve("lost");
        final long positionLast;
        final long synced;
        try (Journal journal = fixture.openTold(path)) {
            synced = journal.sync();
            for (int i = 9; journal.segment() < 3 || i % 100 != 0; i++) {
                fixture.write(journal, 0, 11, i, "x".repeat(1000) + i);
            }
            positionLast = journal.position();
            JournalFloorTest.copy(path, lost);
        }
        final Path file = new JournalDirectory(lost).segmentFile(2, 1);
        final byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, 128 * PAGE_LENGTH, 129 * PAGE_LENGTH, (byte) 0);
        Files.write(file, bytes);
        try (JournalReader reader =
                Replay.of(lost).positions(positionLast - 3, Long.MAX_VALUE).open()) {
            final long[] handedOn = {0};
            while (reader.poll(record -> handedOn[0]++, POLL_LIMIT) > 0) {
                assertEquals(0, handedOn[0]);
            }
            assertNotNull(reader.cut());
            assertTrue(reader.position() > synced && reader.position() < positionLast);
        }
    }
}
