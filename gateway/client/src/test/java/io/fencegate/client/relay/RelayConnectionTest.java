package io.fencegate.client.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.session.LinkDelay;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** What a client does with a proxy's frames, valid or not. */
class RelayConnectionTest {
    private final ScriptedSocket socket = new ScriptedSocket();
    private final LinkDelay delay = new LinkDelay();
    private final RelayConnection connection = new RelayConnection(socket, new Heartbeats(), delay, null);
    private final RelayStream stream = connection.open(StreamKind.WRITES, 0, 0);

    /** The test adds to its input directly. */
    private static final class ScriptedSocket extends ProxySocket {
        private final List<Byte> sentTypes = new ArrayList<>();

        ScriptedSocket() {
            super(null);
        }

        @Override
        boolean receive() {
            return !input.isEmpty();
        }

        @Override
        boolean flush() {
            for (; !output.isEmpty(); output.remove()) {
                sentTypes.add(output.type());
            }
            return true;
        }
    }

    @Test
    void messagesBeforeTheEndAreDeliveredAndNoneIsSentAfterIt() {
        socket.input.addInt(RelayProtocol.CONNECTED, 1, 100);
        socket.input.add(RelayProtocol.MESSAGE, 1, 7);
        socket.input.addInt(RelayProtocol.CLOSE, 1, 0);
        connection.poll(System.nanoTime());
        assertNull(stream.endReason());
        assertFalse(trySend(1));

        final List<Integer> lengths = new ArrayList<>();
        assertEquals(0, stream.poll((buffer, offset, length, header) -> lengths.add(length), 10));
        assertEquals(1, stream.connects());
        stream.poll((buffer, offset, length, header) -> lengths.add(length), 10);
        assertEquals(List.of(7), lengths);
        assertNotNull(stream.endReason());
    }

    @Test
    void itSendsOnlyWithCredit() {
        assertTrue(trySend(FlowControl.WINDOW_LENGTH / 2));
        assertTrue(trySend(FlowControl.WINDOW_LENGTH / 2));
        assertFalse(trySend(1));

        socket.input.addInt(RelayProtocol.CREDIT, 1, FlowControl.WINDOW_LENGTH / 2);
        connection.poll(System.nanoTime());
        assertTrue(trySend(1));
    }

    @Test
    void aBurstSharesItsSendsAndAPollSendsTheRest() {
        final long beforeNs = System.nanoTime();
        assertTrue(trySend(1));
        stream.flushBurst();
        assertTrue(socket.output.isEmpty());

        assertTrue(trySend(1));
        connection.flushBurst(beforeNs);
        assertTrue(connection.poll(beforeNs) > 0, "the caller must not sleep");
        assertFalse(socket.output.isEmpty());

        connection.poll(System.nanoTime() + 1_000_000);
        assertTrue(socket.output.isEmpty());
    }

    @Test
    void aPauseOfTheClientIsNoSilenceOfTheProxy() {
        connection.poll(System.nanoTime());
        final long laterNs = System.nanoTime() + 100 * Heartbeats.PROBE_TIMEOUT_NS;
        socket.input.add(RelayProtocol.HEARTBEAT, 0, 0);
        connection.poll(laterNs);
        connection.poll(laterNs + Heartbeats.PROBE_TIMEOUT_NS - 1);
        assertNull(connection.loss());

        connection.poll(laterNs + Heartbeats.PROBE_TIMEOUT_NS);
        assertInstanceOf(SocketTimeoutException.class, connection.loss());
        assertNotNull(stream.endReason());
    }

    @Test
    void aReleasedProxyGetsNoEcho() {
        final long nowNs = System.nanoTime();
        delay.onConnected(0, nowNs);
        assertTrue(trySend(LinkDelay.TRANSFER_LENGTH_MIN));
        connection.poll(nowNs);
        assertFalse(socket.sentTypes.contains(RelayProtocol.ECHO));

        socket.input.addInt(RelayProtocol.HEARTBEAT, 0, 0);
        connection.poll(nowNs);
        assertTrue(socket.sentTypes.contains(RelayProtocol.ECHO));
    }

    @Test
    void aProxyThatIgnoresTheWindowFillsNoMemory() {
        for (int i = 0; i < 20; i++) {
            socket.input.add(RelayProtocol.MESSAGE, 1, RelayProtocol.BODY_LENGTH_MAX);
            connection.poll(System.nanoTime());
        }
        assertInstanceOf(FramingException.class, connection.loss());
    }

    @Test
    void anyInputIsDeliveredOrLosesTheConnection() {
        int losses = 0;
        int delivered = 0;
        for (int seed = 0; seed < 5_000; seed++) {
            final Random random = new Random(seed);
            final ScriptedSocket fuzzed = new ScriptedSocket();
            final RelayConnection own = new RelayConnection(fuzzed, new Heartbeats(), new LinkDelay(), null);
            final RelayStream target = own.open(StreamKind.READS, 0, 0);
            for (int step = 0; step < 20 && own.loss() == null; step++) {
                final byte[] body = new byte[random.nextInt(24)];
                random.nextBytes(body);
                final byte type = random.nextInt(8) == 0 ? (byte) random.nextInt(8) : RelayProtocol.MESSAGE;
                final int start = fuzzed.input.add(type, random.nextInt(3), body.length);
                fuzzed.input.buffer().putBytes(start, body);
                if (random.nextInt(30) == 0) {
                    fuzzed.input.buffer().putByte(start - 1 - random.nextInt(RelayProtocol.HEADER_LENGTH), (byte)
                            random.nextInt());
                }
                own.poll(System.nanoTime());
                delivered += target.poll((buffer, offset, length, header) -> buffer.boundsCheck(offset, length), 2);
            }
            losses += own.loss() instanceof FramingException ? 1 : 0;
        }
        assertTrue(losses > 1_000 && delivered > 10_000, "losses=" + losses + " delivered=" + delivered);
    }

    private boolean trySend(final int length) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[length]);
        return stream.trySend(message, 0, message, 0, length);
    }
}
