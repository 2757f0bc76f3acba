package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.JournalBackup;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code audit} by time, in a journal of several segments. */
@Tag("system")
class AuditTimesTest {
    private static final Instant START = Instant.parse("2090-01-01T00:00:00Z");

    @TempDir
    private Path directory;

    @BeforeEach
    void writeJournal() {
        try (SampleJournal journal = new SampleJournal(directory, 1 << 20)) {
            for (int hour = 0; hour < 6; hour++) {
                journal.at(START.plusSeconds(3600L * hour));
                journal.fence(0, "orders", hour + 1, "host-" + hour);
                journal.write(0, hour + 1, 16_000);
            }
            journal.at(START.plusSeconds(3600L * 7));
            journal.refuse(0, 5, 6, "host-4");
            journal.index(directory);
        }
    }

    @Test
    void anIncidentNamesBothHoldersAndThePayloadWithoutReadingOldSegments() throws IOException {
        try (RandomAccessFile old = new RandomAccessFile(
                directory.resolve("gen-000000000001/seg-000002/20000101F.cq4").toFile(), "rw")) {
            old.seek(500_000);
            old.writeLong(-1);
        }
        assertEquals(
                4, InProcess.run("audit", directory.toString(), "--incidents").exitCode());

        final InProcess audit =
                InProcess.run("audit", directory.toString(), "--incidents", "--since", "2090-01-01T06:00Z", "--json");

        assertEquals(0, audit.exitCode(), audit.err());
        assertEquals(1, audit.out().lines().count(), audit.out());
        for (final String field : List.of(
                "\"sequence\":7",
                "\"length\":5",
                "\"label\":\"host-4\"",
                "\"payloadCrc\":\"0000cafe\"",
                "\"fenceLabel\":\"host-5\"")) {
            assertTrue(audit.out().contains(field), audit.out());
        }
    }

    @Test
    void aRangeHasExactlyItsRecords() {
        final InProcess audit = InProcess.run(
                "audit",
                directory.toString(),
                "--since",
                "2090-01-01T02:00Z",
                "--until",
                "2090-01-01T03:00Z",
                "--json");

        assertEquals(2 * 16_001, audit.out().lines().count(), audit.err());
        assertTrue(audit.out().lines().allMatch(row -> row.contains("host-2") || row.contains("host-3")));
    }

    @Test
    void aRecordIsFoundAlthoughTheClockSteppedAwayAndBackWithinItsSegment(@TempDir final Path stepped) {
        try (SampleJournal journal = new SampleJournal(stepped, 1 << 20)) {
            journal.at(START);
            journal.fence(0, "orders", 1, "host");
            journal.at(START.plusSeconds(86_400));
            journal.write(0, 1, 1);
            journal.at(START);
            journal.write(0, 1, 2, 20_000);
            assertEquals(1, writesSince(stepped, "2090-01-02T00:00Z"));
            journal.index(stepped);
        }
        assertEquals(1, writesSince(stepped, "2090-01-02T00:00Z"));
    }

    private static long writesSince(final Path journal, final String time) {
        return InProcess.run("audit", journal.toString(), "--since", time, "--json")
                .out()
                .lines()
                .count();
    }

    /** The holder's fence is at the journal's start, a reclaim makes the checkpoint's names useless, and the first segment has a time from the future. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQueryForOneMinuteReadsLittleMoreOfAJournalThatIsTenTimesAsLarge(
            final boolean isBackup, @TempDir final Path root) throws IOException {
        final long small = bytesReadForOneMinute(root.resolve("small"), 5, isBackup);
        final long large = bytesReadForOneMinute(root.resolve("large"), 50, isBackup);

        assertTrue(large < small * 3 / 2, "small=" + small + " large=" + large);
    }

    private static long bytesReadForOneMinute(final Path journal, final int minutes, final boolean isBackup)
            throws IOException {
        final int writes = 7000;
        try (SampleJournal sample = new SampleJournal(journal, 1 << 20, 64 << 10)) {
            sample.at(START.plusSeconds(86_400));
            sample.fence(0, "gone", 1, "nobody");
            sample.at(START);
            sample.reclaim(0, 1);
            sample.fence(0, "orders", 2, "leader");
            for (int minute = 0; minute < minutes; minute++) {
                sample.at(START.plusSeconds(60L * minute));
                sample.write(0, 2, minute * writes + 1, (minute + 1) * writes);
            }
            sample.index(journal);
        }
        assertEquals(
                0, InProcess.run("journal", "checkpoint", journal.toString()).exitCode());
        final Path source = isBackup ? backUpTwice(journal) : journal;
        final Instant since = START.plusSeconds(60L * (minutes * 3 / 5));
        final String[] query = ("audit " + source + " --resource orders --json --since " + since + " --until "
                        + since.plusSeconds(59))
                .split(" ");

        // The first run loads classes.
        final List<String> rows = InProcess.run(query).out().lines().toList();
        assertEquals(
                writes,
                rows.stream()
                        .filter(row -> row.contains("\"label\":\"leader\""))
                        .count());
        final long before = bytesRead();
        assertEquals(0, InProcess.run(query).exitCode());
        final long read = bytesRead() - before;
        assertTrue(read > 1 << 20, "the query ran on another thread");
        return read;
    }

    /** The second backup takes over the first one's indexes. */
    private static Path backUpTwice(final Path journal) throws IOException {
        final Path backups = Path.of(journal + "-backups");
        JournalBackup.run(journal, backups, _ -> {});
        JournalBackup.run(journal, backups, _ -> {});
        return backups;
    }

    private static long bytesRead() throws IOException {
        return Long.parseLong(
                Files.readAllLines(Path.of("/proc/thread-self/io")).getFirst().replace("rchar: ", ""));
    }

    @Test
    void anEmptyRangeIsNamed() {
        final InProcess reversed =
                InProcess.run("audit", directory.toString(), "--since", "today", "--until", "yesterday");
        assertEquals(2, reversed.exitCode());
        assertTrue(reversed.err().contains("the time range is empty"), reversed.err());

        final InProcess early = InProcess.run("audit", directory.toString(), "--until", "2001-01-01");
        assertEquals(0, early.exitCode());
        assertTrue(early.err().contains("no matching record is in the time range"), early.err());
    }
}
