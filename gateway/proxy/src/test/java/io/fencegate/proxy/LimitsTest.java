package io.fencegate.proxy;

import static io.fencegate.proxy.FakeBackend.SECRET;
import static io.fencegate.proxy.RawClient.encode;
import static io.fencegate.proxy.connection.ConnectionLimits.PIPELINE_DEPTH_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.proxy.FakeBackend.Pending;
import io.fencegate.proxy.backend.StoredRecord;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each limit on a connection refuses in its own way, and spares the other connections. */
class LimitsTest extends ProxyFixture {
    private static final int MIB = 1 << 20;
    private static final ProxyConfig WITH_LOGIN = new ProxyConfig(
            LOOPBACK, null, null, null, true, false, 10, IDLE_TIMEOUT, ProxyConfig.JAVA_CLIENTS_DEFAULT);

    @Test
    void aConnectionAboveTheLimitIsToldSo() throws IOException {
        launch(new ProxyConfig(
                LOOPBACK, null, null, null, false, false, 1, IDLE_TIMEOUT, ProxyConfig.JAVA_CLIENTS_DEFAULT));
        final RawClient first = connect();
        assertEquals("+PONG", first.call("PING"));
        final RawClient second = connect().send("FG.GET", "a");
        second.expectError("TOO_MANY_CONNECTIONS");
        second.expectEnd();
        first.close();
        awaitCounter(ProxyCounter.CONNECTIONS, 0);
        assertEquals("+PONG", connect().call("PING"));
        assertEquals(1, proxy.counter(ProxyCounter.CONNECTIONS_REFUSED));
        assertTrue(backend.calls.isEmpty());
    }

    @Test
    void theLargestBatchFitsAndALargerRequestIsSkipped() throws IOException {
        launch();
        final List<String> payloads = Collections.nCopies(1000, "x".repeat(MIB / 1000 + 1));
        final List<String> request = new ArrayList<>(List.of("FG.APPEND", "t".repeat(512), "*"));
        request.addAll(payloads);
        final RawClient client = connect().send(request.toArray(String[]::new));
        backend.expect("append " + request.get(1) + " -1 " + payloads).succeed(0L);
        assertEquals(":0", client.reply());

        client.write("*2\r\n$4\r\nECHO\r\n$" + 2 * MIB + "\r\n").expectError("TOO_LARGE");
        assertEquals("+PONG", client.write("x".repeat(2 * MIB) + "\r\n").call("PING"));
    }

    @Test
    void aDeepPipelineIsSlowedDownAndLosesNothing() throws IOException {
        launch();
        final int count = 2 * PIPELINE_DEPTH_MAX;
        final RawClient client = connect().write("FG.APPEND t * a\n".repeat(count));
        Await.until(() -> backend.calls.size() >= PIPELINE_DEPTH_MAX);
        skip(STALL_TIMEOUT);
        assertEquals("+PONG", connect().call("PING"));
        assertEquals(PIPELINE_DEPTH_MAX, backend.calls.size());
        for (long offset = 0; offset < count; offset++) {
            backend.expect("append t -1 [a]").succeed(offset);
        }
        for (long offset = 0; offset < count; offset++) {
            assertEquals(":" + offset, client.reply());
        }
    }

    @Test
    void requestsBeyondAFullPipelineBehindABlockedCommandAreRefused() throws IOException {
        launch();
        final RawClient client = connect().write("FG.READ a 0 BLOCK 99999\n" + "PING\n".repeat(PIPELINE_DEPTH_MAX));
        final Pending read = backend.expect("read a 0 100 99999");
        // This returns only if the proxy reads on, as it is more than the sockets hold.
        client.write(encode("FG.APPEND", "t", "*", "x".repeat(MIB)).repeat(32));
        read.succeed(List.of());
        assertEquals("[]", client.reply());
        for (int i = 1; i < PIPELINE_DEPTH_MAX; i++) {
            assertEquals("+PONG", client.reply());
        }
        client.expectError("PIPELINE_FULL");
        client.expectError("PIPELINE_FULL");
    }

    @ParameterizedTest
    @CsvSource({"12000, false", "60000, true"})
    void aClientThatReadsOnlyAfterSendingGetsEveryReply(final int count, final boolean isBeyondLimit)
            throws IOException {
        launch();
        final Socket socket = new Socket();
        socket.setReceiveBufferSize(4096);
        socket.setSendBufferSize(4096);
        final RawClient client = connect(socket);
        final String payload = "x".repeat(1000);
        for (int i = 0; i < count; i++) {
            client.send("ECHO", payload);
        }
        assertTrue(proxy.counter(ProxyCounter.BUFFERED_BYTES) < 24 * MIB);

        int refused = 0;
        for (int i = 0; i < count; i++) {
            final String reply = client.reply();
            refused += reply.startsWith("-PIPELINE_FULL ") ? 1 : 0;
            assertTrue(reply.startsWith("-PIPELINE_FULL ") || reply.equals("'" + payload + "'"), reply);
        }
        assertEquals(isBeyondLimit, refused > 0);
        assertEquals("+PONG", client.call("PING"));
    }

