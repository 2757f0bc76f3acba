package io.fencegate.transport.datagram;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The keys and counters that one handshake gives to two sockets. All buffers must be off the heap.
 *
 * <p>Not thread-safe; does not allocate with {@link OpenSslGcm}.
 */
final class Session {
    static final int OVERHEAD = Header.LENGTH + Gcm.TAG_LENGTH;

    /** The number of datagrams in one direction after which the initiator makes a new session. */
    static final int RENEWAL_COUNT = 1 << 22;

    /** The limit that RFC 9001 sets for AES-GCM on datagrams of any length. */
    private static final int COUNT_MAX = 1 << 23;

    private static final byte[] LABEL = "fencegate datagram session".getBytes(StandardCharsets.US_ASCII);

    private final ReplayWindow received = new ReplayWindow();
    private final SecretKey clusterKey;
    private final Gcm sender;
    private final Gcm receiver;
    private final int id;
    private int sentCount;

    /** The salt is the body of the handshake's last message, to which both sides have contributed. */
    Session(final SecretKey clusterKey, final byte[] salt, final boolean isInitiator) {
        this.clusterKey = clusterKey;
        final byte[] material = derive(clusterKey, salt);
        final Gcm ofInitiator = Gcm.of(Arrays.copyOfRange(material, 0, Gcm.KEY_LENGTH));
        final Gcm ofResponder = Gcm.of(Arrays.copyOfRange(material, Gcm.KEY_LENGTH, 2 * Gcm.KEY_LENGTH));
        sender = isInitiator ? ofInitiator : ofResponder;
        receiver = isInitiator ? ofResponder : ofInitiator;
        id = new UnsafeBuffer(material).getInt(2 * Gcm.KEY_LENGTH, ByteOrder.LITTLE_ENDIAN);
    }

    int id() {
        return id;
    }

    SecretKey clusterKey() {
        return clusterKey;
    }

    boolean needsRenewal() {
        return sentCount >= RENEWAL_COUNT || received.highest() >= RENEWAL_COUNT;
    }

    boolean canSeal(final int count) {
        return sentCount + count <= COUNT_MAX;
    }

    /** Writes a datagram that is {@link #OVERHEAD} bytes longer than its content. */
    void seal(
            final int kind,
            final DirectBuffer from,
            final int offset,
            final int length,
            final MutableDirectBuffer to,
            final int toOffset) {
        final long datagram = address(to, toOffset, length + OVERHEAD);
        Header.write(to, toOffset, length + OVERHEAD, kind, id, sentCount++);
        sender.encrypt(datagram + Header.NONCE_OFFSET, address(from, offset, length), length, datagram + Header.LENGTH);
    }

    /** Writes the content of a datagram. Returns false if that is forged or was received before. */
    boolean tryOpen(
            final DirectBuffer from,
            final int offset,
            final int length,
            final MutableDirectBuffer to,
            final int toOffset) {
        final int counter = Header.counter(from, offset);
        if (length <= OVERHEAD || !received.isNew(counter)) {
            return false;
        }
        final long datagram = address(from, offset, length);
        final long content = address(to, toOffset, length - OVERHEAD);
        if (!receiver.tryDecrypt(
                datagram + Header.NONCE_OFFSET, datagram + Header.LENGTH, length - OVERHEAD, content)) {
            return false;
        }
        received.add(counter);
        return true;
    }

    /** Agrona's own checks can be turned off, and native code makes none. */
    private static long address(final DirectBuffer buffer, final int offset, final int length) {
        if (buffer.byteArray() != null || (offset | length) < 0 || length > buffer.capacity() - offset) {
            throw new IllegalArgumentException("not within an off-heap buffer: offset=" + offset + " length=" + length);
        }
        return buffer.addressOffset() + offset;
    }

    private static byte[] derive(final SecretKey clusterKey, final byte[] salt) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(HKDFParameterSpec.ofExtract()
                            .addIKM(clusterKey)
                            .addSalt(salt)
                            .thenExpand(LABEL, 2 * Gcm.KEY_LENGTH + Integer.BYTES));
        } catch (final GeneralSecurityException missing) {
            throw new IllegalStateException("this JVM has no HKDF-SHA256", missing);
        }
    }
}
