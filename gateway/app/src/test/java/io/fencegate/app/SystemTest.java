package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLog;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.LogState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Ticket;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.TestPorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.net.DatagramSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/** The commands against one running {@code up}, in a process of its own, as in two terminals. */
@Tag("system")
@Timeout(300)
class SystemTest {
    @TempDir
    private static Path directory;

    private static Path system;
    private static Spawned up;
    private static String udpRequests;
    private static String udpAnswers;

    @BeforeAll
    static void startTheSystem() throws IOException {
        system = directory.resolve("a system");
        udpRequests = "localhost:" + TestPorts.free();
        udpAnswers = "localhost:" + TestPorts.free();
        up = Spawned.start(
                directory,
                "up",
                "--nodes",
                "1",
                "--dir",
                system.toString(),
                "--set",
                "gateway.udp.requests=" + udpRequests,
                "--set",
                "gateway.udp.answers=" + udpAnswers);
        final String ready = up.line();
        assertNotEquals(null, ready, up.err());
        assertTrue(ready.startsWith("READY role=up"), ready);
    }

    @AfterAll
    static void stopTheSystem() {
        up.close();
    }

    @Test
    void theTtlOfTheConnectionStringAppliesUnlessTheOptionIsGiven() {
        final String url = "fencegate:local?ttl=5s";
        assertTrue(acquired("ttl-of-url", "--url", url).contains(".5000."));
        assertTrue(acquired("ttl-of-option", "--url", url, "--ttl", "7s").contains(".7000."));
    }

    @Test
    void aConnectionStringWithoutAGatewayIsNamedAsTheCause() {
        final InProcess read = InProcess.run("read", "orders", "--url", "fencegate://localhost:1?gateway=none");
        assertEquals(3, read.exitCode());
        assertTrue(read.err().contains("add gateway=HOST"), read.err());
    }

    @Test
    void aMisplacedConnectionStringIsQuotedWithoutItsSecret() {
        final InProcess read = InProcess.run("read", "orders", "fencegate://ann:a-long-secret@localhost:1");
        assertEquals(2, read.exitCode());
        assertTrue(read.err().contains("'fencegate://ann:***@localhost:1'"), read.err());
    }

    @Test
    void aConditionalWriteClaimsANameOnce() {
        final String ticket = acquired("user/alice");
        final InProcess empty = call("", "write", "user/alice", "--ticket", ticket, "--if-next", "0");
        assertEquals(2, empty.exitCode(), empty.err());

        final InProcess first = call("a\nb\n", "write", "user/alice", "--ticket", ticket, "--if-next", "0");
        assertTrue(first.out().matches("ACCEPTED .* offset=0\nACCEPTED .* offset=1\n"), first.out() + first.err());

        final InProcess second = call("c\nd\n", "write", "user/alice", "--ticket", ticket, "--if-next", "0", "--json");
        assertEquals(1, second.exitCode());
        assertEquals(2, number(second.out(), "nextOffset"));
        assertEquals("b\n", call("", "read", "user/alice").out());
    }

    @Test
    void anAtomicWriteStoresAllLinesOrNoneAndAHolderTrimsThem() {
        final String ticket = acquired("batched");
        final InProcess tooMany = call("x\n".repeat(1001), "write", "batched", "--ticket", ticket, "--atomic");
        assertEquals(1, tooMany.exitCode());
        assertTrue(tooMany.err().contains("line=1001 batchCountMax=1000; nothing was written"), tooMany.err());

        final InProcess most =
                call("x\r\n".repeat(1000), "write", "batched", "--ticket", ticket, "--atomic", "--if-next", "0");
        assertEquals(1000, most.out().lines().count(), most.err());
        assertTrue(most.out().endsWith(" offset=999\n"));

        assertTrue(call("", "trim", "batched", "--before", "5").err().contains("DENIED"));
        final InProcess beyond = call("", "trim", "batched", "--before", "1001", "--ticket", ticket);
        assertEquals(1, beyond.exitCode());
        assertTrue(beyond.err().contains("nextOffset=1000; pass at most --before 1000"), beyond.err());
        assertEquals(0, call("", "release", ticket).exitCode());
        final InProcess trimmed = call("", "trim", "batched", "--before", "1000");
        assertTrue(trimmed.out().endsWith(" before=1000 nextOffset=1000\n"), trimmed.out() + trimmed.err());
    }

