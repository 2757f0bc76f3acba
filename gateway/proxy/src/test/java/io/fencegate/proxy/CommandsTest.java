package io.fencegate.proxy;

import static io.fencegate.proxy.FakeBackend.SECRET;
import static io.fencegate.proxy.RawClient.encode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedPage;
import io.fencegate.client.log.FeedRecord;
import io.fencegate.client.log.Offsets;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.semaphore.FreeSlots;
import io.fencegate.client.session.lease.InspectedLease;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.session.lease.WaiterInfo;
import io.fencegate.client.session.lease.WaiterPage;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.core.grant.Ticket;
import io.fencegate.proxy.FakeBackend.Pending;
import io.fencegate.proxy.backend.AcquireStatus;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.backend.Page;
import io.fencegate.proxy.backend.Renewed;
import io.fencegate.proxy.backend.StoredRecord;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each command's call of the backend, its reply in both protocols, and the order within a pipeline. */
class CommandsTest extends ProxyFixture {
    private static final String TICKET = Ticket.format(new Grant("orders", 7, 9, 1000, 11));

    private RawClient client;

    @BeforeEach
    void connectToProxy() throws IOException {
        launch();
        client = connect();
    }

    @Test
    void leaseCommands() throws IOException {
        assertEquals(
                "['t' '9223372036854775807' :4]",
                run("fg.acquire a 500 wait 20", "acquire a 500 20", new Acquired("t", Long.MAX_VALUE, 4)));
        assertEquals("$-1", run("FG.ACQUIRE a 500", "acquire a 500 0", null));
        assertEquals("[:499 'u']", run("FG.RENEW t", "renew t", new Renewed(499, "u")));
        assertEquals("+OK", run("FG.RELEASE u", "release u", null));
        assertEquals("[:70 'u']", run("FG.RENEW t TTL 70", "renew t 70", new Renewed(70, "u")));
        assertEquals("+OK", run("FG.RELEASE u AFTER 9", "release u 9", null));
        assertEquals("+OK", run("FG.RELEASE u SETTLED", "releaseSettled u", null));
        assertEquals("[:8 :1]", run("FG.LASTEND u", "lastEnd u", new LastEnd(8, true)));
        assertEquals(
                "['resource' 'a' 'token' '7' 'clientId' '00000000000000ff' 'ttlMs' :500 'remainingMs' :40 'waiters' :2"
                        + " 'label' '' 'principal' '']",
                run(
                        "FG.HOLDER a",
                        "holder a",
                        new InspectedLease(new LeaseState("a", 255, 7, 500, 40, 2, HolderIdentity.UNKNOWN), -1)));
    }

    @Test
    void showsAgesWaitersAndFreeSlots() throws IOException {
        assertTrue(run(
                        "FG.HOLDER a",
                        "holder a",
                        new InspectedLease(new LeaseState("a", 255, 7, 500, 40, 2, HolderIdentity.UNKNOWN), 9))
                .endsWith(" 'ageMs' :9]"));
        final WaiterInfo waiter = new WaiterInfo(255, new HolderIdentity("web:1", new Principal("app")), 3, false);
        assertEquals(
                "['12' [['clientId' '00000000000000ff' 'label' 'web:1' 'principal' 'app' 'waitedMs' :3 'connected' :0]]]",
                run("FG.WAITERS a", "waiters a 0", new WaiterPage(List.of(waiter), 12)));
        assertEquals("[$-1 []]", run("FG.WAITERS a AFTER 12", "waiters a 12", new WaiterPage(List.of(), 0)));
        assertEquals("[:2 [:0 :3]]", run("FG.FREE a 4 BLOCK 9", "freeSlots a 4 9", new FreeSlots(List.of(0, 3), 2)));
        assertEquals("[:4 :9]", run("FG.CLAIMS a", "claims a", List.of(4, 9)));
    }

    @Test
    void listsLeases() throws IOException {
        final List<InspectedLease> page =
                List.of(new InspectedLease(new LeaseState("ac", 255, 7, 500, 40, 2, HolderIdentity.UNKNOWN), 9));
        assertTrue(run("FG.LEASES a AFTER ab COUNT 1", "leases a ab 1", page)
                .startsWith("['ac' [['resource' 'ac' 'token' '7'"));
        assertEquals("[$-1 []]", run("FG.LEASES b", "leases b  100", List.of()));
    }

    @Test
    void acquiresWithARequestId() throws IOException {
        final String id = "0123456789abcdef";
        assertEquals(
                "['t' '7' :4]",
                run(
                        "FG.ACQUIRE a 500 ID " + id,
                        "acquire a 500 0 " + id + " 0 " + Long.MAX_VALUE,
                        new AcquireStatus(new Acquired("t", 7, 4), 0)));
        final String queued = "FG.ACQUIRE a 500 WAIT 20 ID " + id + " SERIAL 3 BLOCK 0";
        assertEquals(":2", run(queued, "acquire a 500 20 " + id + " 3 0", new AcquireStatus(null, 2)));
        assertEquals("$-1", run(queued, "acquire a 500 20 " + id + " 3 0", AcquireStatus.TAKEN));
        assertEquals("+OK", run("FG.CANCEL a ID " + id + " SERIAL 3", "cancel a " + id + " 3", null));
    }