    @Test
    void onlyAConnectionWithoutACommandIsIdle() throws IOException {
        launch();
        final RawClient idle = connect();
        assertEquals("+PONG", idle.call("PING"));
        final RawClient waiter = connect().send("FG.ACQUIRE", "a", "50", "WAIT", "9999999");
        final Pending wait = backend.expect("acquire a 50 9999999");
        skip(IDLE_TIMEOUT.dividedBy(2));
        assertEquals(2, proxy.counter(ProxyCounter.CONNECTIONS));
        skip(IDLE_TIMEOUT.dividedBy(2));
        idle.expectEnd();
        wait.succeed(null);
        assertEquals("$-1", waiter.reply());
    }

    @Test
    void aRequestThatTricklesTimesOut() throws IOException {
        launch();
        final RawClient client = connect().write("*2\r\n$4\r\nECHO\r\n$1000000\r\n");
        awaitBuffered(1);
        skip(STALL_TIMEOUT.dividedBy(2));
        client.write("x".repeat(1000));
        awaitBuffered(1000);
        assertTrue(proxy.counter(ProxyCounter.BUFFERED_BYTES) < 4000);
        skip(STALL_TIMEOUT.dividedBy(2));
        assertEquals(1, proxy.counter(ProxyCounter.CONNECTIONS_TIMED_OUT));
        client.expectError("REQUEST_TIMEOUT");
        client.expectEnd();
        skip(Duration.ofSeconds(2));
        awaitCounter(ProxyCounter.CONNECTIONS, 0);
    }

    @Test
    void aClientThatReadsNothingStopsItsPipelineAndIsClosed() throws IOException {
        launch();
        final Socket socket = new Socket();
        socket.setReceiveBufferSize(4096);
        connect(socket).write("FG.GET a\nFG.GET b\n");
        backend.expect("get a").succeed(new StoredRecord(0, 1, new byte[16 * MIB]));
        awaitBuffered(16 * MIB);
        assertEquals("+PONG", connect().call("PING"));
        Await.until(() -> {
            skip(STALL_TIMEOUT);
            return proxy.counter(ProxyCounter.CONNECTIONS_TIMED_OUT) == 1;
        });
        assertTrue(backend.calls.isEmpty());
        assertEquals(0, proxy.counter(ProxyCounter.BUFFERED_BYTES));
    }

    @Test
    void whenMemoryRunsOutTheStalledConnectionIsClosed() throws IOException {
        launch(ProxyConfig.of(LOOPBACK), 3 * MIB / 2);
        final RawClient waiter = connect().send("FG.READ", "a", "0", "BLOCK", "99999");
        final Pending wait = backend.expect("read a 0 100 99999");
        final String payload = "x".repeat(MIB);
        final RawClient stalled = connect().write(encode("ECHO", payload).substring(0, MIB));
        awaitBuffered(MIB);
        final RawClient busy = connect().send("FG.APPEND", "t", "*", payload);
        stalled.expectError("OVERLOADED");
        backend.expect("append t -1 [" + payload + "]").succeed(0L);
        assertEquals(":0", busy.reply());
        wait.succeed(List.of());
        assertEquals("[]", waiter.reply());
    }

    @Test
    void nothingWorksBeforeARequiredLogin() throws IOException {
        launch(WITH_LOGIN);
        final RawClient client = connect();
        for (final String command : List.of("FG.GET a", "PING", "INFO", "HELLO 3", "SET a b")) {
            client.send(command.split(" ")).expectError("NOAUTH");
        }
        assertTrue(backend.calls.isEmpty());
        final String large = "x".repeat(10_000);
        client.write(encode("AUTH", "alice", SECRET) + encode("ECHO", large));
        assertEquals("+OK", client.reply());
        assertEquals("'" + large + "'", client.reply());
        skip(STALL_TIMEOUT);
        assertEquals("+PONG", client.call("PING"));
    }

    @Test
    void aLoginIsLimitedInSizeAttemptsAndTime() throws IOException {
        launch(WITH_LOGIN);
        final RawClient large = connect().send("AUTH", "alice", "x".repeat(5000));
        large.expectError("TOO_LARGE");
        large.expectEnd();

        final RawClient guessing = connect().write("AUTH alice wrong\n".repeat(3) + "AUTH alice " + SECRET + "\n");
        for (int i = 0; i < 3; i++) {
            guessing.expectError("WRONG_CREDENTIALS");
        }
        guessing.expectEnd();
        assertEquals(3, proxy.counter(ProxyCounter.LOGIN_FAILURES));

        final RawClient late = connect();
        awaitCounter(ProxyCounter.CONNECTIONS_ACCEPTED, 3);
        skip(STALL_TIMEOUT);
        late.expectError("NOAUTH");
        late.expectEnd();
    }
}
