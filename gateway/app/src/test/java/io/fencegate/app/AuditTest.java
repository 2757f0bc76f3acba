package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalAppender;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalHash;
import io.fencegate.journal.RaisedFence;
import io.fencegate.journal.Refusal;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.recovery.RecoveryHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.checksum.Crc32c;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an auditor asks of a journal: parts of it, whether it is still the same, and what comes next. */
class AuditTest implements RecoveryHandler {
    private static final long TOKEN = 7;

    @TempDir
    Path directory;

    private final UnsafeBuffer bytes = new UnsafeBuffer(ByteBuffer.allocateDirect(64));

    @BeforeEach
    void write() {
        try (Journal journal = open()) {
            journal.appender().timestampNs(TimeUnit.SECONDS.toNanos(1_800_000_000) + 120_000);
            raise(journal, 0, "one, \"two\"");
            accept(journal, 1, "hello");
            journal.appender()
                    .appendRefused(new Refusal()
                            .request(21, TOKEN - 1, 3, 0xAB)
                            .resource(0, TOKEN)
                            .omitted(2));
            accept(journal, 2, "world");
        }
    }

    private Journal open() {
        return Journal.open(new JournalConfig(directory, 1 << 20, 0, 64 << 10), this);
    }

    private void raise(final Journal journal, final int handle, final String name) {
        final int length = bytes.putStringWithoutLengthUtf8(0, name);
        journal.appender().appendFenceRaised(handle, TOKEN, 0xCD, 0, bytes, 0, length);
        journal.fenceLog().append(handle, TOKEN, 0xCD, 0, bytes, 0, length);
        journal.fenceLog().sync();
    }

    private void accept(final Journal journal, final long sequence, final String payload) {
        final int length = bytes.putStringWithoutLengthUtf8(0, payload);
        final int crc = Crc32c.INSTANCE.compute(bytes.addressOffset(), 0, length);
        journal.appender().appendAccepted(0, TOKEN, sequence, crc, bytes, 0, length);
    }

    private InProcess audit(final int exitCode, final String... options) {
        final String[] args = new String[options.length + 2];
        args[0] = "audit";
        args[1] = directory.toString();
        System.arraycopy(options, 0, args, 2, options.length);
        final InProcess audit = InProcess.run(args);
        assertEquals(exitCode, audit.exitCode(), audit.out() + audit.err());
        return audit;
    }

    @Test
    void csvHoldsNoFormulas() {
        final List<String> names = List.of("=1+1", "+1", "-1", "@A1", " =1", "'a", "=SUM(1,2)");
        try (Journal journal = open()) {
            names.forEach(name -> raise(journal, names.indexOf(name) + 1, name));
        }
        final String csv = audit(0, "--format", "csv").out();
        for (final String name : names) {
            assertTrue(csv.contains(name.contains(",") ? ",\"'" + name + "\"," : ",'" + name + ","), csv);
        }
        assertTrue(audit(0, "--json").out().contains("\"resource\":\"=1+1\""));
    }

    /** Positions 7 to 13: a fence, a write and a refusal with identities, then two fences with a write each. */
    private void writeIdentities() {
        try (Journal journal = open()) {
            raise(journal, 8, "=a,1", "@alice");
            journal.appender().appendAccepted(0, 8, 1, 0, bytes, 0, 0);
            journal.appender()
                    .appendRefused(new Refusal()
                            .request(21, TOKEN, 3, 0xCD)
                            .resource(0, 8)
                            .identity(utf8("007"), utf8("bob")));
            raise(journal, 9, "", "");
            journal.appender().appendAccepted(0, 9, 1, 0, bytes, 0, 0);
            raise(journal, 10, "h\u00f6st \"b\"", "");
            journal.appender().appendAccepted(0, 10, 1, 0, bytes, 0, 0);
        }
    }

    private void raise(final Journal journal, final long token, final String label, final String principal) {
        final UnsafeBuffer name = utf8("one, \"two\"");
        journal.appender()
                .appendFenceRaised(new RaisedFence()
                        .grant(0, token, 0xEF, 0)
                        .name(name, 0, name.capacity())
                        .identity(utf8(label), utf8(principal)));
        journal.fenceLog().append(0, token, 0xEF, 0, name, 0, name.capacity());
        journal.fenceLog().sync();
    }

    private static UnsafeBuffer utf8(final String text) {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    }

