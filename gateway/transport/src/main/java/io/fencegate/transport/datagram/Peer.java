package io.fencegate.transport.datagram;

import java.nio.ByteBuffer;
import java.util.List;
import javax.crypto.SecretKey;
import org.agrona.concurrent.UnsafeBuffer;

/** What a {@link SealedSocket} knows about one remote address. Not thread-safe. */
final class Peer {
    private static final int HELD_CAPACITY = 2048;

    /** The datagrams that wait for a handshake, each after its length. */
    final UnsafeBuffer held = new UnsafeBuffer(ByteBuffer.allocateDirect(HELD_CAPACITY));

    int heldLength;

    /** The session for sending, or null. */
    Session current;

    /** The session before it, whose datagrams may still be on their way, or null. */
    Session previous;

    /** The {@code HELLO} that awaits its {@code WELCOME}, or null. */
    byte[] hello;

    /** The serial number of the cookie with which a responder has begun the current session. */
    long serial = -1;

    long helloNs;
    boolean needsRenewal;

    /** The time of the last authentic datagram. It is kept up only while sealing is not required. */
    long heardNs;

    /** Whether the peer's last datagram was plain. */
    boolean isPlain;

    /** Whether it was used since the last sweep. */
    boolean isActive = true;

    Session session(final int id) {
        if (current != null && current.id() == id) {
            return current;
        }
        return previous != null && previous.id() == id ? previous : null;
    }

    void begin(final Session session, final long nowNs) {
        previous = current == null ? previous : current;
        current = session;
        hello = null;
        needsRenewal = false;
        heardNs = nowNs;
        isPlain = false;
        isActive = true;
    }

    /** Ends the sessions whose key is gone. The others go on until a handshake has found the newest common key. */
    void onKeys(final List<SecretKey> keys) {
        current = current != null && keys.contains(current.clusterKey()) ? current : null;
        previous = previous != null && keys.contains(previous.clusterKey()) ? previous : null;
        hello = null;
        needsRenewal = true;
    }

    /** Keeps a datagram if there is room. Aeron repeats what is lost, but a setup message only after 100 ms. */
    void hold(final ByteBuffer datagram) {
        final int length = datagram.remaining();
        if (heldLength + Integer.BYTES + length <= HELD_CAPACITY) {
            held.putInt(heldLength, length);
            held.putBytes(heldLength + Integer.BYTES, datagram, datagram.position(), length);
            heldLength += Integer.BYTES + length;
        }
    }
}
