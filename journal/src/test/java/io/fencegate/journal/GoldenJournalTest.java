package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.JournalLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A small journal of the current format, as gateways have it on their disks, kept as text. It must be read, and written to the
 * byte; who changes the format changes its version, {@code docs/spec/journal-format.md} and this file, which {@code -Dgolden.renew=true} writes
 * anew.
 */
class GoldenJournalTest {
    private static final Path MODULE = Path.of(System.getProperty("root.directory"), "journal");
    private static final Path GOLDEN =
            MODULE.resolve("src/test/resources/golden/journal-" + JournalLimits.FORMAT_VERSION + ".txt");
    private static final String ZEROS = "\0".repeat(60_000);
    private static final int ZEROS_WRITES = 17;

    private static final Pattern MESSAGE =
            Pattern.compile("<sbe:message name=\"(\\w+)\"(.*?)</sbe:message>", Pattern.DOTALL);
    private static final Pattern FIELD = Pattern.compile("<(?:field|data) name=\"(\\w+)\" id=\"\\d+\" type=\"(\\w+)\"");
    private static final Map<String, Integer> LENGTHS = Map.of(
            "recordHead",
            32,
            "entryHead",
            16,
            "int64",
            8,
            "magicText",
            8,
            "int32",
            4,
            "uint32",
            4,
            "uint16",
            2,
            "uint8",
            1,
            "verdictCode",
            1,
            "flag",
            1);

    @TempDir
    Path directory;

    private final JournalFixture fixture = new JournalFixture();

    /** Two generations; the first goes on in a second segment, the second begins behind a checkpoint. */
    private void write(final Path target) {
        final JournalConfig config = new JournalConfig(target, 1 << 20, 0, 64 << 10);
        try (Journal journal = Journal.open(config, fixture)) {
            journal.appender().timestampNs(TimeUnit.SECONDS.toNanos(1_800_000_000));
            fixture.raise(journal, 0, "orders/\u00e9", 11);
            fixture.write(journal, 0, 11, 1, "hello");
            for (int i = 2; i <= 1 + ZEROS_WRITES; i++) {
                fixture.write(journal, 0, 11, i, ZEROS);
            }
            fixture.raise(journal, 1, "stock", 12);
            journal.sync();
        }
        try (Journal journal = Journal.open(config, fixture)) {
            journal.appender().timestampNs(TimeUnit.SECONDS.toNanos(1_800_000_001));
            fixture.raise(journal, 0, "orders/\u00e9", 13, "host-b:2", "bob");
            fixture.write(journal, 0, 13, 1, "world");
            journal.appender()
                    .appendRefused(new Refusal()
                            .request(21, 11, 3, 77)
                            .resource(0, 13)
                            .identity(JournalFixture.utf8("host-a:1"), JournalFixture.utf8("alice"))
                            .omitted(2));
            final UnsafeBuffer name = new UnsafeBuffer("nowhere".getBytes(StandardCharsets.US_ASCII));
            journal.appender()
                    .appendRefused(new Refusal().request(20, 14, 0, 77).name(name, 0, name.capacity()));
            journal.sync();
        }
    }

    @Test
    void theSameHistoryWritesTheSameBytes() throws IOException {
        final Path written = directory.resolve("written");
        write(written);
        if (Boolean.getBoolean("golden.renew")) {
            Files.write(GOLDEN, DirectoryText.of(written));
        }
        assertEquals(
                String.join("\n", PlainMessages.of(restored())),
                String.join("\n", PlainMessages.of(written)),
                "what is written now, to be compared with " + GOLDEN);
    }

    /** A member of the previous release must be able to apply them. */
    @Test
    void fencesWritesAndRefusalsHaveTheBytesOfSchema3() throws IOException {
        final Path written = directory.resolve("written");
        final Path previous = directory.resolve("previous");
        write(written);
        DirectoryText.restore(Files.readAllLines(GOLDEN.resolveSibling("journal-2-schema-3.txt")), previous);

        assertEquals(27, unchangedMessages(previous).size());
        assertEquals(unchangedMessages(previous), unchangedMessages(written));
    }

    private static List<String> unchangedMessages(final Path journal) throws IOException {
        return PlainMessages.of(journal).stream()
                .filter(line -> line.matches("\\d+ [2-5] .*"))
                .toList();
    }