    /** What follows the first match of a pattern in each line. */
    private List<String> lineEnds(final String pattern, final String... options) {
        return audit(0, options)
                .out()
                .lines()
                .map(line -> line.replaceFirst("^.*?" + pattern, ""))
                .toList();
    }

    @Test
    void showsLabelAndPrincipalInEveryFormat() {
        writeIdentities();
        final String alice = ",\"label\":\"=a,1\",\"principal\":\"@alice\"}";
        final String host = ",\"label\":\"h\u00f6st \\\"b\\\"\"}";
        assertEquals(
                List.of(
                        alice,
                        alice,
                        ",\"fenceTokenText\":\"8\",\"label\":\"007\",\"principal\":\"bob\""
                                + ",\"fenceLabel\":\"=a,1\",\"fencePrincipal\":\"@alice\"}",
                        "}",
                        "}",
                        host,
                        host),
                lineEnds("\"tokenText\":\"\\d+\"", "--json", "--from", "7"));
        assertEquals(
                List.of(
                        "fenceTokenText,label,principal,payloadCrc,fenceLabel,fencePrincipal,offset,batchIndex,batchCount,chunk",
                        ",\"'=a,1\",'@alice,,,,,,,",
                        ",\"'=a,1\",'@alice,,,,,,,",
                        "'8,007,bob,,\"'=a,1\",'@alice,,,,"),
                lineEnds(",(tokenText|'\\d+),", "--format", "csv", "--from", "7", "--to", "9"));
        assertEquals(
                List.of(
                        "label|principal|payloadCrc|fenceLabel|fencePrincipal|offset|batchIndex|batchCount|chunk",
                        "=a,1|@alice",
                        "=a,1|@alice",
                        "007|bob|=a,1|@alice"),
                lineEnds(" (?=label|=a|007 )", "--from", "7", "--to", "9").stream()
                        .map(end -> end.replaceAll(" +", "|"))
                        .toList());
    }

    @Test
    void aWriteHasItsIdentityIfItsFenceIsOutsideTheRange() {
        writeIdentities();
        assertEquals(
                List.of(",\"label\":\"=a,1\",\"principal\":\"@alice\"}"),
                lineEnds("\"tokenText\":\"8\"", "--json", "--from", "8", "--to", "8"));
    }

    @Test
    void showsOffsetsBatchesSnapshotsAndTrims() throws IOException {
        try (Journal journal = open()) {
            final JournalAppender appender = journal.appender();
            appender.beginBatch(2, 0, 0);
            appender.appendInBatch(0, TOKEN, 3, 0, bytes, 0, 0);
            appender.appendInBatch(0, TOKEN, 4, 0, bytes, 0, 0);
            appender.beginBatch(1, 0, RecordView.FLAG_CHUNK | RecordView.FLAG_FIRST_CHUNK | RecordView.FLAG_LAST_CHUNK);
            appender.appendInBatch(0, TOKEN, 5, 0, bytes, 0, 0);
            appender.appendTrimmed(0, TOKEN, 4);
        }
        assertEquals(
                List.of(
                        ",\"offset\":2,\"batchIndex\":0,\"batchCount\":2}",
                        ",\"offset\":3,\"batchIndex\":1,\"batchCount\":2}",
                        ",\"offset\":4,\"chunk\":\"only\"}",
                        ",\"offset\":4}"),
                lineEnds("\"tokenText\":\"7\"", "--json").subList(6, 10));
        assertEquals(
                List.of(",\"batchIndex\":1,\"batchCount\":2}"),
                lineEnds("\"tokenText\":\"7\"", "--json", "--from", "8", "--to", "8"));
        assertTrue(audit(0, "--from", "10").out().contains(" resourceTrimmed "));
        audit(0, "--verify");

        final Path drawing = directory.resolve("timeline.svg");
        assertEquals(
                0,
                InProcess.run("timeline", directory.toString(), "--out", drawing.toString())
                        .exitCode());
        final String svg = Files.readString(drawing);
        assertTrue(svg.contains("position=8 offset=3 batchIndex=1 batchCount=2"), svg);
        assertTrue(svg.contains("snapshot chunk sequence=5") && svg.contains("trim offsetBefore=4"), svg);
    }

