package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code audit} and {@code timeline} name who sent a write, whoever raised its fence. */
@Tag("system")
class AuditSendersTest {
    private static final Instant START = Instant.parse("2090-01-01T00:00:00Z");
    private static final String LATER = "2090-01-01T00:00:10Z";

    @TempDir
    private Path directory;

    private Path journal;

    @BeforeEach
    void writeJournal() {
        journal = directory.resolve("journal");
        try (SampleJournal sample = new SampleJournal(journal, 1 << 20)) {
            sample.at(START);
            sample.fence(0, "orders", 5, "owner");
            sample.write(0, 5, 1, 1);
            sample.reopen(0, 5, "proxy", "bob");
            sample.at(Instant.parse(LATER));
            sample.write(0, 5, 2, 2);
            sample.reopen(0, 5, "proxy", "alice");
            sample.write(0, 5, 3, 3);
            sample.refuse(0, 4, 5, "late");
            sample.fence(0, "orders", 6, "next");
            sample.write(0, 6, 1, 1);
        }
    }

    @Test
    void aWriteShowsItsSenderWithEveryFilter() {
        final List<String> all = List.of("owner/", "proxy/bob", "proxy/alice", "next/");
        assertEquals(all, senders("writeAccepted"));
        assertEquals(all, senders("writeAccepted", "--resource", "orders"));
        assertEquals(all.subList(1, 4), senders("writeAccepted", "--from", "5"));
        assertEquals(all.subList(1, 4), senders("writeAccepted", "--since", LATER));
        assertEquals(all.subList(1, 3), senders("resourceReopened"));
    }

    @Test
    void aReopenIsNoRefusalAndChangesNoFence() {
        assertEquals(List.of(), senders("resourceReopened", "--incidents"));
        for (final String from : List.of("1", "4", "8")) {
            rows("--from", from)
                    .filter(row -> row.contains("\"fenceToken\""))
                    .forEach(row -> assertEquals("owner", field(row, "fenceLabel"), row));
        }
        final String report = rows("--verify").findFirst().orElseThrow();
        assertTrue(report.contains("\"refused\":{\"STALE_TOKEN\":1}"), report);
    }

    @Test
    void theTimelineDrawsAWriteInItsSendersLane() throws Exception {
        final Path picture = directory.resolve("picture.svg");
        final InProcess drawn =
                InProcess.run("timeline", journal.toString(), "--since", LATER, "--out", picture.toString());

        assertTrue(drawn.out().contains(" holders=5 "), drawn.out());
        assertTrue(Files.readString(picture).contains("bob (proxy)"));
        assertTrue(Files.readString(picture).contains("alice (proxy)"));
    }

    private List<String> senders(final String kind, final String... options) {
        return rows(options)
                .filter(row -> field(row, "kind").equals(kind))
                .map(row -> field(row, "label") + "/" + field(row, "principal"))
                .toList();
    }

    private Stream<String> rows(final String... options) {
        final InProcess audit =
                InProcess.run(Stream.concat(Stream.of("audit", journal.toString(), "--json"), Stream.of(options))
                        .toArray(String[]::new));
        assertEquals(0, audit.exitCode(), audit.err());
        return audit.out().lines();
    }

    private static String field(final String row, final String name) {
        final Matcher value = Pattern.compile("\"" + name + "\":\"([^\"]*)\"").matcher(row);
        return value.find() ? value.group(1) : "";
    }
}
