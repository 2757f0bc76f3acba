package io.fencegate.transport.link;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLSocket;
import org.agrona.CloseHelper;

/**
 * A TCP connection between two hosts of a cluster, under TLS 1.3. Each side proves that it has a live seal key by a MAC
 * over its role and a value that is exported from the TLS session. A proof is therefore useless on another connection,
 * and to a man in the middle. {@code docs/spec/links.md} has the format.
 *
 * <p>Until a cluster is sealed, its hosts also make and accept connections without TLS, which 0.5.0 uses.
 *
 * <p>One thread; another may close it.
 */
public final class Link implements AutoCloseable {
    private static final int TLS_HANDSHAKE = 0x16;
    private static final String EXPORTER_LABEL = "EXPORTER-fencegate-link-1";
    private static final int PROOF_LENGTH = 32;
    private static final int PROOFS_MAX = 255;
    private static final byte CLIENT = 0;
    private static final byte SERVER = 1;

    /** The most that one TLS record holds. */
    private static final int BUFFER_LENGTH = 16 << 10;

    private final Sealing sealing;
    private volatile Socket socket;
    private volatile boolean isClosed;
    private DataInputStream in;
    private DataOutputStream out;
    private String purpose = "";
    private SecretKey key;
    private boolean isPeerSealedForGood;

    /** Creates a link that is not connected yet. */
    public Link(final Sealing sealing) {
        this.sealing = sealing;
    }

    Link(final Sealing sealing, final Socket accepted) {
        this.sealing = sealing;
        socket = accepted;
    }

    /**
     * Connects to a {@link LinkServer}.
     *
     * @param peer whose name is looked up again
     * @param wanted the purpose, which selects the keys
     * @param timeoutMs for each read, also after the handshake
     * @throws WrongKeyException if the sides have no live key in common
     * @throws UnsealedPeerException if the peer does not use TLS, and this side is sealed
     */
    public void connect(
            final InetSocketAddress peer, final String wanted, final int connectTimeoutMs, final int timeoutMs)
            throws IOException {
        final InetSocketAddress resolved = new InetSocketAddress(peer.getHostString(), peer.getPort());
        open(resolved, connectTimeoutMs, timeoutMs);
        if (sealing.state() != Sealing.State.OFF) {
            final SSLSocket tls = tryTls();
            if (tls != null) {
                proveAsClient(tls, wanted);
                return;
            }
            open(resolved, connectTimeoutMs, timeoutMs);
        }
        use(socket.getInputStream(), socket);
    }

    /** Runs the server's side of the handshake, and throws as {@link #connect} does. */
    void accept(final Set<String> purposes, final int timeoutMs) throws IOException {
        socket.setSoTimeout(timeoutMs);
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(true);
        final int first = socket.getInputStream().read();
        if (first == TLS_HANDSHAKE && sealing.state() != Sealing.State.OFF) {
            proveAsServer(AnonymousTls.accept(socket, (byte) first), purposes);
        } else if (first < 0 || first == TLS_HANDSHAKE || sealing.isSealed()) {
            throw new UnsealedPeerException(null);
        } else {
            final PushbackInputStream plain = new PushbackInputStream(socket.getInputStream());
            plain.unread(first);
            use(plain, socket);
        }
    }

    /** Returns the buffered input. */
    public DataInputStream in() {
        return in;
    }

    /** Returns the buffered output, which the caller must flush. */
    public DataOutputStream out() {
        return out;
    }

    /** Returns whether the link has TLS, and the peer has proved a key. */
    public boolean isSealed() {
        return key != null;
    }

    /** Returns the purpose whose key the peer has proved, or an empty string if the link is not sealed. */
    public String purpose() {
        return purpose;
    }

    /**
     * Seals this side for good if the peer is. Call it only once the peer is known to be of the same Raft cluster, because
     * a deployment's clusters share their keys.
     */
    public void followPeersSealing() {
        if (isPeerSealedForGood) {
            sealing.seal();
        }
    }

    /** Throws if the link would be refused now, because its key was retired, or the cluster was sealed meanwhile. */
    public void requireCurrent() throws IOException {
        if (isSealed() && !sealing.keys(purpose).contains(key)) {
            throw new WrongKeyException();
        }
        if (!isSealed() && sealing.isSealed()) {
            throw new UnsealedPeerException(null);
        }
    }

