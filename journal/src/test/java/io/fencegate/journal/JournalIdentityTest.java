package io.fencegate.journal;

import static io.fencegate.journal.JournalFixture.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.recovery.RecordView.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Labels and principals in a journal, also after records of schema version 1, which have neither. */
class JournalIdentityTest {
    private static final Path SCHEMA_1 =
            Path.of(System.getProperty("root.directory"), "journal/src/test/resources/golden/journal-2-schema-1.txt");
    private static final List<String> SCHEMA_1_RECORDS =
            List.of("2 orders/\u00e9||", "21 stock||", "23 orders/\u00e9||", "25 orders/\u00e9||", "26 nowhere||");

    @TempDir
    Path directory;

    private final JournalFixture fixture = new JournalFixture();

    private List<String> fencesAndRefusals() {
        final List<String> records = new ArrayList<>();
        try (JournalReader reader = Replay.of(directory)
                .kinds(Kind.FENCE_RAISED, Kind.REQUEST_REFUSED)
                .open()) {
            reader.poll(
                    record -> records.add(record.position() + " " + reader.resource(record) + "|" + record.label() + "|"
                            + record.principal()),
                    Integer.MAX_VALUE);
            assertNull(reader.cut());
        }
        return records;
    }

    @Test
    void aJournalOfSchema1IsReadContinuedCheckpointedAndTrimmed() throws IOException {
        DirectoryText.restore(Files.readAllLines(SCHEMA_1), directory);
        assertEquals(SCHEMA_1_RECORDS, fencesAndRefusals());
        final JournalHash hash = JournalHash.of(directory, 1, 26, false);

        try (Journal journal = Journal.open(JournalFixture.config(directory), Floor.NOTHING_LOST, fixture)) {
            assertEquals(List.of("orders/\u00e9 token=13 last=13/1 at 2/24", "stock token=12"), fixture.told);
            fixture.raise(journal, 1, "stock", 15, "host-b:2", "bob");
            journal.appender()
                    .appendRefused(
                            new Refusal().request(21, 12, 1, 77).resource(1, 15).identity(utf8("host-a:1"), utf8("")));
            for (int sequence = 1; sequence <= 18; sequence++) {
                fixture.writeBytes(journal, 1, 15, sequence, new byte[60_000]);
            }
            journal.sync();
            JournalCheckpoint.write(directory, 0);
        }
        final List<String> mixed = new ArrayList<>(SCHEMA_1_RECORDS);
        mixed.addAll(List.of("28 stock|host-b:2|bob", "29 stock|host-a:1|"));
        assertEquals(mixed, fencesAndRefusals());
        assertEquals(hash, JournalHash.of(directory, 1, 26, false));
        assertNull(JournalVerifier.verify(directory).violation());

        assertEquals(23, new JournalRetention(directory).keepFrom(23).positionFirst());
        assertEquals(mixed.subList(2, 7), fencesAndRefusals());
        assertNull(JournalVerifier.verify(directory).violation());
        fixture.openTold(directory).close();
        assertEquals(
                List.of("orders/\u00e9 token=13 last=13/1 at 2/24", "stock token=15 last=15/18 at 3/47"), fixture.told);
    }

    @Test
    void aJournalOfSchema2IsReadContinuedAndCheckpointed() throws IOException {
        DirectoryText.restore(Files.readAllLines(SCHEMA_1.resolveSibling("journal-2-schema-2.txt")), directory);
        final List<String> records = List.of(
                "2 orders/\u00e9||",
                "21 stock||",
                "23 orders/\u00e9|host-b:2|bob",
                "25 orders/\u00e9|host-a:1|alice",
                "26 nowhere||");
        final List<String> fences = List.of("orders/\u00e9 token=13 last=13/1 at 2/24", "stock token=12");
        assertEquals(records, fencesAndRefusals());

        fixture.openTold(directory).close();
        assertEquals(fences, fixture.told);
        JournalCheckpoint.write(directory, 0);
        fixture.openTold(directory).close();

        assertEquals(fences, fixture.told);
        assertEquals(records, fencesAndRefusals());
        assertNull(JournalVerifier.verify(directory).violation());
    }

    @Test
    void aFenceRestoredFromTheFenceLogHasNoIdentity() {
        try (Journal journal = JournalFixture.open(directory)) {
            fixture.raise(journal, 0, "orders", 11, "host-a:1", "alice");
            fixture.raiseLogged(journal, 0, "orders", 12);
        }
        JournalFixture.open(directory).close();
        assertEquals(List.of("2 orders|host-a:1|alice", "4 orders||"), fencesAndRefusals());
    }

    @Test
    void theLongestRecordsFitWheneverRoomIsReported() {
        final String name = "n".repeat(128);
        final Refusal refusal =
                new Refusal().request(20, 1, 0, 2).name(utf8(name), 0, 128).identity(utf8(name), utf8("p".repeat(64)));
        final RaisedFence fence = new RaisedFence();
        long token = 0;
        // Without tend() there is no next segment, so this one fills up.
        try (Journal journal = JournalFixture.open(directory)) {
            final JournalAppender appender = journal.appender();
            while (appender.hasRoom(128)) {
                appender.appendRefused(refusal);
            }
            while (appender.hasRoomForFence()) {
                appender.appendFenceRaised(fence.grant(0, ++token, 2, 0)
                        .name(utf8(name), 0, 128)
                        .identity(utf8(name), utf8("p".repeat(64))));
            }
        }
        assertTrue(token > 100, "fences in the reserve: " + token);
        final List<String> records = fencesAndRefusals();
        assertEquals(
                records.size() + 1 + " " + name + "|" + name + "|" + "p".repeat(64), records.get(records.size() - 1));
    }
}