    @Test
    void aTrimThatWouldEndAReplicatedLogNeedsForce() throws InterruptedException {
        try (FencegateConnection gate = FencegateConnection.connect("fencegate:local?dir="
                        + URLEncoder.encode(system.toString(), StandardCharsets.UTF_8)
                                .replace("+", "%20"));
                HeldLog held = gate.log("replicated", LogState.ofText(text -> {}, Stream::empty, () -> {}))
                        .takeOver()) {
            held.append("a");
            held.snapshot();
            held.append("b");
            held.snapshot();
        }
        assertEquals("b\n", call("", "read", "replicated").out());
        assertEquals("a\nb\n", call("", "read", "replicated", "--all").out());
        final InProcess refused = call("", "trim", "replicated", "--before", "3");
        assertEquals(1, refused.exitCode());
        assertTrue(refused.err().contains("or pass --before 2 or --force"), refused.err());
        assertEquals(
                0, call("", "trim", "replicated", "--before", "3", "--force").exitCode());
    }

    @Test
    void aListThatItsLimitShortensSaysSo() {
        for (final String name : List.of("paged/a", "paged/b")) {
            call("x\n", "write", name, "--ticket", acquired(name));
        }
        final InProcess first = call("", "list", "paged/", "--limit", "1", "--json");
        assertEquals(1, first.out().lines().count(), first.out());
        assertTrue(first.err().contains("more resources follow; continue with --after paged/a"), first.err());

        final InProcess all = call("", "list", "paged/", "--limit", "2", "--json");
        assertEquals(2, all.out().lines().count(), all.out());
        assertFalse(all.err().contains("more resources"), all.err());

        call("x\n", "write", "paged/0 x", "--ticket", acquired("paged/0 x"));
        final String advice = call("", "list", "paged/", "--limit", "1").err();
        assertTrue(advice.contains("continue with --after and the last name, as --json gives it"), advice);
        assertTrue(call("", "list", "x".repeat(129)).err().contains("invalid prefix"));
    }

    @Test
    void aReadFromAnOffsetIsCompleteOrNamesTheFirstOffset() throws Exception {
        final String ticket = acquired("offsets/a");
        final InProcess empty = call("", "read", "offsets/a", "--from-offset", "0");
        assertEquals(List.of(0, ""), List.of(empty.exitCode(), empty.out()), empty.err());
        call("a\nb\nc\n", "write", "offsets/a", "--ticket", ticket);
        call("", "trim", "offsets/a", "--before", "1", "--ticket", ticket);

        assertEquals(
                "b\nc\n", call("", "read", "offsets/a", "--from-offset", "1").out());
        assertEquals(2, number(call("", "read", "offsets/a", "--json").out(), "offset"));
        final InProcess trimmed = call("", "read", "offsets/a", "--from-offset", "0", "--json");
        assertEquals(1, trimmed.exitCode());
        assertEquals(1, number(trimmed.out(), "firstOffset"));
        assertEquals(
                "b\nc\n",
                call("", "read", "offsets/a", "--from-offset", "first").out());
        final InProcess next = call("", "read", "offsets/a", "--from-offset", "next");
        assertEquals(List.of(0, ""), List.of(next.exitCode(), next.out()), next.err());
        assertTrue(call("", "read", "offsets/a", "--from-offset", "last").err().contains("or first or next"));
        assertEquals("a\nb\nc\n", call("", "read", "offsets/a", "--all").out(), "a trim erases nothing");
        assertEquals(1, call("", "read", "offsets/a", "--from-offset", "4").exitCode());
        assertEquals(
                2, call("", "read", "offsets/a", "--from-offset", "1", "--all").exitCode());

        final String listed = call("", "list", "offsets/", "--json").out();
        assertTrue(
                listed.startsWith(
                        "{\"resource\":\"offsets/a\",\"firstOffset\":1,\"nextOffset\":3,\"bytes\":2,\"kept\":true,"),
                listed);
        assertEquals(
                1,
                call("", "list", "offsets/", "--after", "offsets/a")
                        .out()
                        .lines()
                        .count());

        try (Spawned follow =
                Spawned.start(directory, "read", "offsets/a", "--from-offset", "2", "-f", "--dir", system.toString())) {
            assertEquals("c", follow.line());
            call("d\n", "write", "offsets/a", "--ticket", ticket);
            assertEquals("d", follow.line());
            call("", "delete", "offsets/a", "--ticket", ticket);
            assertEquals(1, follow.awaitExit(), follow.err());
            assertTrue(follow.err().contains("HISTORY_CHANGED"), follow.err());
        }
    }