    @Test
    void retainRefusesMonths() {
        final InProcess retain = InProcess.run("journal", "retain", directory.toString(), "--older-than", "1M");
        assertEquals(2, retain.exitCode());
        assertTrue(retain.err().contains("ambiguous"), retain.err());
    }

    @Test
    void printsWhatIsAskedFor() {
        assertEquals(
                List.of(
                        "position,generation,time,kind,resource,token,sequence,verdict,clientId,fenceToken,length,omitted,tokenText,fenceTokenText,label,principal,payloadCrc,fenceLabel,fencePrincipal,offset,batchIndex,batchCount,chunk",
                        "3,1,2027-01-15T08:00:00.000120Z,writeAccepted,\"one, \"\"two\"\"\",7,1,ACCEPTED,,,5,,'7,,,,,,,,,,",
                        "4,1,2027-01-15T08:00:00.000120Z,requestRefused,\"one, \"\"two\"\"\",6,3,STALE_TOKEN,00000000000000ab,7,,2,'6,'7,,,,,,,,,"),
                audit(0, "--format", "csv", "--from", "3", "--to", "4")
                        .out()
                        .lines()
                        .toList());
        assertEquals(
                List.of(
                        "{\"position\":4,\"generation\":1,\"time\":\"2027-01-15T08:00:00.000120Z\",\"kind\":\"requestRefused\","
                                + "\"resource\":\"one, \\\"two\\\"\",\"token\":6,\"term\":0,\"serial\":6,\"sequence\":3,"
                                + "\"verdict\":\"STALE_TOKEN\",\"clientId\":\"00000000000000ab\",\"fenceToken\":7,\"omitted\":2,"
                                + "\"tokenText\":\"6\",\"fenceTokenText\":\"7\"}"),
                audit(0, "--json", "--incidents", "--resource", "one, \"two\"")
                        .out()
                        .lines()
                        .toList());
        assertEquals(3, audit(0, "--incidents").out().lines().count());
        audit(2, "--format", "xml");
    }

    @Test
    void anEmptyWriteHasItsPayload() {
        try (Journal journal = open()) {
            accept(journal, 3, "");
        }
        assertTrue(audit(0, "--payloads").out().endsWith(",\"payload\":\"\"}\n"));
    }

    @Test
    void provesThatHistoryWasNotRewritten() {
        final String hash = audit(0, "--hash").out().strip().substring("hash=".length());
        assertTrue(hash.matches("[0-9a-f]{16}:1-5:[0-9a-f]{64}"), hash);
        try (Journal journal = open()) {
            accept(journal, 3, "more");
        }
        assertTrue(audit(0, "--against", hash).out().startsWith("same: "));
        assertTrue(audit(4, "--against", hash.replace("1-5:", "1-6:")).err().contains("history was rewritten"));
        assertTrue(audit(4, "--against", hash.replace("1-5:", "1-50:")).err().contains("positionLast=7"));
        assertTrue(audit(4, "--json", "--against", hash.replace("1-5:", "1-6:"))
                .out()
                .contains("\"from\":1,\"to\":6"));
        assertTrue(
                audit(4, "--against", "0".repeat(16) + hash.substring(16)).err().contains("another journal"));
        final String ofEarlierRelease = JournalHash.of(directory, 1, 5, false).toString();
        audit(0, "--against", ofEarlierRelease);
        audit(4, "--against", ofEarlierRelease.replace("1-5:", "1-6:"));
        audit(1, "--hash", "--from", "100");
        audit(2, "--against", hash.replace("1-5:", "0-5:"));
        audit(2, "--against", "1-5");
        audit(2, "--against", hash, "--to", "3");
        audit(2, "--against", hash, "--verify");
        audit(2, "--hash", "--verify");
        audit(2, "--hash", "--resource", "orders");
    }

    @Test
    void followsUntilThePositionThatIsAskedFor() throws Exception {
        final Thread writer = new Thread(() -> {
            try (Journal journal = open()) {
                accept(journal, 3, "later");
            }
        });
        writer.start();
        final InProcess followed = audit(0, "--follow", "--json", "--from", "5", "--to", "7");
        writer.join();
        assertEquals(3, followed.out().lines().count(), followed.out());
        assertTrue(followed.out().contains("\"position\":7,\"generation\":2"), followed.out());
    }

