package io.fencegate.client.relay;

import io.fencegate.client.tls.HostNameCheck;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/**
 * A {@link ProxySocket} with TLS. Flushing and receiving perform the handshake, and no output is sent before the
 * proxy's certificate and host name are verified. The JDK allocates for each TLS record.
 */
final class TlsSocket extends ProxySocket {
    private static final int RECEIVED_LENGTH_INITIAL = 2 * 1024;
    private static final int BUFFER_LENGTH_MAX = 2 * CHUNK_LENGTH;

    /** The records of the longest payload share a system call. */
    private static final int RECORDS_PER_WRITE = 4;

    private final SSLEngine engine;
    private ByteBuffer received = ByteBuffer.allocate(RECEIVED_LENGTH_INITIAL);
    private ByteBuffer encrypted;

    /** The host name that the JDK cannot verify, until this class has; otherwise null. */
    private String unverifiedHost;

    TlsSocket(final SocketChannel channel, final SSLContext context, final InetSocketAddress proxy) {
        super(channel);
        // Certificates have no brackets or zone around an IPv6 address, and no dot at the end of a name.
        final String host = proxy.getHostString().replaceAll("^\\[|(%.*)?]$|\\.$", "");
        unverifiedHost = HostNameCheck.isNeededFor(host) ? host : null;
        engine = context.createSSLEngine(host, proxy.getPort());
        engine.setUseClientMode(true);
        final SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(unverifiedHost == null ? "HTTPS" : null);
        engine.setSSLParameters(parameters);
        encrypted =
                ByteBuffer.allocate(engine.getSession().getPacketBufferSize()).flip();
    }

    @Override
    boolean receive() throws IOException {
        if (requireOpen(channel.read(received)) == 0) {
            return false;
        }
        if (!received.hasRemaining() && received.capacity() < BUFFER_LENGTH_MAX) {
            received = ByteBuffer.allocate(2 * received.capacity()).put(received.flip());
        }
        received.flip();
        boolean hasProgress = true;
        while (hasProgress && received.hasRemaining()) {
            SSLEngineResult result = engine.unwrap(received, input.room(Math.min(received.remaining(), CHUNK_LENGTH)));
            if (result.getStatus() == Status.BUFFER_OVERFLOW) {
                // A provider may demand room for the longest record.
                result = engine.unwrap(received, input.room(CHUNK_LENGTH));
            }
            input.onAdded(result.bytesProduced());
            hasProgress = advance(result);
            if (result.getStatus() != Status.CLOSED && engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                hasProgress = flush();
            }
        }
        received.compact();
        return true;
    }

    @Override
    boolean flush() throws IOException {
        while (!encrypted.hasRemaining() || channel.write(encrypted) > 0) {
            if (!encrypted.hasRemaining() && !encryptNext()) {
                return true;
            }
        }
        return false;
    }

    /** Appends more records after a full one. Only a connection that has such output gets the longer buffer. */
    private void encryptMore() throws SSLException {
        final int recordLengthMax = engine.getSession().getPacketBufferSize();
        if (encrypted.capacity() < RECORDS_PER_WRITE * recordLengthMax) {
            encrypted = ByteBuffer.allocate(RECORDS_PER_WRITE * recordLengthMax).put(encrypted.flip());
        }
        boolean hasProgress = true;
        while (hasProgress && !output.isEmpty() && encrypted.remaining() >= recordLengthMax) {
            final SSLEngineResult result = engine.wrap(output.first(CHUNK_LENGTH), encrypted);
            output.skip(result.bytesConsumed());
            hasProgress = isPlainData(result);
        }
    }

    private static boolean isPlainData(final SSLEngineResult result) {
        return result.bytesConsumed() > 0 && result.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    }

    /** Returns false if there is nothing to send, or the handshake waits for the proxy. */
    private boolean encryptNext() throws IOException {
        if (output.isEmpty() && engine.getHandshakeStatus() != HandshakeStatus.NEED_WRAP) {
            return false;
        }
        final ByteBuffer plain = output.first(unverifiedHost == null ? CHUNK_LENGTH : 0);
        final SSLEngineResult result = engine.wrap(plain, encrypted.clear());
        output.skip(result.bytesConsumed());
        if (!output.isEmpty() && isPlainData(result)) {
            encryptMore();
        }
        encrypted.flip();
        if (result.getStatus() == Status.BUFFER_OVERFLOW && encrypted.capacity() < BUFFER_LENGTH_MAX) {
            encrypted = ByteBuffer.allocate(BUFFER_LENGTH_MAX).flip();
            return true;
        }
        if (result.getStatus() == Status.CLOSED) {
            throw new EOFException("the proxy closed the connection");
        }
        return advance(result);
    }

    /** Runs the tasks of a handshake, and returns whether the engine has made progress. */
    private boolean advance(final SSLEngineResult result) throws SSLException {
        if (result.getStatus() == Status.BUFFER_OVERFLOW) {
            throw new SSLException("a TLS record is too long");
        }
        if (unverifiedHost != null && result.getHandshakeStatus() == HandshakeStatus.FINISHED) {
            verifyHost();
            return true;
        }
        boolean hasProgress = result.bytesConsumed() + result.bytesProduced() > 0;
        if (result.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
            for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                task.run();
                hasProgress = true;
            }
        }
        return hasProgress;
    }

    /** The handshake has verified the chain. A resumed session has the chain of its first handshake. */
    private void verifyHost() throws SSLException {
        try {
            HostNameCheck.verify(
                    unverifiedHost, (X509Certificate) engine.getSession().getPeerCertificates()[0]);
            unverifiedHost = null;
        } catch (final CertificateException misnamed) {
            // Resuming this session would hide a corrected certificate.
            engine.getSession().invalidate();
            throw new SSLException(misnamed.getMessage(), misnamed);
        }
    }
}