    @Test
    void deletedRecordsAreNotRead() {
        final String ticket = acquired("erased");
        for (final String old : List.of("a\nb\n", "c\n")) {
            call(old, "write", "erased", "--ticket", ticket);
            call("", "delete", "erased", "--ticket", ticket);
            final InProcess nothing = call("", "read", "erased", "--all");
            assertEquals(List.of(1, ""), List.of(nothing.exitCode(), nothing.out()), nothing.err());
            assertTrue(nothing.err().contains("NO_RECORD"), nothing.err());
        }
        call("d\ne\n", "write", "erased", "--ticket", ticket);
        assertEquals("d\ne\n", call("", "read", "erased", "--all").out());

        final InProcess continued =
                call("", "read", "erased", "--from", Ticket.parse(ticket).token() + ":2");
        assertEquals("d\ne\n", continued.out());
        assertTrue(continued.err().contains("was deleted"), continued.err());
    }

    @Test
    void aPipedLineThatIsCutOffIsNotWritten() throws Exception {
        final String ticket = acquired("piped");
        for (final String option : List.of("--atomic", "--json")) {
            try (Spawned write = Spawned.startUnder(
                    List.of("sh", "-c", "printf 'alice -10\\nbob +1' | \"$@\"", "sh"),
                    directory,
                    Map.of("FENCEGATE_TICKET", ticket),
                    "write",
                    "piped",
                    option,
                    "--dir",
                    system.toString())) {
                assertEquals(2, write.awaitExit(), write.err());
            }
        }
        assertEquals("alice -10\n", call("", "read", "piped", "--all").out());
    }

    @Test
    void aReadContinuesFromABookmarkOrIsRefused() throws Exception {
        final String ticket = acquired("marked");
        final Path file = directory.resolve("marked.bookmark");
        final String[] fromFile = {"read", "marked", "--bookmark-file", file.toString(), "--from-offset", "next"};
        call("a\n", "write", "marked", "--ticket", ticket);
        assertEquals("", call("", fromFile).out());
        // As Windows saves it.
        Files.writeString(file, "\ufeff" + Files.readString(file).replace("\n", "\r\n"));
        call("b\nc\n", "write", "marked", "--ticket", ticket);
        assertEquals("b\nc\n", call("", fromFile).out());
        final String first = call("", "read", "marked", "--from-bookmark", "start", "--json")
                .out()
                .split("\"bookmark\":\"")[1]
                .split("\"")[0];
        assertEquals(
                "b\nc\n", call("", "read", "marked", "--from-bookmark", first).out());
        for (final InProcess invalid : List.of(
                call("", "read", "marked", "--from-bookmark", first.substring(0, 40)),
                call("", "read", "another", "--from-bookmark", first),
                call("", "read", "marked", "--bookmark-file", directory + "/missing/file"))) {
            assertEquals(List.of(2, ""), List.of(invalid.exitCode(), invalid.out()), invalid.err());
        }

        try (Spawned follow = Spawned.start(
                directory, "read", "marked", "--bookmark-file", file.toString(), "-f", "--dir", system.toString())) {
            call("d\n", "write", "marked", "--ticket", ticket);
            assertEquals("d", follow.line());
            call("", "delete", "marked", "--ticket", ticket);
            assertEquals(1, follow.awaitExit(), follow.err());
        }
        assertEquals(4, Bookmark.parse(Files.readString(file)).offset());
        call("1\n2\n3\n4\n5\n", "write", "marked", "--ticket", ticket);
        final InProcess changed = call("", fromFile);
        assertEquals(List.of(1, ""), List.of(changed.exitCode(), changed.out()), changed.err());
        assertTrue(changed.err().contains("HISTORY_CHANGED"), changed.err());
    }

    @Test
    void aReaderStopsIfAnotherHasChangedItsBookmarkFile() throws Exception {
        final String ticket = acquired("shared");
        final Path file = directory.resolve("shared.bookmark");
        call("a\n", "write", "shared", "--ticket", ticket);
        try (Spawned follow = Spawned.start(
                directory, "read", "shared", "--bookmark-file", file.toString(), "-f", "--dir", system.toString())) {
            assertEquals("a", follow.line());
            Await.slowlyUntil(
                    () -> Files.exists(file)
                            && Bookmark.parse(Files.readString(file)).offset() == 1,
                    () -> "the bookmark after the first record");
            final String other = Bookmark.at(0) + "\n";
            Files.writeString(file, other);
            call("b\n", "write", "shared", "--ticket", ticket);

            assertEquals(2, follow.awaitExit(), follow.err());
            assertTrue(follow.err().contains("another reader has changed it"), follow.err());
            assertEquals(other, Files.readString(file));
        }
    }

