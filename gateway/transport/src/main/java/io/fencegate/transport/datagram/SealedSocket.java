package io.fencegate.transport.datagram;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.crypto.SecretKey;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Seals what one UDP socket sends, and opens what it receives. It has a session with each peer. A socket either begins
 * handshakes or responds to them, and never both. The caller moves the datagrams, which must be off the heap.
 *
 * <p>Not thread-safe. It allocates only for a handshake, unless the system lacks OpenSSL.
 */
public final class SealedSocket {
    /** By how much sealing lengthens a datagram. */
    public static final int OVERHEAD = Session.OVERHEAD;

    static final long HELLO_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The interval for a peer that may run 0.5.0, which counts each {@code HELLO} as an invalid packet. */
    static final long PROBE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A peer that is silent for this long may have gone back to 0.5.0. Aeron reports its status five times as often. */
    static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long SWEEP_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final Map<InetSocketAddress, Peer> peers = new HashMap<>();
    private final UnsafeBuffer content = new UnsafeBuffer();
    private final SealingPolicy policy;
    private final SealingBuffers buffers;
    private final NanoClock clock;
    private final Sender sender;
    private final int port;

    /** Null if this socket begins the handshakes. */
    private final Handshake responder;

    private List<SecretKey> keys;
    private boolean hasSentPlain;
    private long sweptNs;
    private int openedLength;
    private Form openedForm = Form.SEALED;

    /** Sends the datagrams that no call of {@link #seal} returns. */
    @FunctionalInterface
    public interface Sender {
        /** Sends a datagram, or loses it. */
        void send(ByteBuffer datagram, InetSocketAddress peer);
    }

    /**
     * Creates the state of a socket that has just been opened.
     *
     * @param isInitiator whether the socket sends first, to an address that it was given
     * @param port the socket's own port
     */
    public SealedSocket(
            final SealingPolicy policy,
            final SealingBuffers buffers,
            final NanoClock clock,
            final Sender sender,
            final boolean isInitiator,
            final int port) {
        this.policy = policy;
        this.buffers = buffers;
        this.clock = clock;
        this.sender = sender;
        this.port = port;
        responder = isInitiator ? null : new Handshake();
        keys = policy.keys();
        sweptNs = clock.nanoTime();
    }

    /** Loads and runs the cryptography once, which would otherwise delay a driver's first datagrams. */
    public static void prepare(final List<SecretKey> keys, final SealingBuffers buffers) {
        final byte[] hello = Handshake.hello(keys, new InetSocketAddress(0));
        new Session(keys.getLast(), hello, true).seal(Header.DATA, buffers.opened, 0, 1, buffers.sealed, 0);
        new Session(keys.getLast(), hello, false).tryOpen(buffers.sealed, 0, 1 + OVERHEAD, buffers.opened, 0);
    }

    /** Returns whether the system has OpenSSL. Without it, each datagram allocates. */
    public static boolean usesOpenSsl() {
        return OpenSslGcm.isAvailable();
    }

    /** Returns whether a datagram claims to be sealed. If so, pass it to {@link #open}. */
    public static boolean isSealed(final DirectBuffer datagram, final int length) {
        return Header.isSealed(datagram, 0, length);
    }

    /**
     * Returns what to send in place of a datagram: its sealed form, which is valid until the thread's next call; the
     * datagram itself, for a peer that may run 0.5.0; or null while there is no session.
     *
     * @param segmentLength the length of the datagrams into which the kernel splits this one, or 0. Each is sealed by itself.
     */
    public ByteBuffer seal(final ByteBuffer datagram, final int segmentLength, final InetSocketAddress address) {
        checkKeys();
        final boolean isRequired = policy.isRequired();
        final int step = segmentLength > 0 ? segmentLength : datagram.remaining();
        final Peer peer = responder == null ? peer(address) : peers.get(address);
        final boolean canSeal = peer != null
                && peer.current != null
                && peer.current.canSeal(Math.ceilDiv(datagram.remaining(), step))
                && (isRequired || speaksSealed(peer));
        if (responder == null && (!canSeal || peer.needsRenewal || peer.current.needsRenewal())) {
            sendHello(peer, address, isRequired || canSeal ? HELLO_INTERVAL_NS : PROBE_INTERVAL_NS);
        }
        if (canSeal) {
            content.wrap(datagram);
            return seal(peer.current, content, datagram.position(), datagram.limit(), step);
        }
        if (responder == null && segmentLength == 0) {
            peer.hold(datagram);
        }
        hasSentPlain |= !isRequired;
        return isRequired ? null : datagram;
    }

