package io.fencegate.transport.datagram;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/** A sealed socket without a network: the test carries its datagrams. */
final class TestSocket implements SealingPolicy {
    final InetSocketAddress address;
    final CachedNanoClock clock = new CachedNanoClock();
    final Queue<byte[]> outbox = new ArrayDeque<>();

    /** Every datagram that it has sent. */
    final List<byte[]> sent = new ArrayList<>();

    final List<String> received = new ArrayList<>();
    List<SecretKey> keys = List.of(key(1));
    Set<InetAddress> otherMembers = Set.of();
    boolean isRequired = true;
    int dropped;
    SealedSocket socket;

    private final SealingBuffers buffers = new SealingBuffers();
    private final ByteBuffer input = ByteBuffer.allocateDirect(1 << 16);
    private final boolean isInitiator;

    TestSocket(final String host, final int port, final boolean isInitiator) {
        address = new InetSocketAddress(host, port);
        this.isInitiator = isInitiator;
        restart();
    }

    static SecretKey key(final int number) {
        final byte[] bytes = new byte[32];
        Arrays.fill(bytes, (byte) number);
        return new SecretKeySpec(bytes, "Generic");
    }

    /** Carries datagrams both ways until there are none. */
    static void exchange(final TestSocket first, final TestSocket second) {
        while (!first.outbox.isEmpty() || !second.outbox.isEmpty()) {
            first.deliverTo(second);
            second.deliverTo(first);
        }
    }

    void restart() {
        socket = new SealedSocket(
                this, buffers, clock, (datagram, peer) -> onSent(datagram), isInitiator, address.getPort());
    }

    /** Sends a text once the interval between handshakes has passed. */
    void send(final String text, final TestSocket to) {
        clock.advance(SealedSocket.PROBE_INTERVAL_NS);
        final ByteBuffer datagram = socket.seal(
                input.clear().put(text.getBytes(StandardCharsets.UTF_8)).flip(), 0, to.address);
        if (datagram != null) {
            onSent(datagram);
        }
    }

    void deliverTo(final TestSocket other) {
        while (!outbox.isEmpty()) {
            other.receive(outbox.remove(), address);
        }
    }

    /** A plain datagram is dropped, or received as "plain:" and its text. */
    void receive(final byte[] datagram, final InetSocketAddress source) {
        final UnsafeBuffer buffer = new UnsafeBuffer(input.clear().put(datagram));
        if (SealedSocket.isSealed(buffer, datagram.length)) {
            final int length = socket.open(buffer, datagram.length, source);
            if (length > 0) {
                received.add(socket.opened().getStringWithoutLengthUtf8(0, length));
            }
        } else if (isRequired) {
            onDropped();
        } else {
            socket.onPlain(source);
            received.add("plain:" + new String(datagram, StandardCharsets.UTF_8));
        }
    }

    private void onSent(final ByteBuffer datagram) {
        final byte[] bytes = new byte[datagram.remaining()];
        datagram.get(bytes);
        outbox.add(bytes);
        sent.add(bytes);
    }

    @Override
    public List<SecretKey> keys() {
        return keys;
    }

    @Override
    public boolean isRequired() {
        return isRequired;
    }

    @Override
    public boolean isOfOtherMember(final InetAddress other) {
        return otherMembers.contains(other);
    }

    @Override
    public void onDropped() {
        dropped++;
    }
}