    @Test
    void textFromOtherSystemsIsStoredAsCleanTextOrRefused() {
        final String ticket = acquired("text");
        assertEquals(
                0, call("\ufeffa\r\nb\r\n", "write", "text", "--ticket", ticket).exitCode());
        for (final String option : List.of("--atomic", "--json")) {
            final InProcess refused = call("c\rd\r", "write", "text", "--ticket", ticket, option);
            assertEquals(2, refused.exitCode(), refused.err());
            assertTrue(refused.err().contains("carriage return"), refused.err());
        }
        assertEquals(
                0,
                call("e\rf\n", "write", "text", "--ticket", ticket, "--bytes").exitCode());
        assertEquals("a\nb\ne\rf\n", call("", "read", "text", "--all").out());
    }

    @Test
    void aSecondHolderFencesTheFirstOne() {
        final String first = acquired("orders", "--ttl", "300ms");
        final InProcess hello = call("hello\n", "write", "orders", "--ticket", first);
        assertEquals(0, hello.exitCode(), hello.err());
        assertTrue(hello.out().startsWith("ACCEPTED resource=orders token="), hello.out());
        assertEquals("hello\n", call("", "read", "orders").out());

        // The wait in the queue ends when the first lease does.
        final String second = acquired("orders", "--ttl", "20s");
        final InProcess opened = call("", "write", "orders", "--ticket", second);
        assertEquals(0, opened.exitCode(), opened.err());

        final InProcess late = call("late\n", "write", "orders", "--ticket", first);
        assertEquals(1, late.exitCode());
        assertEquals("", late.out());
        assertTrue(late.err().contains("STALE_TOKEN"), late.err());
        assertTrue(late.err().contains(Long.toString(Ticket.parse(first).token())), late.err());
        assertTrue(late.err().contains(Long.toString(Ticket.parse(second).token())), late.err());

        final InProcess json = call("late\n", "write", "orders", "--ticket", first, "--json");
        assertEquals(1, json.exitCode());
        assertTrue(
                json.out().startsWith("{\"verdict\":\"STALE_TOKEN\",\"resource\":\"orders\",\"token\":"), json.out());
        assertTrue(json.out().contains("\"fenceToken\":" + Ticket.parse(second).token()), json.out());

        assertEquals("hello\n", call("", "read", "orders").out());
        assertEquals(0, call("world\n", "write", "orders", "--ticket", second).exitCode());
        assertEquals("world\n", call("", "read", "orders").out());
    }

    @Test
    void aRepeatedCommandGoesOnBehindTheLastAcceptedRecord() {
        final String ticket = acquired("ledger");

        final InProcess first = call("a\nb", "write", "ledger", "--ticket", ticket, "--json");
        final InProcess second = InProcess.run(
                Map.of("FENCEGATE_TICKET", ticket), "c\n", "write", "ledger", "--dir", system.toString(), "--json");

        assertEquals(List.of("1", "2"), field(first.out(), "sequence"));
        assertEquals(List.of("3"), field(second.out(), "sequence"));
        assertEquals(List.of("ACCEPTED", "ACCEPTED"), field(first.out(), "verdict"));
        final InProcess read = call("", "read", "ledger", "--json");
        assertEquals(List.of("c"), field(read.out(), "payload"));
        assertEquals(field(second.out(), "position"), field(read.out(), "position"));
    }

    @Test
    void everyRecordIsReadInItsOrderAndSoAreThoseThatCome() throws Exception {
        final String ticket = acquired("log");
        assertEquals(0, call("a\nb\nc\n", "write", "log", "--ticket", ticket).exitCode());

        assertEquals("a\nb\nc\n", call("", "read", "log", "--all").out());
        final String second = Ticket.parse(ticket).token() + ":2";
        assertEquals("b\nc\n", call("", "read", "log", "--from", second).out());
        final String json = call("", "read", "log", "--all", "--json").out();
        assertEquals(List.of("1", "2", "3"), field(json, "sequence"));
        final String third = field(json, "position").get(2);
        final String far = "aeron:udp?endpoint=" + udpRequests + "|control=" + udpAnswers;
        assertEquals(
                "c\n",
                call("", "read", "log", "--from", third, "--gateway", far).out());
        assertEquals(2, call("", "read", "log", "--from", "7/5").exitCode());
        assertEquals(1, call("", "read", "nothing/here", "--all").exitCode());

        try (Spawned follow = Spawned.start(directory, "read", "log", "--follow", "--dir", system.toString())) {
            assertEquals("c", follow.line());
            assertEquals(0, call("d\n", "write", "log", "--ticket", ticket).exitCode());
            assertEquals("d", follow.line());
            follow.signal(CtrlC.SIGNAL);
            assertEquals(0, follow.awaitExit(), follow.err());
        }
    }

