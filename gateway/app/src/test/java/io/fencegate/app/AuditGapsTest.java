package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.membership.Membership;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.JournalRole;
import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code audit} says which part of a range it could not see, in its rows and its exit code. */
@Tag("system")
class AuditGapsTest {
    private static final Instant START = Instant.parse("2090-01-01T00:00:00Z");
    private static final int WRITES_PER_HOUR = 9000;

    @TempDir
    private Path directory;

    private Path journal;

    /** One holder writes for three hours, each of which fills more than a segment. */
    @BeforeEach
    void writeJournal() {
        journal = directory.resolve("gateway/node0/journal");
        try (SampleJournal sample = new SampleJournal(journal, 1 << 20, 64 << 10)) {
            sample.at(START);
            sample.fence(0, "trades/a", 5, "first");
            sample.reopen(0, 5, "leader", "app");
            sample.fence(1, "quiet", 6, "once");
            sample.write(1, 6, 1);
            for (int hour = 0; hour < 3; hour++) {
                sample.at(START.plusSeconds(3600L * hour));
                sample.write(0, 5, hour * WRITES_PER_HOUR + 1, (hour + 1) * WRITES_PER_HOUR);
            }
            sample.at(START.plusSeconds(3600L * 3));
            sample.write(0, 5, 3 * WRITES_PER_HOUR + 1, 3 * WRITES_PER_HOUR + 1);
        }
    }

    @Test
    void aRangeThatRetentionRemovedIsAGapInEveryFormat() {
        final long positionFirst = retain();
        final String range = "--resource trades/a --since 2090-01-01T00:00Z --until 2090-01-01T00:01Z";

        final InProcess json = audit(1, range + " --json");
        assertEquals(
                "{\"position\":1,\"time\":\"2090-01-01T01:00:00Z\",\"kind\":\"gap\",\"verdict\":\"TRIMMED\",\"omitted\":"
                        + (positionFirst - 1) + "}\n",
                json.out());
        assertTrue(json.err().contains("positionFirst=" + positionFirst), json.err());
        assertFalse(json.err().contains("no matching record"), json.err());
        assertTrue(audit(1, range + " --format csv").out().contains("\n1,,2090-01-01T01:00:00Z,gap,,,,TRIMMED,"));
        assertTrue(audit(1, range).out().contains(" gap "));
        assertTrue(audit(1, "--from 7 --to 9 --json").out().matches("\\{\"position\":7,.*\"omitted\":3}\n"));
        assertTrue(audit(1, "--incidents --verify").out().contains("intact"));
    }

    @Test
    void whatIsStoredHasItsSenderAndARangeOutsideTheGapIsComplete() {
        final long positionFirst = retain();

        final String kept =
                audit(1, "--resource quiet --payloads").out().lines().toList().getLast();
        assertTrue(kept.contains("\"label\":\"once\",\"offset\":0,\"payload\":\"\\u0000"), kept);
        for (final String range : List.of("--since 2090-01-01T03:00Z", "--from " + positionFirst)) {
            final String rows = audit(0, range + " --prefix trades/ --json").out();
            assertTrue(
                    !rows.isEmpty() && rows.lines().allMatch(row -> row.contains("\"leader\",\"principal\":\"app\"")));
        }
        assertEquals(
                "",
                audit(0, "--since 2090-01-01T03:00Z --prefix trades/b --json").out());
        assertEquals("", audit(0, "--until 2019-12-31T00:00Z --json").out());
    }

    @Test
    void withoutTheTableOfAnEarlierReleaseSendersAndTimesAreGapsToo() throws IOException {
        retain();
        final JournalDirectory files = new JournalDirectory(journal);
        final Path trimmed = files.trimmed(files.trimmed().getFirst());
        final String content = Files.readString(trimmed, StandardCharsets.ISO_8859_1);
        Files.writeString(trimmed, content.replace("FENCESN1", "\0".repeat(8)), StandardCharsets.ISO_8859_1);

        assertTrue(audit(1, "--until 2019-12-31T00:00Z --json").out().contains("TRIMMED"));
        final String rows = audit(1, "--since 2090-01-01T03:00Z --json").out();
        assertTrue(rows.endsWith("\"verdict\":\"SENDER_UNKNOWN\",\"omitted\":1}\n") && !rows.contains("TRIMMED"), rows);
    }

