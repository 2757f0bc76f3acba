package io.fencegate.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.proxy.FakeBackend.Pending;
import io.fencegate.proxy.backend.Renewed;
import io.fencegate.proxy.backend.StoredRecord;
import io.fencegate.proxy.connection.ConnectionLimits;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A connection after {@code FG.MULTIPLEX}. */
class MultiplexTest extends ProxyFixture {
    private static final String BLOCKED_READ = "FG.READ a 0 BLOCK 9\n";

    private RawClient client;

    @BeforeEach
    void multiplex() throws IOException {
        launch();
        client = connect().write("FG.MULTIPLEX\nPING\n");
        assertEquals("+OK", client.reply());
        assertEquals("[:0 +PONG]", client.reply());
    }

    @Test
    void repliesOvertakeEachOther() throws IOException {
        client.write("FG.GET a\nFG.RENEW t\n");
        final Pending get = backend.expect("get a");
        backend.expect("renew t").succeed(new Renewed(5, "u"));
        assertEquals("[:2 [:5 'u']]", client.reply());
        get.fail("UNREACHABLE", "no gateway");
        assertEquals("[:1 -UNREACHABLE no gateway]", client.reply());
    }

    @Test
    void blockedCallsHoldNothingBackEvenAtTheirLimit() throws IOException {
        final int limit = ConnectionLimits.BLOCKED_CALLS_MAX;
        client.write(BLOCKED_READ.repeat(limit + 1) + "PING\n");
        expectError(limit + 1, "OVERLOADED");
        assertEquals("[:" + (limit + 2) + " +PONG]", client.reply());
        assertEquals(limit, backend.calls.size());
    }

    @Test
    void followersThatWakeTogetherDoNotEndTheConnection() throws IOException {
        final int followers = 300;
        final List<StoredRecord> page = List.of(new StoredRecord(0, 7, new byte[1 << 20]));
        client.write("FG.APPEND t 0 x\n" + BLOCKED_READ.repeat(followers));
        final Pending append = backend.expect("append t 0 [x]");
        Await.until(() -> backend.calls.size() == followers);
        backend.runOnLoop(() -> {
            backend.calls.forEach(read -> read.succeedNow(page));
            append.succeedNow(0L);
        });

        int pages = 0;
        for (int i = 0; i < followers; i++) {
            pages += client.reply().startsWith("[:" + (i + 2) + " -OVERLOADED ") ? 0 : 1;
        }
        assertTrue(pages > 0 && pages <= 16, "pages=" + pages);
        assertEquals("[:1 :0]", client.reply());
    }

    @Test
    void aFullPipelineIsReadAsItsCallsEnd() throws IOException {
        final int limit = ConnectionLimits.PIPELINE_DEPTH_MAX;
        client.write("FG.GET a\n".repeat(limit) + "PING\n");
        Await.until(() -> backend.calls.size() == limit);
        skip(STALL_TIMEOUT);
        backend.expect("get a").succeed(null);
        assertEquals("[:1 $-1]", client.reply());
        assertEquals("[:" + (limit + 1) + " +PONG]", client.reply());
        backend.calls.forEach(call -> call.succeed(null));
    }

    @Test
    void theEndOfInputAwaitsOnlyCallsThatAreNotBlocked() throws IOException {
        client.write("FG.RELEASE t\n" + BLOCKED_READ);
        final Pending release = backend.expect("release t");
        backend.expect("read a 0 100 9");
        client.socket.shutdownOutput();
        assertEquals("+PONG", connect().call("PING"));
        release.succeed(null);
        assertEquals("[:1 +OK]", client.reply());
        client.expectEnd();
    }

    @Test
    void anOversizedRequestKeepsItsNumber() throws IOException {
        client.send("FG.APPEND", "t", "0", "x".repeat(1_200_000));
        expectError(1, "TOO_LARGE");
        assertEquals("[:2 +PONG]", client.call("PING"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"FG.ACQUIRE a 50", "AUTH a b", "HELLO 3", "FG.RELAY 1", "FG.MULTIPLEX", "QUIT"})
    void commandsThatDependOnTheirOrderAreRefused(final String command) throws IOException {
        client.write(command + "\n");
        expectError(1, "UNSUPPORTED");
    }

    private void expectError(final int number, final String verdict) throws IOException {
        final String reply = client.reply();
        assertTrue(reply.startsWith("[:" + number + " -" + verdict + " "), reply);
    }
}