    /**
     * Processes a sealed datagram, or several that the kernel has joined. It drops and counts those that are invalid.
     *
     * @return the length of their joined contents in {@link #opened()}, which is 0 if there are none
     */
    public int open(final DirectBuffer datagrams, final int end, final InetSocketAddress source) {
        checkKeys();
        openedLength = 0;
        for (int offset = 0; offset < end; ) {
            final int length = Header.length(datagrams, offset, end);
            if (length == Header.INVALID || !accept(datagrams, offset, length, source)) {
                policy.onDropped();
            }
            if (length == Header.INVALID) {
                break;
            }
            offset += length;
        }
        return openedLength;
    }

    /** {@return the result of the thread's last {@link #open}} */
    public UnsafeBuffer opened() {
        return buffers.opened;
    }

    /** {@return the form of what {@link #open} has last returned} */
    public Form openedForm() {
        return openedForm;
    }

    /** Notes that a plain datagram of a member was accepted, so that the responses to it are plain too. */
    public void onPlain(final InetSocketAddress source) {
        final Peer peer = peers.get(source);
        if (peer != null) {
            peer.isPlain = true;
        }
    }

    private boolean speaksSealed(final Peer peer) {
        return responder == null ? clock.nanoTime() - peer.heardNs < SILENCE_NS : !peer.isPlain;
    }

    private ByteBuffer seal(
            final Session session, final DirectBuffer from, final int start, final int end, final int step) {
        final int kind = hasSentPlain ? Header.DATA_AFTER_PLAIN : Header.DATA;
        int sealedLength = 0;
        for (int offset = start; offset < end; offset += step) {
            final int length = Math.min(step, end - offset);
            session.seal(kind, from, offset, length, buffers.sealed, sealedLength);
            sealedLength += length + OVERHEAD;
        }
        return buffers.outgoing.clear().limit(sealedLength);
    }

    private boolean accept(
            final DirectBuffer buffer, final int offset, final int length, final InetSocketAddress source) {
        return switch (Header.kind(buffer, offset)) {
            case Header.DATA, Header.DATA_AFTER_PLAIN -> onData(buffer, offset, length, source);
            case Header.RETRY -> length == Header.LENGTH && onRetry(Header.sessionId(buffer, offset), source);
            case Header.HELLO, Header.WELCOME, Header.CONFIRM ->
                Handshake.isValidLength(length) && onHandshake(buffer, offset, length, source);
            default -> false;
        };
    }

    private boolean onData(
            final DirectBuffer buffer, final int offset, final int length, final InetSocketAddress source) {
        final int sessionId = Header.sessionId(buffer, offset);
        final Peer peer = peers.get(source);
        final Session session = peer == null ? null : peer.session(sessionId);
        if (session == null) {
            if (offset == 0) {
                sendRetry(sessionId, source);
            }
            return false;
        }
        if (!session.tryOpen(buffer, offset, length, buffers.opened, openedLength)) {
            return false;
        }
        openedLength += length - OVERHEAD;
        openedForm = Header.kind(buffer, offset) == Header.DATA ? Form.SEALED : Form.SEALED_AFTER_PLAIN;
        peer.isActive = true;
        peer.isPlain = false;
        if (!policy.isRequired()) {
            peer.heardNs = clock.nanoTime();
        }
        return true;
    }

    /** Anybody can forge it, so it only starts a handshake. The session stays until that has succeeded. */
    private boolean onRetry(final int sessionId, final InetSocketAddress source) {
        final Peer peer = responder == null ? peers.get(source) : null;
        if (peer == null || peer.current == null || peer.current.id() != sessionId) {
            return false;
        }
        peer.needsRenewal = true;
        sendHello(peer, source, HELLO_INTERVAL_NS);
        return true;
    }

