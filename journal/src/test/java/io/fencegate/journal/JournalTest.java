package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal as its gateway uses it: append, sync, read, close, open again. */
class JournalTest {
    @TempDir
    Path directory;

    private final JournalFixture fixture = new JournalFixture();

    @Test
    void trimsOnAFullDiskLeaveRoomForFences(@TempDir final Path path) {
        final JournalFixture holder = new JournalFixture();
        try (Journal journal = JournalFixture.open(path)) {
            holder.raise(journal, 0, "orders", 1);
            // Without housekeeping no further segment is prepared, as on a full disk.
            while (journal.appender().hasRoom(0)) {
                journal.appender().appendTrimmed(0, 1, 0);
            }
            assertTrue(journal.hasRoomForTrim(), "a trim is how a holder frees the disk");

            while (journal.hasRoomForTrim()) {
                journal.appender().appendTrimmed(0, 1, 0);
            }

            for (int token = 2; token < 10; token++) {
                assertTrue(journal.appender().hasRoomForFence());
                holder.raise(journal, 0, "orders", token);
            }
        }
    }

    @Test
    void remembersOverGenerationsWhatWasAppended() {
        try (Journal journal = fixture.openTold(directory)) {
            assertEquals(1, journal.generation());
            assertEquals(1, journal.syncedPosition());
            fixture.raise(journal, 0, "orders", 11);
            fixture.write(journal, 0, 11, 1, "one");
            fixture.raise(journal, 1, "stock", 12);
        }
        try (Journal journal = fixture.openTold(directory)) {
            assertEquals(2, journal.generation());
            assertEquals(List.of("orders token=11 last=11/1 at 1/3", "stock token=12"), fixture.told);
            assertEquals(6, fixture.write(journal, 0, 11, 2, "two"));
        }
        try (Journal journal = fixture.openTold(directory)) {
            assertEquals(3, journal.generation());
            assertEquals("orders token=11 last=11/2 at 2/6", fixture.told.get(0));
            assertNull(journal.recovered().cut());
        }
        final JournalReport report = JournalVerifier.verify(directory);
        assertNull(report.violation());
        assertEquals(3, report.generations());
        assertEquals(2, report.writesAccepted());
        assertEquals(7, report.positionLast());
    }

    @Test
    void writersWaitWhileSegmentsWaitForTheDisk() {
        final byte[] payload = new byte[32 << 10];
        try (Journal journal = fixture.openTold(directory)) {
            fixture.raise(journal, 0, "orders", 11);
            int sequence = 0;
            while (journal.appender().hasRoom(payload.length)) {
                fixture.writeBytes(journal, 0, 11, ++sequence, payload);
                journal.tend(System.nanoTime());
            }
            assertEquals(5, journal.segment());
            assertEquals(0, journal.appender().recordsMax());
            assertFalse(journal.isDiskFull());
            assertEquals(1, journal.seal());
            journal.tend(System.nanoTime());
            assertTrue(journal.appender().hasRoom(payload.length));
        }
    }