    @Test
    void whoDoesNotWaitIsDeniedAndWhoWaitsInVainIsTold() {
        final String ticket = acquired("busy");

        final InProcess denied = call("", "acquire", "busy", "--wait", "0s", "--json");
        final InProcess timedOut = call("", "acquire", "busy", "--wait", "300ms");

        assertEquals(1, denied.exitCode());
        assertEquals(List.of("DENIED"), field(denied.out(), "verdict"));
        assertEquals(List.of(Long.toString(Ticket.parse(ticket).token())), field(denied.out(), "currentToken"));
        assertEquals(1, timedOut.exitCode());
        assertTrue(timedOut.err().contains("WAIT_TIMED_OUT"), timedOut.err());
        assertEquals("", timedOut.out());
    }

    @Test
    void aLeaseIsRenewedListedAndReleasedAndThenLost() {
        final String ticket = acquired("listed/one", "--ttl", "20s");

        final InProcess renewed = call("", "renew", ticket, "--ttl", "40s");
        assertEquals(0, renewed.exitCode(), renewed.err());
        assertEquals(Ticket.parse(ticket).token(), Ticket.parse(renewed.out()).token());
        final InProcess listed = call("", "leases", "listed/", "--json");
        assertEquals(List.of("listed/one"), field(listed.out(), "resource"));
        assertEquals(List.of(Long.toString(Ticket.parse(ticket).token())), field(listed.out(), "token"));

        assertEquals(0, call("", "release", ticket).exitCode());
        final InProcess lost = call("", "renew", ticket);
        assertEquals(1, lost.exitCode());
        assertTrue(lost.err().contains("LEASE_LOST"), lost.err());
        assertEquals(1, call("", "leases", "listed/").out().lines().count(), "only the header");
    }

    @Test
    void aForgedTicketOpensNothing() {
        final Grant grant = Ticket.parse(acquired("sealed"));
        final String forged =
                Ticket.format(new Grant("sealed", grant.token() + 1, grant.clientId(), 1000, grant.seal()));

        final InProcess refused = call("x\n", "write", "sealed", "--ticket", forged, "--json");

        assertEquals(1, refused.exitCode());
        assertEquals(List.of("BAD_SEAL"), field(refused.out(), "verdict"));
        assertEquals(
                0,
                call("x\n", "write", "sealed", "--ticket", Ticket.format(grant)).exitCode());
    }

    @Test
    void whatIsTooLongOrWasNeverWrittenIsRefused() throws IOException {
        final String ticket = acquired("limits");
        final Path file = Files.write(directory.resolve("long"), new byte[(64 << 10) + 1]);

        final InProcess tooLarge = call("", "write", "limits", "--ticket", ticket, "--file", file.toString(), "--json");
        final InProcess longLine = call("x".repeat((64 << 10) + 1), "write", "limits", "--ticket", ticket);
        final InProcess noRecord = call("", "read", "limits", "--json");

        assertEquals(1, tooLarge.exitCode());
        assertEquals(List.of("TOO_LARGE"), field(tooLarge.out(), "verdict"));
        assertEquals(1, longLine.exitCode());
        assertTrue(longLine.err().contains("TOO_LARGE"), longLine.err());
        assertEquals(1, noRecord.exitCode());
        assertEquals(List.of("NO_RECORD"), field(noRecord.out(), "verdict"));
    }

    @Test
    void aFileIsOneRecordWithAllItsBytes() throws IOException {
        final byte[] bytes = {0, 1, '\n', (byte) 0xff, '\r', '\n'};
        final Path file = Files.write(directory.resolve("bytes"), bytes);
        final String ticket = acquired("datei/ä");

        assertEquals(
                0,
                call("", "write", "datei/ä", "--ticket", ticket, "--file", file.toString())
                        .exitCode());

        assertEquals(
                List.of("AAEK/w0K"), field(call("", "read", "datei/ä", "--json").out(), "payloadBase64"));
    }

