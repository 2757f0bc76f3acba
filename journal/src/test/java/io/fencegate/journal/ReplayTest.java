package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView.Kind;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a reader is asked for, and where it goes on. */
class ReplayTest {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int POLL_LIMIT = 3;

    @TempDir
    Path directory;

    private final JournalFixture fixture = new JournalFixture();

    /** Two generations; positions 1 to 12. */
    private void makeAJournal() {
        try (Journal journal = JournalFixture.open(directory)) {
            journal.appender().timestampNs(10 * SECOND_NS);
            refuse(journal, "orders", 9);
            fixture.raise(journal, 0, "orders", 11);
            fixture.write(journal, 0, 11, 1, "one");
            journal.appender().timestampNs(20 * SECOND_NS);
            fixture.raise(journal, 1, "stock", 12);
            fixture.write(journal, 1, 12, 1, "two");
        }
        try (Journal journal = JournalFixture.open(directory)) {
            journal.appender().timestampNs(30 * SECOND_NS);
            fixture.write(journal, 0, 11, 2, "three");
            fixture.raise(journal, 0, "orders", 13);
            journal.appender()
                    .appendRefused(new Refusal().request(21, 11, 3, 77).resource(0, 13));
            fixture.write(journal, 0, 13, 1, "four");
            refuse(journal, "nowhere", 14);
            journal.sync();
        }
    }

    private static void refuse(final Journal journal, final String name, final long token) {
        final UnsafeBuffer bytes = new UnsafeBuffer(name.getBytes(StandardCharsets.US_ASCII));
        journal.appender().appendRefused(new Refusal().request(20, token, 0, 77).name(bytes, 0, bytes.capacity()));
    }

    @Test
    void aNamelessReaderHandsOnTheSameAndKnowsNoNames() {
        makeAJournal();

        assertEquals(List.of(5L, 6L), positions(replay().positions(5, 6).nameless()));
        try (JournalReader reader = replay().positions(5, 6).nameless().open()) {
            reader.poll(record -> assertEquals("", reader.resource(record)), 100);
            assertEquals(6, reader.position());
        }
    }

    @Test
    void readsOnlyWhatIsAskedFor() {
        makeAJournal();

        assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L), positions(Replay.of(directory)));
        assertEquals(List.of(2L, 3L, 4L, 8L, 9L, 10L, 11L), positions(replay().resource("orders")));
        assertEquals(List.of(12L), positions(replay().resource("nowhere")));
        assertEquals(List.of(), positions(replay().resource("order")));
        assertEquals(List.of(5L, 6L, 7L, 8L), positions(replay().positions(5, 8)));
        assertEquals(
                List.of(5L, 6L), positions(replay().resource("stock").kinds(Kind.FENCE_RAISED, Kind.WRITE_ACCEPTED)));
        assertEquals(List.of(1L, 7L), positions(replay().kinds(Kind.GENERATION_STARTED)));
        assertEquals(
                List.of(8L, 11L),
                positions(replay().resource("orders").positions(5, 11).kinds(Kind.WRITE_ACCEPTED)));
    }

    @Test
    void tellsTheResourceOfEveryRecord() {
        makeAJournal();
        final List<String> names = new ArrayList<>();
        try (JournalReader reader = replay().positions(6, 12).open()) {
            while (!reader.isDone()) {
                assertTrue(reader.poll(record -> names.add(reader.resource(record)), POLL_LIMIT) > 0);
            }
        }
        assertEquals(List.of("stock", "", "orders", "orders", "orders", "orders", "nowhere"), names);
    }

    @Test
    void goesOnAtAMarkAndNoticesAnotherHistory() {
        makeAJournal();
        for (int count = 0; count <= 12; count++) {
            final JournalMark mark;
            try (JournalReader reader = JournalReader.open(directory)) {
                for (int i = 0; i < count; i++) {
                    assertEquals(1, reader.poll(record -> {}, 1));
                }
                mark = reader.mark();
            }
            final List<Long> rest = positions(replay().after(mark));
            assertEquals(12 - count, rest.size(), "after " + mark);
            assertEquals(count == 12, rest.isEmpty());
            try (JournalReader again = replay().after(mark).open()) {
                assertEquals(mark, again.mark());
            }
        }
        final Replay elsewhere = replay().after(new JournalMark(9, 4711));
        final JournalCorruptException e = assertThrows(JournalCorruptException.class, () -> positions(elsewhere));
        assertEquals(9, e.position());
        assertTrue(e.reason().startsWith("history was rewritten"), e.reason());
    }

    @Test
    void theHashOfARangeIsThatOfItsBytes() {
        makeAJournal();
        final JournalHash hash = JournalHash.of(directory, 2, 9, false);
        assertEquals(hash, JournalHash.parse(hash.toString()));
        try (Journal journal = JournalFixture.open(directory)) {
            assertEquals(hash, JournalHash.of(directory, 2, 9, false));
            assertEquals(13, journal.appender().position());
        }
        assertNotEquals(hash.sha256(), JournalHash.of(directory, 2, 10, false).sha256());
        assertEquals(13, JournalHash.of(directory, 2, 100, false).positionLast());
        assertThrows(IllegalArgumentException.class, () -> JournalHash.parse("2-9:12"));
    }

    private Replay replay() {
        return Replay.of(directory);
    }

    private static List<Long> positions(final Replay replay) {
        final List<Long> positions = new ArrayList<>();
        try (JournalReader reader = replay.open()) {
            int polled;
            do {
                polled = reader.poll(record -> positions.add(record.position()), POLL_LIMIT);
            } while (polled > 0);
            assertNull(reader.cut());
        }
        return positions;
    }
}