    @Test
    void readsARecordByItsLocatorInThisAndInAnOlderGeneration() {
        final long oldPosition;
        try (Journal journal = fixture.openTold(directory)) {
            fixture.raise(journal, 0, "orders", 11);
            oldPosition = fixture.write(journal, 0, 11, 1, "old");
            for (int i = 2; i < 100; i++) {
                fixture.write(journal, 0, 11, i, "more " + i);
            }
        }
        try (Journal journal = fixture.openTold(directory)) {
            final long position = fixture.write(journal, 0, 11, 100, "new");
            final long locator = journal.appender().lastLocator();
            final RecordView record = new RecordView();
            assertTrue(journal.reader().read(2, position, locator, record));
            assertEquals("new", JournalFixture.text(record.bytes()));
            assertEquals(100, record.sequence());
            final Map<Long, Long> locators = locators();
            final long oldLocator = locators.get(oldPosition);
            final long nextLocator = locators.get(oldPosition + 1);
            assertFalse(journal.reader().read(1, oldPosition, oldLocator, record), "the line opens no files");
            try (StoredRecords stored = journal.openStored()) {
                assertTrue(stored.read(1, oldPosition, oldLocator, record));
                assertEquals("old", JournalFixture.text(record.bytes()));
                assertTrue(stored.read(2, position, locator, record));
                assertEquals("new", JournalFixture.text(record.bytes()));
                assertFalse(stored.read(7, oldPosition, oldLocator, record));
                assertFalse(stored.read(1, oldPosition, oldLocator | 1L << 40, record));
                for (final long wrong : new long[] {nextLocator, oldLocator + 4, oldLocator | 1L << 31}) {
                    assertThrows(JournalCorruptException.class, () -> stored.read(1, oldPosition, wrong, record));
                }
            }
            assertFalse(journal.reader().read(2, position, locator + 1, record), "nothing whole stands there");
        }
    }

    private Map<Long, Long> locators() {
        final Map<Long, Long> locators = new HashMap<>();
        try (JournalReader reader = JournalReader.open(directory)) {
            reader.poll(record -> locators.put(record.position(), record.locator()), 1000);
        }
        return locators;
    }

    @Test
    void countsRefusalsByVerdict() {
        final UnsafeBuffer name = new UnsafeBuffer("unknown".getBytes());
        try (Journal journal = fixture.openTold(directory)) {
            fixture.raise(journal, 0, "orders", 11);
            final Refusal refusal = new Refusal();
            journal.appender()
                    .appendRefused(refusal.request(21, 9, 4, 77).resource(0, 11).omitted(3));
            journal.appender().appendRefused(refusal.request(21, 9, 5, 77).resource(0, 11));
            journal.appender().appendRefused(refusal.request(20, 9, 0, 77).name(name, 0, name.capacity()));
            assertEquals(5, journal.sync());
        }
        final JournalReport report = JournalVerifier.verify(directory);
        assertEquals(Map.of(20, 1L, 21, 2L), report.refusalsByVerdict());
        assertEquals(3, report.refusalsOmitted());
        assertTrue(report.isIntact());
    }

    @Test
    void isReplayedWhileItsGatewayRuns() {
        try (Journal journal = fixture.openTold(directory)) {
            fixture.raise(journal, 0, "orders", 11);
            fixture.write(journal, 0, 11, 1, "one");
            final List<String> seen = new ArrayList<>();
            try (JournalReader reader = JournalReader.open(directory)) {
                assertEquals(2, reader.poll(record -> seen.add(record.kind() + " " + record.position()), 2));
                assertEquals(1, reader.poll(record -> seen.add(record.kind() + " " + record.position()), 10));
                assertEquals(0, reader.poll(record -> seen.add("none"), 10));
                assertEquals(journal.journalId(), reader.journalId());
            }
            assertEquals(List.of("GENERATION_STARTED 1", "FENCE_RAISED 2", "WRITE_ACCEPTED 3"), seen);
        }
    }

    @Test
    void isIntactToAnAuditAtEveryMomentOfAnAppendingGateway() throws Exception {
        final AtomicBoolean audited = new AtomicBoolean();
        try (Journal journal = fixture.openTold(directory)) {
            fixture.raise(journal, 0, "orders", 1);
            final Thread line = new Thread(() -> {
                final JournalFixture lineRig = new JournalFixture();
                for (int i = 1; i < 400_000 && !audited.get(); i++) {
                    lineRig.write(journal, 0, 1, i, "payload " + i);
                }
            });
            line.start();
            try {
                for (int audit = 0; audit < 12; audit++) {
                    final long synced = journal.sync();
                    final JournalReport report = JournalVerifier.verify(directory);
                    assertNull(report.violation());
                    assertTrue(report.positionLast() >= synced);
                }
            } finally {
                audited.set(true);
                line.join();
            }
        }
    }