    @Test
    void aClientElsewhereBringsItsOwnDriverAndComesOverUdp() throws IOException {
        final String elsewhere = directory.resolve("elsewhere").toString();
        final Properties endpoints = new Properties();
        try (Reader reader = Files.newBufferedReader(system.resolve("endpoints.properties"))) {
            endpoints.load(reader);
        }
        final String sequencer = endpoints.getProperty("client.sequencer.endpoints");
        final String gateway = "aeron:udp?endpoint=" + udpRequests + "|control=" + udpAnswers;

        final InProcess acquired =
                InProcess.run("acquire", "far", "--dir", elsewhere, "--sequencer", sequencer, "--timeout", "20s");
        assertEquals(0, acquired.exitCode(), acquired.err());
        final InProcess written = InProcess.run(
                Map.of("FENCEGATE_TICKET", acquired.out()),
                "from afar\n",
                "write",
                "far",
                "--dir",
                elsewhere,
                "--gateway",
                gateway);
        assertEquals(0, written.exitCode(), written.err());
        assertEquals("from afar\n", call("", "read", "far").out());
    }

    @Test
    void theDirectoryBelongsToOneSystem() throws Exception {
        try (Spawned second = Spawned.start(directory, "up", "--dir", system.toString())) {
            assertEquals(2, second.awaitExit());
            assertTrue(second.err().contains("the directory is in use"), second.err());
            assertFalse(second.err().contains("in use: the directory"), second.err());
            assertEquals(null, second.line());
            assertFalse(second.err().contains("\tat "), second.err());
        }
    }

    @Test
    void theJournalOfARunningGatewayIsAudited() {
        final String ticket = acquired("audited");
        call("one\ntwo\n", "write", "audited", "--ticket", ticket);
        final String dir = system.toString();

        final InProcess report = InProcess.run("audit", dir, "--verify");
        final InProcess json = InProcess.run("audit", dir, "--resource", "audited", "--json");
        final InProcess csv = InProcess.run("audit", dir + "/journal", "--resource", "audited", "--format", "csv");
        final InProcess nothing = InProcess.run("audit", dir, "--from", "1000000000", "--json");
        final InProcess wrong =
                InProcess.run("audit", directory.resolve("missing").toString());

        assertEquals(0, report.exitCode(), report.err());
        assertTrue(report.out().startsWith("intact: "), report.out());
        assertEquals(0, json.exitCode(), json.err());
        assertEquals(List.of("fenceRaised", "writeAccepted", "writeAccepted"), field(json.out(), "kind"));
        assertEquals(List.of("1", "2"), field(json.out(), "sequence"));
        final String label = "\"label\":\"[^\"]+:" + ProcessHandle.current().pid() + "\"";
        assertTrue(json.out().lines().allMatch(row -> row.matches(".*" + label + ".*")), json.out());
        assertEquals(4, csv.out().lines().count(), csv.out());
        assertTrue(csv.out().startsWith("position,generation,time,kind,resource,token,"), csv.out());
        assertEquals("", nothing.out());
        assertEquals(2, wrong.exitCode());
    }

    @Test
    void aTicketOfAnotherSystemSaysSoOnBothSides() {
        final String foreign = Ticket.format(new Grant("foreign", (9L << 40) + 1, 42, 30_000, 7));

        final InProcess written = call("x\n", "write", "foreign", "--ticket", foreign);
        final InProcess renewed = call("", "renew", foreign);

        assertEquals(1, written.exitCode());
        assertTrue(written.err().contains("BAD_SEAL"), written.err());
        assertTrue(written.err().contains("the ticket was altered, comes from another system"), written.err());
        assertEquals(1, renewed.exitCode());
        assertTrue(renewed.err().contains("does not know this lease"), renewed.err());
        assertTrue(renewed.err().contains("the ticket comes from another system"), renewed.err());
    }

    @Test
    void aRevokedHolderIsFencedAtOnce() {
        final String ticket = acquired("revoked", "--ttl", "10m");
        assertEquals(0, call("one\n", "write", "revoked", "--ticket", ticket).exitCode());

        final InProcess revoked = call("", "revoke", "revoked", "--json");
        final InProcess late = call("late\n", "write", "revoked", "--ticket", ticket);
        final InProcess again = call("", "revoke", "revoked");

        assertEquals(0, revoked.exitCode(), revoked.err());
        assertEquals(List.of("REVOKED"), field(revoked.out(), "verdict"));
        assertEquals(List.of("true"), field(revoked.out(), "fenced"));
        assertEquals(List.of(Long.toString(Ticket.parse(ticket).token())), field(revoked.out(), "revokedToken"));
        assertEquals(1, late.exitCode());
        assertTrue(late.err().contains("STALE_TOKEN"), late.err());
        assertEquals(1, again.exitCode());
        assertTrue(again.err().contains("nobody holds the lease"), again.err());
    }

