package io.fencegate.transport.datagram;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes and checks the three messages of a handshake. An instance is a socket's side as the responder, which remembers
 * nothing about a {@code HELLO}: its {@code WELCOME} holds a cookie that only it can check, and that it accepts once.
 *
 * <p>Not thread-safe.
 */
final class Handshake {
    private static final int NONCE_LENGTH = 16;
    private static final int MAC_LENGTH = 16;
    private static final int ADDRESS_LENGTH = 16;
    private static final int KEYS_MAX = 16;

    /** The port in a {@code HELLO}, and otherwise the cookie's serial number. */
    private static final int NUMBER_OFFSET = Header.LENGTH + NONCE_LENGTH;

    /** The address in a {@code HELLO}, and otherwise the cookie. */
    private static final int VALUE_OFFSET = NUMBER_OFFSET + Long.BYTES;

    private static final int MACS_OFFSET = VALUE_OFFSET + ADDRESS_LENGTH;
    private static final String HMAC = "HmacSHA256";
    private static final SecureRandom RANDOM = new SecureRandom();

    static final int LENGTH_MAX = MACS_OFFSET + KEYS_MAX * MAC_LENGTH;

    private final SecretKey cookieKey = new SecretKeySpec(random(2 * NONCE_LENGTH), HMAC);
    private final ReplayWindow usedCookies = new ReplayWindow();
    private long nextSerial;

    /** Returns a {@code HELLO} with a new nonce, and a MAC for each of the newest keys. */
    static byte[] hello(final List<SecretKey> keys, final InetSocketAddress destination) {
        return message(
                Header.HELLO,
                random(NONCE_LENGTH),
                destination.getPort(),
                bytes(destination.getAddress()),
                keys.subList(Math.max(0, keys.size() - KEYS_MAX), keys.size()));
    }

    /** Returns the newest key with which a message is signed, or null. */
    static SecretKey signer(final byte[] message, final List<SecretKey> keys) {
        for (final SecretKey key : keys.reversed()) {
            final byte[] expected = mac(key, message, MACS_OFFSET);
            for (int offset = MACS_OFFSET; offset < message.length; offset += MAC_LENGTH) {
                if (MessageDigest.isEqual(expected, Arrays.copyOfRange(message, offset, offset + MAC_LENGTH))) {
                    return key;
                }
            }
        }
        return null;
    }

    static boolean isValidLength(final int length) {
        return length > MACS_OFFSET && length <= LENGTH_MAX && (length - MACS_OFFSET) % MAC_LENGTH == 0;
    }

    /** Returns the port to which a {@code HELLO} was sent. */
    static long port(final byte[] hello) {
        return number(hello);
    }

    /** Returns the address to which a {@code HELLO} was sent. */
    static InetAddress address(final byte[] hello) {
        try {
            return InetAddress.getByAddress(value(hello));
        } catch (final UnknownHostException impossible) {
            throw new IllegalStateException("16 bytes are an address", impossible);
        }
    }

    byte[] welcome(final byte[] hello, final SecretKey key, final InetSocketAddress source) {
        final long serial = nextSerial++;
        return message(Header.WELCOME, nonce(hello), serial, cookie(nonce(hello), serial, source), List.of(key));
    }

    static boolean isResponse(final byte[] welcome, final byte[] hello) {
        return Arrays.equals(nonce(welcome), nonce(hello));
    }

    static byte[] confirm(final byte[] welcome, final SecretKey key) {
        return message(Header.CONFIRM, nonce(welcome), number(welcome), value(welcome), List.of(key));
    }

    /** Returns the serial number of a {@code CONFIRM}, which rises with each handshake of a responder. */
    static long serial(final byte[] confirm) {
        return number(confirm);
    }

    /** Returns true, and only once, if a {@code CONFIRM} has a cookie that this socket gave to its source. */
    boolean tryRedeem(final byte[] confirm, final InetSocketAddress source) {
        final long serial = number(confirm);
        if (!usedCookies.isNew(serial)
                || !MessageDigest.isEqual(value(confirm), cookie(nonce(confirm), serial, source))) {
            return false;
        }
        usedCookies.add(serial);
        return true;
    }

    /** Returns what a {@code WELCOME} and its {@code CONFIRM} have in common. */
    static byte[] body(final byte[] message) {
        return Arrays.copyOfRange(message, Header.LENGTH, MACS_OFFSET);
    }

    private byte[] cookie(final byte[] nonce, final long serial, final InetSocketAddress source) {
        final ByteBuffer input = ByteBuffer.allocate(MACS_OFFSET)
                .put(nonce)
                .putLong(serial)
                .put(bytes(source.getAddress()))
                .putInt(source.getPort());
        return mac(cookieKey, input.array(), input.position());
    }

    private static byte[] message(
            final int kind, final byte[] nonce, final long number, final byte[] value, final List<SecretKey> keys) {
        final byte[] message = new byte[MACS_OFFSET + keys.size() * MAC_LENGTH];
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        Header.write(buffer, 0, message.length, kind, 0, 0);
        buffer.putBytes(Header.LENGTH, nonce);
        buffer.putLong(NUMBER_OFFSET, number, LITTLE_ENDIAN);
        buffer.putBytes(VALUE_OFFSET, value);
        for (int i = 0; i < keys.size(); i++) {
            buffer.putBytes(MACS_OFFSET + i * MAC_LENGTH, mac(keys.get(i), message, MACS_OFFSET));
        }
        return message;
    }

    private static byte[] nonce(final byte[] message) {
        return Arrays.copyOfRange(message, Header.LENGTH, NUMBER_OFFSET);
    }

    private static long number(final byte[] message) {
        return new UnsafeBuffer(message).getLong(NUMBER_OFFSET, LITTLE_ENDIAN);
    }

    private static byte[] value(final byte[] message) {
        return Arrays.copyOfRange(message, VALUE_OFFSET, MACS_OFFSET);
    }

    /** An IPv4 address takes its IPv6 form, {@code ::ffff:a.b.c.d}. */
    private static byte[] bytes(final InetAddress address) {
        return address instanceof Inet4Address
                ? ByteBuffer.allocate(ADDRESS_LENGTH)
                        .putLong(0)
                        .putInt(0xFFFF)
                        .put(address.getAddress())
                        .array()
                : address.getAddress();
    }

    private static byte[] mac(final SecretKey key, final byte[] input, final int length) {
        try {
            final Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            mac.update(input, 0, length);
            return Arrays.copyOf(mac.doFinal(), MAC_LENGTH);
        } catch (final GeneralSecurityException missing) {
            throw new IllegalStateException("this JVM has no " + HMAC, missing);
        }
    }

    private static byte[] random(final int length) {
        final byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}
