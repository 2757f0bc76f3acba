package io.fencegate.benchmarks.peers.redis;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import redis.clients.jedis.JedisSocketFactory;

/** Connects jedis to a port on this machine. */
record Sockets(SocketFactory factory, int port) implements JedisSocketFactory {
    private static final int TIMEOUT_MS = 60_000;

    /** Returns sockets with TLS, which trust only one certificate. */
    static Sockets withTls(final int port, final Path certificate) throws IOException, GeneralSecurityException {
        final KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(certificate)) {
            trusted.setCertificateEntry(
                    "server", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        final TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return new Sockets(context.getSocketFactory(), port);
    }

    @Override
    public Socket createSocket() {
        try {
            final Socket socket = factory.createSocket("127.0.0.1", port);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MS);
            return socket;
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