    @Test
    void aBackupOrOneMemberThatEndsBeforeTheRangeIsAGap() throws IOException {
        final String later = "--since 2099-01-01T00:00Z --json";
        assertEquals("", audit(0, later).out());

        final Path backups = directory.resolve("backups");
        JournalBackup.run(journal, backups, progress -> {});
        assertTrue(audit(backups, 1, later).out().contains("NOT_REACHED"));
        assertTrue(audit(backups, 1, "--from 99998 --to 99999").err().contains("this backup ends before"));

        JournalRole.memberOf(1).store(journal);
        final Path cluster = Files.createDirectory(journal.resolveSibling("cluster"));
        Membership.empty(0, 1).write(cluster);
        audit(0, later);
        Membership.empty(0, 3).write(cluster);
        assertTrue(audit(1, later).out().contains("\"time\":\"2090-01-01T03:00:00Z\""));
        audit(0, "--since 2090-01-01T02:30Z --until 2090-01-01T02:31Z");
    }

    @Test
    void aBackupReachesItsLastRecordAndNotTheTimeInItsManifest() throws IOException {
        final Path idle = directory.resolve("idle");
        try (SampleJournal sample = new SampleJournal(idle, 1 << 20, 64 << 10)) {
            sample.at(Instant.parse("2020-01-01T00:00:00Z"));
            sample.fence(0, "orders", 5, "first");
        }
        JournalBackup.run(idle, directory.resolve("backups"), progress -> {});

        final InProcess later = audit(directory.resolve("backups"), 1, "--since 2021-01-01 --until 2022-01-01");
        assertTrue(later.out().contains("NOT_REACHED"), later.out());
        audit(directory.resolve("backups"), 0, "--until 2019-01-01");

        final String hash = audit(idle, 0, "--hash").out().strip().substring("hash=".length());
        final String against = "--against " + hash.replaceFirst(":1-\\d+:", ":1-99:");
        assertTrue(audit(directory.resolve("backups"), 1, against).err().contains("NOT_REACHED"));
        assertTrue(audit(idle, 4, against).err().contains("history was truncated"));
    }

    @Test
    void anAnswerNamesWhatTheJournalCannotShow() {
        assertTrue(audit(0, "--incidents --json").err().contains("only in each server's log"));

        final String against = "--against " + audit(0, "--hash").out().strip().substring("hash=".length());
        assertTrue(audit(0, against + " --json").out().contains("\"notChecked\":[]"));
        final long positionFirst = retain();
        assertTrue(audit(0, against).out().contains("senders that come from before position " + positionFirst));
        assertTrue(audit(0, against + " --json").out().contains("\"notChecked\":[\"names\",\"offsets\",\"senders\""));
    }

    @Test
    void aRangeOfABackupIsNotAnsweredAroundDamageThatConcernsIt() throws IOException {
        InProcess.run("journal", "checkpoint", journal.toString());
        final Path backup = JournalBackup.run(journal, directory.resolve("backups"), _ -> {})
                .directory();
        final JournalDirectory files = new JournalDirectory(backup.resolve("journal"));
        final String firstHour = "--since 2090-01-01T00:00Z --until 2090-01-01T00:01Z --json";
        final String lastHour = "--since 2090-01-01T03:00Z --json";

        damage(files.segmentFile(1, 1), 500_000);
        audit(backup, 4, firstHour);
        assertTrue(audit(backup, 0, lastHour).out().contains("writeAccepted"));

        final Path last = files.segmentFile(1, files.segments(1).getLast());
        damage(last, Files.size(last) - 64);
        assertTrue(audit(backup.getParent(), 4, lastHour).err().contains("name an earlier backup"));
    }

    private static void damage(final Path segment, final long offset) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(offset);
            file.writeLong(-1);
        }
    }

    /** Removes the first hour and a part of the second, and returns the first position that is left. */
    private long retain() {
        final InProcess retained = InProcess.run("journal", "retain", journal.toString(), "--before", "17000");
        return Long.parseLong(retained.out().replaceAll("(?s)positionFirst=(\\d+).*", "$1"));
    }

    private InProcess audit(final int exitCode, final String options) {
        return audit(journal, exitCode, options);
    }

    private static InProcess audit(final Path source, final int exitCode, final String options) {
        final InProcess audit =
                InProcess.run(Stream.concat(Stream.of("audit", source.toString()), Stream.of(options.split(" ")))
                        .toArray(String[]::new));
        assertEquals(exitCode, audit.exitCode(), audit.err());
        return audit;
    }
}
