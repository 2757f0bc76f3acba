package io.fencegate.transport.datagram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/** A stranger's datagram from a peer's address delivers nothing, and does not disturb the session with that peer. */
public final class SealedDatagramFuzz implements SealingPolicy {
    private static final List<SecretKey> KEYS = List.of(new SecretKeySpec(new byte[32], "Generic"));
    private static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    private static final int SESSION_OFFSET = 8;
    private static final SealedDatagramFuzz PAIR = new SealedDatagramFuzz();

    private final CachedNanoClock clock = new CachedNanoClock();
    private final ByteBuffer input = ByteBuffer.allocateDirect(1 << 16).order(ByteOrder.LITTLE_ENDIAN);
    private final Queue<Runnable> inFlight = new ArrayDeque<>();
    private final List<SealedSocket> sockets = List.of(socket(0), socket(1));
    private int sessionId;
    private int deliveredLength;

    private SealedDatagramFuzz() {
        // The initiator holds its first datagram until the handshake is complete.
        sockets.getFirst().seal(input.clear().limit(1), 0, ADDRESS);
        deliverAll();
    }

    /** Called by Jazzer. @param bytes any datagram; it is also sent with the session's ID, which is public */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        PAIR.attack(bytes);
    }

    private void attack(final byte[] bytes) {
        clock.advance(SealedSocket.HELLO_INTERVAL_NS);
        deliveredLength = 0;
        for (final SealedSocket socket : sockets) {
            open(socket, input.clear().put(bytes), bytes.length);
            open(socket, input.putInt(SESSION_OFFSET, sessionId), bytes.length);
        }
        deliverAll();
        assertEquals(0, deliveredLength);

        for (int from = 0; from < 2; from++) {
            send(from, sockets.get(from).seal(input.clear().limit(1), 0, ADDRESS));
        }
        deliverAll();
        assertEquals(2, deliveredLength);
    }

    private SealedSocket socket(final int index) {
        return new SealedSocket(
                this,
                new SealingBuffers(),
                clock,
                (datagram, _) -> send(index, datagram),
                index == 0,
                ADDRESS.getPort());
    }

    private void send(final int from, final ByteBuffer datagram) {
        final byte[] bytes = new byte[datagram.remaining()];
        datagram.get(bytes);
        if (Header.kind(new UnsafeBuffer(bytes), 0) == Header.DATA) {
            sessionId = Header.sessionId(new UnsafeBuffer(bytes), 0);
        }
        inFlight.add(() -> open(sockets.get(1 - from), input.clear().put(bytes), bytes.length));
    }

    private void open(final SealedSocket socket, final ByteBuffer datagram, final int length) {
        deliveredLength += socket.open(new UnsafeBuffer(datagram, 0, length), length, ADDRESS);
    }

    private void deliverAll() {
        while (!inFlight.isEmpty()) {
            inFlight.remove().run();
        }
    }

    @Override
    public List<SecretKey> keys() {
        return KEYS;
    }

    @Override
    public boolean isRequired() {
        return true;
    }

    @Override
    public boolean isOfOtherMember(final InetAddress address) {
        return false;
    }

    @Override
    public void onDropped() {
        // The check is that nothing is delivered.
    }
}