    private boolean onHandshake(
            final DirectBuffer buffer, final int offset, final int length, final InetSocketAddress source) {
        final int kind = Header.kind(buffer, offset);
        if ((kind == Header.WELCOME) != (responder == null)) {
            return false;
        }
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        final SecretKey key = Handshake.signer(message, keys);
        return key != null
                && switch (kind) {
                    case Header.HELLO -> onHello(message, key, source);
                    case Header.WELCOME -> onWelcome(message, key, source);
                    default -> onConfirm(message, key, source);
                };
    }

    /** Behind NAT a server does not know its address, but it knows its port, and the addresses of the others. */
    private boolean onHello(final byte[] hello, final SecretKey key, final InetSocketAddress source) {
        if (Handshake.port(hello) != port || policy.isOfOtherMember(Handshake.address(hello))) {
            return false;
        }
        send(responder.welcome(hello, key, source), source);
        return true;
    }

    private boolean onWelcome(final byte[] welcome, final SecretKey key, final InetSocketAddress source) {
        final Peer peer = peers.get(source);
        if (peer == null || peer.hello == null || !Handshake.isResponse(welcome, peer.hello)) {
            return false;
        }
        peer.begin(new Session(key, Handshake.body(welcome), true), clock.nanoTime());
        send(Handshake.confirm(welcome, key), source);
        for (int offset = 0; offset < peer.heldLength; ) {
            final int length = peer.held.getInt(offset);
            offset += Integer.BYTES + length;
            sender.send(seal(peer.current, peer.held, offset - length, offset, length), source);
        }
        peer.heldLength = 0;
        return true;
    }

    /** A late one would replace the session with one that the initiator has forgotten. */
    private boolean onConfirm(final byte[] confirm, final SecretKey key, final InetSocketAddress source) {
        final Peer known = peers.get(source);
        if (known != null && Handshake.serial(confirm) < known.serial || !responder.tryRedeem(confirm, source)) {
            return false;
        }
        final Peer peer = peer(source);
        peer.serial = Handshake.serial(confirm);
        peer.begin(new Session(key, Handshake.body(confirm), false), clock.nanoTime());
        return true;
    }

    /** The nonce stays until it is answered, so a round trip may take longer than the interval. */
    private void sendHello(final Peer peer, final InetSocketAddress address, final long intervalNs) {
        final long nowNs = clock.nanoTime();
        if (nowNs - peer.helloNs >= intervalNs) {
            peer.helloNs = nowNs;
            peer.heldLength = 0;
            if (peer.hello == null) {
                peer.hello = Handshake.hello(keys, address);
            }
            send(peer.hello, address);
        }
    }

    private void sendRetry(final int sessionId, final InetSocketAddress address) {
        if (responder != null) {
            Header.write(buffers.sealed, 0, Header.LENGTH, Header.RETRY, sessionId, 0);
            sender.send(buffers.outgoing.clear().limit(Header.LENGTH), address);
        }
    }

    private void send(final byte[] message, final InetSocketAddress address) {
        sender.send(buffers.outgoing.clear().put(message).flip(), address);
    }

    private void checkKeys() {
        if (keys != policy.keys()) {
            keys = policy.keys();
            peers.forEach((address, peer) -> {
                if (peer.current != null) {
                    sendRetry(peer.current.id(), address);
                }
                peer.onKeys(keys);
            });
        }
    }

    /** Only this server's own datagrams and a completed handshake add a peer, so strangers cannot fill the table. */
    private Peer peer(final InetSocketAddress address) {
        Peer peer = peers.get(address);
        if (peer == null) {
            final long nowNs = clock.nanoTime();
            sweep(nowNs);
            peer = new Peer();
            peer.helloNs = nowNs - PROBE_INTERVAL_NS;
            peers.put(address, peer);
        }
        peer.isActive = true;
        return peer;
    }

    private void sweep(final long nowNs) {
        if (nowNs - sweptNs >= SWEEP_INTERVAL_NS) {
            sweptNs = nowNs;
            peers.values().removeIf(peer -> !peer.isActive);
            peers.values().forEach(peer -> peer.isActive = false);
        }
    }
}