    @Test
    void readsFromABookmark() throws IOException {
        final Page page =
                new Page(List.of(new Page.Entry(new StoredRecord(3, 7, new byte[] {'x'}), "b", true)), "b", 9);
        assertEquals(
                "['b' :9 [[:3 '7' 'x' 'b' :1]]]",
                run("FG.READ a BOOKMARK " + Bookmark.at(3) + " COUNT 2 BLOCK 9", "readAfter a 3 2 9", page));
        final Page empty = new Page(List.of(), "c", 0);
        assertEquals("['c' :0 []]", run("FG.READ a BOOKMARK start", "readAfter a 0 100 0", empty));
        run("FG.READ a BOOKMARK 5", "readAfter a 5 100 0", empty);
        run("FG.READ a BOOKMARK first", "readAfter a " + Offsets.FIRST + " 100 0", empty);
        run("FG.READ a BOOKMARK next", "readAfter a " + Offsets.NEXT + " 100 0", empty);
    }

    @Test
    void logCommands() throws IOException {
        final StoredRecord stored = new StoredRecord(3, 7, new byte[] {'\r', '\n', 0, -1});
        final String reply = "[:3 '7' '\r\n\0\u00ff']";
        assertEquals(":0", run("FG.APPEND t 0 \r\n\0\u00ff b", "append t 0 [\r\n\0\u00ff, b]", 0L));
        assertEquals(":12", run("FG.APPEND t * c", "append t -1 [c]", 12L));
        assertEquals(reply, run("FG.GET a", "get a", stored));
        assertEquals("[" + reply + "]", run("FG.READ a 3 BLOCK 9 COUNT 2", "read a 3 2 9", List.of(stored)));
        assertEquals("[]", run("FG.READ a first", "read a -2 100 0", List.of()));
        assertEquals("[]", run("FG.READ a next", "read a -3 100 0", List.of()));
        assertEquals("+OK", run("FG.TRIM t 2", "trim t 2", null));
        assertEquals("+OK", run("FG.TRIM t 2 force", "forceTrim t 2", null));
        assertEquals("+OK", run("FG.DELETE t", "delete t", null));
        assertEquals("+OK", run("FG.DELETE t once", "deleteOnce t", null));
    }

    @Test
    void aFeedsPageHasItsBookmarkAndEveryField() throws IOException {
        final FeedRecord record =
                new FeedRecord(FeedRecord.Kind.WRITE, "a/1", 2, 3, 4, "shop", true, 5, true, new byte[] {'x'});
        assertEquals(
                "['first' :1 [['write' 'a/1' :2 '3' '4' 'shop' :5 :1 'x' :1]]]",
                run(
                        "FG.FEED a/ next BLOCK 7",
                        "feed a/ next 100 7",
                        new FeedPage(List.of(record), FeedBookmark.FIRST, true)));
    }