    @Test
    void aUrlWithoutAGatewayFencesInEveryCommandAndInJava() {
        final String url =
                "fencegate://" + LocalEndpoints.read(system).sequencer().substring("0=".length());
        assertFences(name ->
                assertEquals(0, InProcess.run("acquire", name, "--url", url).exitCode()));
        assertFences(name -> assertEquals(
                0, InProcess.run("lock", name, "--url", url, "--", "/bin/true").exitCode()));
        try (FencegateConnection gate = FencegateConnection.connect(url)) {
            assertFences(name -> gate.mutex(name).acquire().close());
        }
        final String ticket = acquired("discovered", "--ttl", "10m");
        assertEquals(0, InProcess.run("revoke", "discovered", "--url", url).exitCode());
        assertStale("discovered", ticket);
    }

    private static void assertFences(final ThrowingConsumer<String> successor) {
        final String name = "fenced-" + System.nanoTime();
        final String ticket = acquired(name, "--ttl", "10m");
        assertEquals(0, call("", "release", ticket).exitCode());
        assertEquals(0, call("early\n", "write", name, "--ticket", ticket).exitCode());
        assertDoesNotThrow(() -> successor.accept(name));
        assertStale(name, ticket);
    }

    private static void assertStale(final String name, final String ticket) {
        final InProcess late = call("late\n", "write", name, "--ticket", ticket);
        assertTrue(late.exitCode() == 1 && late.err().contains("STALE_TOKEN"), late::toString);
    }

    @Test
    void aWatchShowsEventsUntilCtrlCOrUntilNobodyReads() throws Exception {
        try (Spawned watch = Spawned.start(directory, "watch", "watched/", "--json", "--dir", system.toString());
                Spawned unread = Spawned.start(directory, "watch", "watched/", "--dir", system.toString())) {
            assertEquals(List.of("WATCHING"), field(watch.line(), "kind"));
            assertTrue(unread.line().startsWith("WATCHING"));
            unread.closeOutput();
            final String ticket = acquired("watched/one");
            assertEquals(0, call("", "release", ticket).exitCode());

            assertEquals(List.of("GRANTED"), field(watch.line(), "kind"));
            final String released = watch.line();
            assertEquals(List.of("RELEASED"), field(released, "kind"));
            assertEquals(List.of("watched/one"), field(released, "resource"));
            watch.signal(CtrlC.SIGNAL);
            assertEquals(0, watch.awaitExit(), watch.err());
            assertEquals(0, unread.awaitExit(), unread.err());
            assertFalse(unread.err().contains("Exception"), unread.err());
        }
    }

    @Test
    void countersAreReadFromOutside() {
        acquired("counted", "--ttl", "10m");

        final InProcess stat = call("", "stat", "--json");
        final InProcess status = call("", "stat", "sequencer", "--json");
        assertEquals(0, status.exitCode(), status.err());
        final InProcess table = call("", "stat", "gateway");

        assertEquals(List.of("gateway", "driver", "sequencer"), field(stat.out(), "role"), stat.err());
        assertTrue(field(stat.out(), "state").containsAll(List.of("SERVING", "ACTIVE")), stat.out());
        assertEquals(List.of("LEADER"), field(status.out(), "nodeRole"), status.err());
        assertTrue(Long.parseLong(field(status.out(), "leases").get(0)) >= 1, status.out());
        assertTrue(Long.parseLong(field(status.out(), "positionApplied").get(0)) > 0, status.out());
        assertEquals(1, field(status.out(), "keys").size());
        assertTrue(table.out().lines().anyMatch(line -> line.matches("gateway +state +SERVING")), table.out());
    }

    @Test
    void countersAreWatchedWhileTheyRise() throws Exception {
        final String ticket = acquired("watched");
        try (Spawned watch =
                Spawned.start(directory, "stat", "gateway", "--json", "--watch", "50ms", "--dir", system.toString())) {
            final String before = watch.line();
            assertEquals(
                    0,
                    call("one\ntwo\n", "write", "watched", "--ticket", ticket).exitCode());
            String now = watch.line();
            while (number(now, "ACCEPTED") < number(before, "ACCEPTED") + 2) {
                now = watch.line();
            }
            // The counters of a line are read one by one, so only the next line has all effects of the writes.
            now = watch.line();
            assertTrue(number(now, "payloadBytes") >= number(before, "payloadBytes") + "onetwo".length(), now);
            assertTrue(number(now, "journalPosition") >= number(before, "journalPosition") + 2, now);
            assertTrue(number(now, "journalSynced") <= number(now, "journalPosition"), now);
            assertTrue(number(now, "turnLongestNs") > 0, now);
            assertTrue(number(now, "journalReserve") > 0, now);
            for (final String counter : List.of("sessions", "backPressure", "DUPLICATE", "STALE_TOKEN")) {
                assertTrue(number(now, counter) >= 0, now);
            }
            watch.signal(CtrlC.SIGNAL);
            assertEquals(0, watch.awaitExit(), watch.err());
        }
    }