    @Test
    void itIsReadAndGoesOn() throws IOException {
        final Path restored = restored();
        final List<String> records = new ArrayList<>();
        try (JournalReader reader = JournalReader.open(restored)) {
            while (!records.toString().contains("nowhere")) {
                assertTrue(reader.poll(record -> records.add(reader.resource(record) + record.sequence()), 100) > 0);
            }
            assertNull(reader.cut());
        }
        assertEquals(26, records.size(), records::toString);
        assertEquals(List.of("0", "orders/\u00e90", "orders/\u00e91"), records.subList(0, 3));
        assertEquals(
                List.of("orders/\u00e90", "orders/\u00e91", "orders/\u00e93", "nowhere0"), records.subList(22, 26));

        final JournalReport report = JournalVerifier.verify(restored);
        assertNull(report.violation());
        assertEquals(2, report.generations());

        try (Journal journal = Journal.open(JournalFixture.config(restored), Floor.NOTHING_LOST, fixture)) {
            assertEquals(3, journal.generation());
            assertEquals(List.of("orders/\u00e9 token=13 last=13/1 at 2/24", "stock token=12"), fixture.told);
        }
    }

    @Test
    void thePageReadsItWithoutOurCode() throws Exception {
        assertEquals(
                List.of(
                        "22 GenerationStarted ",
                        "23 FenceRaised 13",
                        "24 WriteAccepted 13",
                        "25 RequestRefused 11",
                        "26 RequestRefused 14"),
                runPython(restored().resolve("gen-000000000002")));
    }

    @Test
    void thePageReadsWholeBatchesAndTrims() throws Exception {
        final Path written = directory.resolve("written");
        try (Journal journal = JournalFixture.open(written)) {
            fixture.raise(journal, 0, "orders", 7);
            fixture.batch(journal, 0, 7, 1, 2, new byte[3]);
            journal.appender().appendTrimmed(0, 7, 1);
            fixture.batch(journal, 0, 7, 3, 2, new byte[3]);
            JournalBatchTest.overwrite(written, journal.appender().lastLocator(), 0, new byte[Integer.BYTES]);
        }
        assertEquals(
                List.of(
                        "1 GenerationStarted ",
                        "2 FenceRaised 7",
                        "3 RecordAppended 7",
                        "4 RecordAppended 7",
                        "5 ResourceTrimmed 7"),
                runPython(written.resolve("gen-000000000001")));
    }

    private List<String> runPython(final Path generation) throws Exception {
        final String page = Files.readString(MODULE.resolveSibling("docs/spec/journal-format.md"));
        final int begin = page.indexOf("```python\n") + "```python\n".length();
        final Path program = directory.resolve("read.py");
        Files.writeString(program, page.substring(begin, page.indexOf("```", begin)));
        final Process python;
        try {
            python = new ProcessBuilder("python3", program.toString(), generation.toString())
                    .redirectErrorStream(true)
                    .start();
        } catch (final IOException e) {
            return Assumptions.abort("there is no python3 to run the page's program");
        }
        final String printed = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, python.waitFor(), printed);
        return printed.lines().toList();
    }

    @Test
    void thePageTellsWhereEveryFieldStands() throws IOException {
        final String page = Files.readString(MODULE.resolveSibling("docs/spec/journal-format.md"));
        final String schema = Files.readString(MODULE.resolveSibling("codecs/src/main/sbe/fencegate-journal.xml"));
        final Matcher message = MESSAGE.matcher(schema);
        final List<String> missing = new ArrayList<>();
        int fields = 0;
        while (message.find()) {
            int offset = JournalLimits.HEADER_LENGTH;
            final Matcher field = FIELD.matcher(message.group(2));
            boolean isAfterData = false;
            while (field.find()) {
                fields++;
                final boolean isGiven = field.group(2).endsWith("Head")
                        || page.contains((isAfterData ? "then" : offset) + " " + field.group(1));
                isAfterData = field.group().startsWith("<data");
                if (!isGiven || !page.contains(message.group(1) + " (")) {
                    missing.add(message.group(1) + ": " + offset + " " + field.group(1));
                }
                offset += LENGTHS.getOrDefault(field.group(2), 0);
            }
        }
        assertEquals(List.of(), missing);
        assertTrue(fields > 40, "fields=" + fields);
    }

    private Path restored() throws IOException {
        final Path restored = directory.resolve("restored");
        DirectoryText.restore(Files.readAllLines(GOLDEN), restored);
        return restored;
    }
}