    /** Sets how long a read may block; 0 is without limit. */
    public void timeoutMs(final int timeoutMs) throws IOException {
        socket.setSoTimeout(timeoutMs);
    }

    /** Closes the TCP socket, which never blocks. The protocols on a link mark the ends of their messages. */
    @Override
    public void close() {
        isClosed = true;
        CloseHelper.quietClose(socket);
    }

    private void open(final InetSocketAddress peer, final int connectTimeoutMs, final int timeoutMs)
            throws IOException {
        CloseHelper.quietClose(socket);
        socket = new Socket();
        if (isClosed) {
            socket.close();
            throw new SocketException("the link is closed");
        }
        socket.connect(peer, connectTimeoutMs);
        socket.setSoTimeout(timeoutMs);
        socket.setTcpNoDelay(true);
    }

    /** Returns null if the peer has ended the handshake, and may be one of 0.5.0. */
    private SSLSocket tryTls() throws IOException {
        try {
            return AnonymousTls.connect(socket);
        } catch (final SocketTimeoutException silent) {
            throw silent;
        } catch (final IOException refused) {
            if (sealing.isSealed()) {
                throw new UnsealedPeerException(refused);
            }
            return null;
        }
    }

    private void proveAsClient(final SSLSocket tls, final String wanted) throws IOException {
        use(tls.getInputStream(), tls);
        final byte[] binding = bindingOf(tls, wanted);
        final List<SecretKey> keys = sealing.keys(wanted);
        out.writeUTF(wanted);
        writeProofs(keys.subList(Math.max(0, keys.size() - PROOFS_MAX), keys.size()), CLIENT, binding);
        onProved(wanted, readProofs(keys, SERVER, binding));
    }

    /** A stranger gets no proof. */
    private void proveAsServer(final SSLSocket tls, final Set<String> purposes) throws IOException {
        use(tls.getInputStream(), tls);
        final String wanted = in.readUTF();
        final boolean isOffered = purposes.contains(wanted);
        final byte[] binding = bindingOf(tls, isOffered ? wanted : "");
        final Proved proved = readProofs(isOffered ? sealing.keys(wanted) : List.of(), CLIENT, binding);
        writeProofs(proved == null ? List.of() : List.of(proved.key), SERVER, binding);
        onProved(wanted, proved);
    }

    private void writeProofs(final List<SecretKey> keys, final byte role, final byte[] binding) throws IOException {
        out.writeByte(keys.size());
        for (final SecretKey own : keys) {
            out.write(proof(own, role, binding));
        }
        out.writeBoolean(sealing.state() == Sealing.State.SEALED);
        out.flush();
    }

    /** Returns the newest key that the peer has proved, or null. */
    private Proved readProofs(final List<SecretKey> keys, final byte role, final byte[] binding) throws IOException {
        final List<byte[]> given = new ArrayList<>();
        for (int count = in.readUnsignedByte(); count > 0; count--) {
            given.add(in.readNBytes(PROOF_LENGTH));
        }
        final boolean isSealedForGood = in.readBoolean();
        for (final SecretKey own : keys.reversed()) {
            final byte[] expected = proof(own, role, binding);
            if (given.stream().anyMatch(proof -> MessageDigest.isEqual(expected, proof))) {
                return new Proved(own, isSealedForGood);
            }
        }
        return null;
    }

    private void onProved(final String wanted, final Proved proved) throws WrongKeyException {
        if (proved == null) {
            throw new WrongKeyException();
        }
        purpose = wanted;
        key = proved.key;
        isPeerSealedForGood = proved.isSealedForGood;
    }

    private void use(final InputStream input, final Socket output) throws IOException {
        in = new DataInputStream(new BufferedInputStream(input, BUFFER_LENGTH));
        out = new DataOutputStream(new BufferedOutputStream(output.getOutputStream(), BUFFER_LENGTH));
    }

    private static byte[] bindingOf(final SSLSocket tls, final String purpose) throws IOException {
        return ((ExtendedSSLSession) tls.getSession())
                .exportKeyingMaterialData(EXPORTER_LABEL, purpose.getBytes(StandardCharsets.UTF_8), PROOF_LENGTH);
    }

    private static byte[] proof(final SecretKey key, final byte role, final byte[] binding) {
        try {
            final Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(key);
            mac.update(role);
            return mac.doFinal(binding);
        } catch (final GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** A key that the peer has, and what it says about the cluster. */
    private record Proved(SecretKey key, boolean isSealedForGood) {}
}
