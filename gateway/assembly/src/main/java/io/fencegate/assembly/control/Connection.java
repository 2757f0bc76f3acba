package io.fencegate.assembly.control;

import io.fencegate.assembly.report.FailureKind;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.transport.link.Link;
import io.fencegate.transport.link.WrongKeyException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One connection to a control port, which carries one request. Its {@link Link} shows that both sides have a seal key,
 * so clients cannot change a cluster, and hosts ignore an unrelated cluster at a reused address. For a change, it also
 * shows that they share a secret of the operator.
 *
 * <pre>
 *   caller   the request's name, and its {@link Message}
 *   host     false every second while it works; then true, and a {@link Message}
 * </pre>
 *
 * <p>A link without TLS, as with 0.5.0, begins with a handshake of its own:
 *
 * <pre>
 *   both     MAGIC, a nonce of 16 bytes
 *   both     the number of its keys, and under each the MAC of its side, the other's nonce and its own
 * </pre>
 *
 * <p>One thread.
 */
final class Connection {
    /** A host's control port is this far above its first port. */
    static final int PORT_OFFSET = 2;

    /** The purpose of the link's keys for a request that changes nothing. */
    static final String PURPOSE = "control";

    /** The same for all other requests. */
    static final String CHANGE_PURPOSE = "change";

    /** The purpose of a link without a request, on which the host sends a {@link Message} with its status report. */
    static final String REPORT_PURPOSE = "report";

    /** The field of a response that reports a failure, and the one with its kind. */
    static final String ERROR = "error";

    static final String FAILURE_KIND = "exitCode";

    /** The values of that field, which hosts of earlier releases also send and expect. */
    private static final Map<FailureKind, String> WIRE_NAMES = Map.of(
            FailureKind.REFUSED, "REFUSED",
            FailureKind.INVALID, "USAGE",
            FailureKind.UNREACHABLE, "NOT_REACHABLE",
            FailureKind.DAMAGED, "VIOLATION",
            FailureKind.INTERNAL, "IMPOSSIBLE",
            FailureKind.LOST, "LOST");

    private static final int MAGIC = 0x4647_0801;
    private static final int NONCE_LENGTH = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    final DataInputStream in;
    final DataOutputStream out;

    private Connection(final Link link) {
        in = link.in();
        out = link.out();
    }

    /**
     * Completes the authentication of a link.
     *
     * @param keys the live ones, which only a link without TLS needs
     * @throws WrongKeyException if the other side has none of them
     */
    static Connection of(final Link link, final SealKey.Source keys, final boolean isHost) throws IOException {
        final Connection connection = new Connection(link);
        if (!link.isSealed() && !connection.authenticate(keys.read(), isHost)) {
            throw new WrongKeyException();
        }
        return connection;
    }

    static String purposeOf(final Request request) {
        return request == Request.STATE || request == Request.FINAL_STATES ? PURPOSE : CHANGE_PURPOSE;
    }

    static String wireNameOf(final FailureKind kind) {
        return WIRE_NAMES.get(kind);
    }

    static FailureKind kindOf(final String wireName) {
        return Stream.of(FailureKind.values())
                .filter(kind -> wireNameOf(kind).equals(wireName))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown kind of failure: " + wireName));
    }

    /** Returns whether the other side has one of the keys. */
    private boolean authenticate(final List<SealKey> keys, final boolean isHost) throws IOException {
        final byte[] ownNonce = new byte[NONCE_LENGTH];
        RANDOM.nextBytes(ownNonce);
        out.writeInt(MAGIC);
        out.write(ownNonce);
        out.flush();
        if (in.readInt() != MAGIC) {
            throw new IOException("it is no control port of Fencegate");
        }
        final byte[] otherNonce = new byte[NONCE_LENGTH];
        in.readFully(otherNonce);
        out.writeByte(keys.size());
        for (final SealKey key : keys) {
            out.writeLong(mac(key, isHost, otherNonce, ownNonce));
        }
        out.flush();
        boolean isKnown = false;
        for (int count = in.readUnsignedByte(); count > 0; count--) {
            final long given = in.readLong();
            isKnown |= keys.stream().anyMatch(key -> given == mac(key, !isHost, ownNonce, otherNonce));
        }
        return isKnown;
    }

    /** The input is shorter than that of any check-in, so neither MAC can pass for the other. */
    private static long mac(final SealKey key, final boolean isHost, final byte[] challenge, final byte[] nonce) {
        final ByteBuffer input = ByteBuffer.allocate(1 + 2 * NONCE_LENGTH);
        return Sealer.of(key)
                .checkIn(input.put((byte) (isHost ? 1 : 0))
                        .put(challenge)
                        .put(nonce)
                        .array());
    }
}