    @Test
    void goesOnInTheNextSegmentAndSealsTheOneItLeft() throws IOException {
        final String payload = "x".repeat(60_000);
        final JournalDirectory disk = new JournalDirectory(directory);
        try (Journal journal = fixture.openTold(directory)) {
            fixture.raise(journal, 0, "orders", 11);
            final RecordView record = new RecordView();
            for (int i = 1; i <= 50; i++) {
                final long position = fixture.write(journal, 0, 11, i, payload + i);
                assertTrue(journal.reader().read(1, position, journal.appender().lastLocator(), record));
                assertEquals(payload + i, JournalFixture.text(record.bytes()));
            }
            assertEquals(List.of(1, 2, 3, 4), disk.segments(1));
            assertEquals(1, journal.syncedPosition(), "whoever prepares segments waits for no sync");
            assertEquals(1, journal.seal());
            assertTrue(journal.syncedPosition() > 15, "a segment that was left is on disk");
            assertTrue(Files.size(disk.segmentFile(1, 1)) < 1 << 20, "and is no longer than it must be");
        }
        final JournalReport report = JournalVerifier.verify(directory);
        assertTrue(report.isIntact(), () -> report.violation().getMessage());
        assertEquals(50, report.writesAccepted());
        try (Journal journal = fixture.openTold(directory);
                StoredRecords stored = journal.openStored()) {
            assertEquals(List.of("orders token=11 last=11/50 at 1/52"), fixture.told);
            final Map<Long, Long> locators = locators();
            final RecordView record = new RecordView();
            for (long position = 3; position <= 52; position++) {
                assertTrue(stored.read(1, position, locators.get(position), record));
                assertEquals(position - 2, record.sequence());
            }
        }
    }

    @Test
    void bringsFencesToTheHigherOfFenceLogAndJournal() {
        try (Journal journal = fixture.openTold(directory)) {
            fixture.raise(journal, 0, "orders", 11);
            fixture.raiseLogged(journal, 0, "orders", 15);
            fixture.raiseLogged(journal, 1, "stock", 16);
        }
        for (int start = 0; start < 2; start++) {
            try (Journal journal = fixture.openTold(directory)) {
                assertEquals(List.of("orders token=15", "stock token=16"), fixture.told);
                assertEquals(start == 0 ? 2 : 0, journal.recovered().unjournaled());
            }
        }
    }

    @Test
    void startsOnAFullDiskHoweverManyFencesOnlyTheFenceLogKept() {
        final int resources = 9000;
        final String name = "n".repeat(120);
        try (Journal journal = Journal.open(new JournalConfig(directory, 1 << 20, 0, 4 << 20), fixture)) {
            for (int i = 0; i < resources; i++) {
                fixture.appendLogged(journal, i, name + i, i + 1);
            }
            journal.fenceLog().sync();
        }
        final JournalConfig config = new JournalConfig(directory, 1 << 20, Long.MAX_VALUE >> 2, 64 << 10);
        try (Journal journal = Journal.open(config, fixture)) {
            assertEquals(resources, journal.recovered().unjournaled());
            assertFalse(journal.appender().hasRoom(100));
            fixture.raise(journal, resources, "orders", 11);
        }
        assertTrue(JournalVerifier.verify(directory).isIntact());
    }

    @Test
    void takesFencesButNoWritesWhereTheDiskIsFullAtTheStart() {
        final JournalConfig config = new JournalConfig(directory, 1 << 20, Long.MAX_VALUE >> 2, 64 << 10);
        try (Journal journal = Journal.open(config, fixture)) {
            journal.tend(System.nanoTime());
            assertFalse(journal.appender().hasRoom(100));
            assertTrue(journal.appender().hasRoomForFence());
            assertTrue(journal.appender().recordsMax() > 0, "requests are read, to be refused");
            fixture.raise(journal, 0, "orders", 11);
        }
    }
}
