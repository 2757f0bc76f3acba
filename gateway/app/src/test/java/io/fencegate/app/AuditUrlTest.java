package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** {@code audit --url} against {@code fencegate up}. */
@Tag("system")
@Timeout(300)
class AuditUrlTest {
    @RegisterExtension
    private final SpawnedServers servers = new SpawnedServers();

    @TempDir
    private Path directory;

    private String login = "";

    @Test
    void itContinuesAtItsBookmarkInAllPartitionsUntilItsRightIsWithdrawn() throws Exception {
        final Path secret = file("secret");
        succeed("server secret " + secret + " --client " + file("reader.login"));
        up(" --partitions 2 --set sequencer.operator=admin --set sequencer.credentials.file=" + secret
                + " --set gateway.credentials.file=" + secret + " --set seal.key.file=" + secret);
        login = " --credentials " + secret;
        succeed("sequencer access allow app a/ read" + local());
        final String audit = "audit --payloads --url " + url() + "&credentials=" + file("reader.login") + " --prefix ";
        final String continued = audit + "a/ --bookmark-file " + file("bookmark");
        final List<String> names = List.of("a/1", "a/2", "a/3", "a/4", "b/1");
        names.forEach(name -> write(name, "old\n"));
        Await.slowlyUntil(() -> run(audit + "a/").exitCode() == 0, () -> "the rule to reach the gateways");

        assertEquals(
                names.subList(0, 4).stream().map(name -> name + " 0 admin old").toList(),
                rowsOf(succeed(continued)).stream().sorted().toList());
        assertEquals("", succeed(continued));
        write("a/2", "new\n");
        assertEquals(List.of("a/2 1 admin new"), rowsOf(succeed(continued)));

        assertFails(1, "NOT_ALLOWED", audit + "a");
        assertFails(2, "another prefix", audit + "a/1 --bookmark-file " + file("bookmark"));
        assertFails(2, "--incidents", continued + " --incidents");
        assertFails(2, "DIR", continued + " " + file("data"));
        assertFails(2, "need --url", "audit " + file("data") + " --start first");

        try (Spawned follower = Spawned.start(directory, (continued + " --follow").split(" "))) {
            write("a/3", "followed\n");
            assertEquals(List.of("a/3 1 admin followed"), rowsOf(follower.line()));
            succeed("sequencer access forbid app a/ read" + local());
            assertEquals(1, follower.awaitExit(), follower.err());
            assertTrue(follower.err().contains("NOT_ALLOWED"), follower.err());
        }
    }

    @Test
    void itReportsAnOutageAsAPlainNotice() throws Exception {
        final Spawned up = up("");
        write("a", "one\n");
        try (Spawned follower = Spawned.start(directory, "audit", "--payloads", "--follow", "--url", url())) {
            assertNotNull(follower.line(), follower.err());
            up.close();

            follower.awaitErr("econnecting");
            assertTrue(follower.err().lines().allMatch(line -> line.startsWith("fencegate: ")), follower.err());
        }
    }

    @Test
    void itFailsOnceRetentionHasOvertakenItsBookmark() throws Exception {
        final Spawned up = up(" --set journal.segment.length=1m");
        final String audit = "audit --payloads --url " + url();
        final String continued = audit + " --bookmark-file " + file("bookmark");
        write("a", "first\n");
        InProcess.unread((continued + " --start first").split(" "));
        assertTrue(Files.exists(file("bookmark")), "the start is stored before the first row is printed");
        assertEquals(List.of("a 0  first"), rowsOf(succeed(continued)));
        final String bookmark = Files.readString(file("bookmark"));

        write("a", ("x".repeat(60_000) + "\n").repeat(60) + "last\n");
        Await.slowlyUntil(
                () -> run("journal retain " + file("data") + " --last 0").exitCode() == 0
                        && run(audit).exitCode() != 0,
                () -> "retention");

        assertFails(1, "TRIMMED", continued);
        assertFails(1, "TRIMMED", audit);
        assertEquals(bookmark, Files.readString(file("bookmark")));
        assertEquals("a 61  last", rowsOf(succeed(audit + " --start first")).getLast());

        up.close();
        forgetSenders();
        up("");
        final InProcess unknown = run(audit + " --start first");
        assertEquals(1, unknown.exitCode(), unknown::toString);
        assertTrue(unknown.out().contains("\"kind\":\"gap\",\"verdict\":\"SENDER_UNKNOWN\""), unknown.err());
    }

    @Test
    void aFileGetsEachRecordOnceAndIsNeverAnothersToTruncate() throws Exception {
        up("");
        final Path copy = file("copy");
        final String audit = "audit --payloads --url " + url() + " --out " + copy;
        write("a", "one\n");
        assertEquals("", succeed(audit));
        Files.writeString(copy, "{\"torn", StandardOpenOption.APPEND);
        write("a", "two\n");
        succeed(audit);
        assertEquals(List.of("a 0  one", "a 1  two"), rowsOf(Files.readString(copy)));

        assertFails(2, "leave out --bookmark-file", audit + " --bookmark-file " + file("bookmark"));
        Files.writeString(copy, "other");
        assertFails(2, "it has lost rows", audit);
        Files.delete(file("copy.bookmark"));
        assertFails(2, "it is not empty", audit);
        assertEquals("other", Files.readString(copy));
    }

    private Spawned up(final String options) throws IOException {
        final Spawned up = servers.start(directory, ("up --nodes 1 --dir " + file("data") + options).split(" "));
        assertNotNull(up.line(), up.err());
        return up;
    }

    /** Leaves the start of history as 0.5.0 wrote it. */
    private void forgetSenders() throws IOException {
        final JournalDirectory files = new JournalDirectory(file("data").resolve("journal"));
        final Path trimmed = files.trimmed(files.trimmed().getLast());
        final String content = Files.readString(trimmed, StandardCharsets.ISO_8859_1);
        Files.writeString(trimmed, content.replace("FENCESN1", "\0".repeat(8)), StandardCharsets.ISO_8859_1);
    }

    private void write(final String name, final String lines) {
        final String ticket =
                succeed("acquire " + name + " --ttl 10m" + local()).strip();
        final InProcess written =
                InProcess.run(Map.of("FENCEGATE_TICKET", ticket), lines, ("write " + name + local()).split(" "));
        assertEquals(0, written.exitCode(), written::toString);
        succeed("release " + ticket + local());
    }

    private static List<String> rowsOf(final String json) {
        return json.lines()
                .map(JsonMapper.shared()::readTree)
                .map(row -> row.path("resource").asString() + " "
                        + row.path("offset").asLong() + " "
                        + row.path("principal").asString("") + " "
                        + row.path("payload").asString())
                .toList();
    }

    private String url() {
        return "fencegate:local?timeout=1m&dir=" + file("data");
    }

    private String local() {
        return " --timeout 1m --dir " + file("data") + login;
    }

    private Path file(final String name) {
        return directory.resolve(name);
    }

    private static void assertFails(final int exitCode, final String text, final String words) {
        final InProcess run = run(words);
        assertTrue(run.exitCode() == exitCode && run.err().contains(text), run::toString);
    }

    private static InProcess run(final String words) {
        return InProcess.run(words.split(" "));
    }

    private static String succeed(final String words) {
        final InProcess run = run(words);
        assertEquals(0, run.exitCode(), run::toString);
        return run.out();
    }
}