    @Test
    void aProcessOfItsOwnServesTheCountersToPrometheus() throws Exception {
        try (Spawned metrics =
                Spawned.start(directory, "stat", "gateway", "--metrics", "0", "--dir", system.toString())) {
            final Pattern told = Pattern.compile("http://\\S+/metrics");
            Await.until(() -> told.matcher(metrics.err()).find(), () -> "it does not listen");
            final Matcher address = told.matcher(metrics.err());
            assertTrue(address.find());
            try (InputStream page = URI.create(address.group()).toURL().openStream()) {
                final String text = new String(page.readAllBytes(), StandardCharsets.UTF_8);
                assertTrue(text.contains("fencegate_gateway_info{state=\"SERVING\"} 1"), text);
                assertTrue(text.contains("fencegate_gateway_answers_total{verdict=\"ACCEPTED\"} "), text);
            }
            metrics.signal(CtrlC.SIGNAL);
            assertEquals(0, metrics.awaitExit(), metrics.err());
        }
    }

    private static long number(final String json, final String name) {
        final Matcher matcher = Pattern.compile("\"" + name + "\":(\\d+)").matcher(json);
        assertTrue(matcher.find(), () -> name + " is not in " + json);
        return Long.parseLong(matcher.group(1));
    }

    @Test
    void whoeverDoesNotAnswerIsNamed() throws IOException {
        final String elsewhere = directory.resolve("elsewhere").toString();
        try (DatagramSocket another = new DatagramSocket(0)) {
            final String place = "localhost:" + another.getLocalPort();
            final InProcess acquire = InProcess.run(
                    "acquire", "x", "--dir", elsewhere, "--sequencer", "0=" + place, "--wait", "0s", "--timeout", "1s");
            final InProcess read = InProcess.run(
                    "read",
                    "x",
                    "--dir",
                    elsewhere,
                    "--gateway",
                    "aeron:udp?endpoint=" + place + "|control=" + place,
                    "--timeout",
                    "1s");
            final InProcess unknown = InProcess.run(
                    "acquire",
                    "x",
                    "--dir",
                    elsewhere,
                    "--sequencer",
                    "0=no..such.host:9000",
                    "--wait",
                    "0s",
                    "--timeout",
                    "1s");

            assertEquals(3, acquire.exitCode());
            assertTrue(acquire.err().contains("endpoints=0=" + place), acquire.err());
            assertEquals(3, read.exitCode());
            assertTrue(read.err().contains("channel=aeron:udp?endpoint=" + place), read.err());
            assertEquals(3, unknown.exitCode());
            assertTrue(unknown.err().contains("hosts=no..such.host"), unknown.err());
        }
    }

    private static String acquired(final String resource, final String... options) {
        final List<String> args = new ArrayList<>(List.of("acquire", resource));
        args.addAll(Arrays.asList(options));
        final InProcess acquired = call("", args.toArray(new String[0]));
        assertEquals(0, acquired.exitCode(), acquired.err());
        assertEquals(1, acquired.out().lines().count(), "the ticket and nothing else");
        return acquired.out().strip();
    }

    private static InProcess call(final String input, final String... args) {
        final List<String> all = new ArrayList<>(Arrays.asList(args));
        all.addAll(List.of("--dir", system.toString()));
        return InProcess.run(Map.of(), input, all.toArray(new String[0]));
    }

    /** The values of a field, one for each line of JSON that has it. */
    private static List<String> field(final String lines, final String name) {
        final Matcher matcher = Pattern.compile(
                        "(?:^\\{|,)\"" + name + "\":(?:\"([^\"]*)\"|([^,}]*))", Pattern.MULTILINE)
                .matcher(lines);
        final List<String> values = new ArrayList<>();
        while (matcher.find()) {
            values.add(matcher.group(1) != null ? matcher.group(1) : matcher.group(2));
        }
        return values;
    }
}