    @Test
    void resp3HasMapsAndItsOwnNull() throws IOException {
        final String hello = client.call("HELLO", "3", "SETNAME", "me");
        assertTrue(hello.startsWith("{'server' 'fencegate' 'version' '6.0.0' 'proto' :3 "), hello);
        assertEquals("'me'", client.call("CLIENT", "GETNAME"));
        assertEquals("_", run("FG.GET a", "get a", null));
        final List<ResourceInfo> page = List.of(new ResourceInfo("\u00e9", 1, 2, 3, 4, 1_000_000_000, true));
        final String resources = "[{'resource' '\u00c3\u00a9' 'firstOffset' :1 'nextOffset' :2 'bytes' :3 'kept' :1"
                + " 'fenceToken' '4' 'lastWrite' '1970-01-01T00:00:01Z'}]";
        assertEquals("['\u00c3\u00a9' " + resources + "]", run("FG.LIST COUNT 1", "list   1", page));
        assertEquals("[_ " + resources + "]", run("FG.LIST COUNT AFTER b", "list COUNT b 100", page));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "PING|+PONG",
                "PING a|'a'",
                "ECHO a|'a'",
                "SELECT 0|+OK",
                "CLIENT SETINFO LIB-NAME x|+OK",
                "CLIENT ID|:1",
                "CLIENT GETNAME|$-1",
                "COMMAND COUNT|:30",
                "COMMAND DOCS|[]",
                "COMMAND INFO fg.get set|[['fg.get' :2 [] :0 :0 :0] $-1]"
            })
    void whatStockClientsSend(final String command, final String reply) throws IOException {
        assertEquals(reply, client.write(command + "\r\n").reply());
    }

    @Test
    void infoSaysThatTheServerIsReady() throws IOException {
        assertTrue(client.call("INFO").contains("\r\nloading:0\r\n"));
    }

    @ParameterizedTest
    @CsvSource({
        "SET a b, ERR",
        "CLIENT KILL, ERR",
        "HELLO 4, NOPROTO",
        "SELECT 1, UNSUPPORTED",
        "FG.GET, MALFORMED",
        "FG.ACQUIRE a -1, MALFORMED",
        "FG.ACQUIRE a 9223372036854775808, MALFORMED",
        "FG.ACQUIRE a 18446744073709551617, MALFORMED",
        "FG.ACQUIRE a 1 WAIT, MALFORMED",
        "FG.ACQUIRE a 1 ID worker-1, MALFORMED",
        "FG.ACQUIRE a 1 WAIT 5 BLOCK 0, MALFORMED",
        "FG.CANCEL a SERIAL 1, MALFORMED",
        "FG.READ a BOOKMARK fgb_damaged, MALFORMED",
        "FG.READ a BOOKMARK, MALFORMED",
        "FG.APPEND t -1 a, MALFORMED",
        "FG.READ a 0 COUNT 0, MALFORMED",
        "FG.READ a 0 COUNT 4294967297, MALFORMED",
        "FG.FEED a fgf_damaged, MALFORMED",
        "FG.FEED a start COUNT 0, MALFORMED",
        "FG.LIST a b, MALFORMED",
        "FG.GET a\u00ff, BAD_NAME",
        "FG.LIST \u00ed\u00a0\u0080, BAD_NAME"
    })
    void aRefusalLeavesTheConnectionUsable(final String command, final String verdict) throws IOException {
        client.send(command.split(" ")).expectError(verdict);
        assertEquals("+PONG", client.call("PING"));
        assertTrue(backend.calls.isEmpty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "?",
                "AUTH ?",
                "AUTH ? alice",
                "HELLO ?",
                "HELLO 3 ?",
                "HELLO 3 AUTH ? alice",
                "CLIENT ?",
                "FG.ACQUIRE a ?",
                "FG.ACQUIRE ? 1000",
                "FG.APPEND a ? b",
                "FG.READ ? 0",
                "FG.READ a 0 ?",
                "FG.LIST ?"
            })
    void noErrorRepeatsAMisplacedTicket(final String command) throws IOException {
        final String reply = client.call(command.replace("?", TICKET).split(" "));
        assertTrue(reply.startsWith("-") && !reply.contains("fg1"), reply);
    }

    @Test
    void anErrorIsOneLine() throws IOException {
        client.send("FG.GET", "a");
        backend.expect("get a").fail("NOT_ALLOWED", "a\r\n+OK");
        assertEquals("-NOT_ALLOWED a  +OK", client.reply());
    }

    @Test
    void aFailedHelloKeepsTheProtocol() throws IOException {
        client.send("HELLO", "3", "AUTH", "alice", "wrong").expectError("WRONG_CREDENTIALS");
        assertEquals("$-1", client.call("CLIENT", "GETNAME"));
        assertTrue(client.call("HELLO", "3", "AUTH", "alice", SECRET).startsWith("{"));
    }

    @Test
    void appendsRunTogetherAndReplyInOrder() throws IOException {
        client.write("FG.APPEND t * a\nFG.APPEND u * b\nFG.RELEASE t\nFG.APPEND u * c\nPING\n");
        final Pending first = backend.expect("append t -1 [a]");
        backend.expect("append u -1 [b]").succeed(2L);
        backend.awaitDutyCycle();
        assertTrue(backend.calls.isEmpty());
        first.succeed(1L);
        assertEquals(":1", client.reply());
        assertEquals(":2", client.reply());
        final Pending release = backend.expect("release t");
        backend.awaitDutyCycle();
        assertTrue(backend.calls.isEmpty());
        release.succeed(null);
        backend.expect("append u -1 [c]").succeed(3L);
        assertEquals(List.of("+OK", ":3", "+PONG"), List.of(client.reply(), client.reply(), client.reply()));
    }

    @Test
    void aTransactionStoresNothing() throws IOException {
        client.write("MULTI\nFG.APPEND t * a\nEXEC\n");
        for (int i = 0; i < 3; i++) {
            client.expectError("UNSUPPORTED");
        }
        assertEquals(":0", run("FG.APPEND t * b", "append t -1 [b]", 0L));
    }

    @ParameterizedTest
    @CsvSource({"QUIT, +OK", "POST / HTTP/1.1, -MALFORMED", "Host: localhost, -MALFORMED", "*x, -MALFORMED"})
    void someRequestsCloseAfterTheEarlierReplies(final String request, final String reply) throws IOException {
        client.write(encode("FG.APPEND", "t", "*", "a") + request + "\r\n" + encode("FG.DELETE", "t"));
        backend.expect("append t -1 [a]").succeed(0L);
        assertEquals(":0", client.reply());
        assertTrue(client.reply().startsWith(reply));
        client.expectEnd();
        assertTrue(backend.calls.isEmpty());
    }

    private String run(final String command, final String call, final Object value) throws IOException {
        client.send(command.split(" "));
        backend.expect(call).succeed(value);
        return client.reply();
    }
}