    @Test
    void tellsWhereACopyIsTorn() throws Exception {
        final Path segment = directory.resolve("gen-000000000001/seg-000001/20000101F.cq4");
        final byte[] whole = Files.readAllBytes(segment);
        final int last = new String(whole, StandardCharsets.ISO_8859_1).indexOf("world");
        final byte[] torn = Arrays.copyOf(whole, last);
        Files.write(segment, torn);

        audit(4, "--verify");
        assertTrue(audit(0, "--verify", "--copy").out().contains("this copy has a torn tail: file="));
        final InProcess rows = audit(0, "--copy");
        assertEquals(5, rows.out().lines().count(), rows.out());
        assertTrue(rows.err().contains("this copy has a torn tail: file="), rows.err());
        assertEquals(5, audit(4).out().lines().count());
    }

    @Test
    void anOperatorIsToldWhatHelpsAgainstDamage() throws IOException {
        final Path checkpoint = directory.resolve("checkpoint-000000000001");
        flip(checkpoint, 40);
        assertTrue(repair(4).err().contains("at its next start the gateway rebuilds it"));
        assertTrue(repair(4, "--json").out().startsWith("{\"state\":\"REBUILT_BY_START\""));
        flip(checkpoint, 40);
        assertEquals("no damage found\n", repair(0).out());

        final Path segment = directory.resolve("gen-000000000001/seg-000001/20000101F.cq4");
        flip(segment, new String(Files.readAllBytes(segment), StandardCharsets.ISO_8859_1).indexOf("world"));
        assertTrue(repair(4, "--json").out().startsWith("{\"state\":\"CUTTABLE\""));
        assertTrue(repair(4).err().contains("To discard the records listed above, run this command with --cut-at 5"));
        final InProcess retained = InProcess.run("journal", "retain", directory.toString(), "--last", "0");
        assertEquals(4, retained.exitCode());
        assertTrue(retained.err().contains("; removal stopped at the damage"), retained.err());
        assertTrue(repair(0, "--cut-at", "5").err().contains("no fence was lost"));
        assertEquals("no damage found\n", repair(0).out());
    }

    private InProcess repair(final int exitCode, final String... options) {
        final String[] args =
                Arrays.copyOf(new String[] {"journal", "repair", directory.toString()}, 3 + options.length);
        System.arraycopy(options, 0, args, 3, options.length);
        final InProcess repair = InProcess.run(args);
        assertEquals(exitCode, repair.exitCode(), repair.out() + repair.err());
        return repair;
    }

    private static void flip(final Path file, final int offset) throws IOException {
        final byte[] bytes = Files.readAllBytes(file);
        bytes[offset] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void tellsWhatRetentionRemoved() {
        final String hash = audit(0, "--hash").out().strip().substring("hash=".length());
        final UnsafeBuffer large = new UnsafeBuffer(ByteBuffer.allocateDirect(60_000));
        final int crc = Crc32c.INSTANCE.compute(large.addressOffset(), 0, large.capacity());
        try (Journal journal = open()) {
            for (int sequence = 3; journal.segment() < 3; sequence++) {
                journal.tend(System.nanoTime());
                journal.appender().appendAccepted(0, TOKEN, sequence, crc, large, 0, large.capacity());
            }
        }
        final String[] retain = {"journal", "retain", directory.toString(), "--last", "1m"};
        final InProcess retained = InProcess.run(retain);
        assertTrue(
                retained.out().matches("positionFirst=\\d+ segments=3 bytes=\\d+\n"), retained.out() + retained.err());
        final String first = retained.out().split(" ")[0];

        final String verified = audit(0, "--verify").out().strip();
        assertTrue(verified.endsWith("; trimmed below " + first.replace("positionFirst", "position")), verified);
        assertTrue(audit(1).err().contains(first), "the rows tell it too");
        assertTrue(audit(1, "--against", hash).err().contains("TRIMMED: "));
        final InProcess young = InProcess.run("journal", "retain", directory.toString(), "--older-than", "7d");
        assertEquals(first + " segments=0 bytes=0\n", young.out(), young.err());
        assertEquals(2, InProcess.run(Arrays.copyOf(retain, 3)).exitCode());
        assertEquals(
                2,
                InProcess.run("journal", "retain", directory.toString(), "--last", "much")
                        .exitCode());
    }

    @Override
    public void onRecovering() {
        // Nothing is kept between starts.
    }

    @Override
    public void onResource(final FenceState resource) {
        assertEquals(0, resource.handle());
    }
}
