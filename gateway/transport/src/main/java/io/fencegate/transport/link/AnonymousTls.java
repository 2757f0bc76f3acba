package io.fencegate.transport.link;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * TLS 1.3 that encrypts, and authenticates nobody: {@link Link} does that afterwards. The JDK has no external pre-shared
 * keys, so the server shows a certificate that the process has made up, and the client accepts any.
 */
final class AnonymousTls {
    private static final String KEY_TYPE = "EdDSA";
    private static final SSLSocketFactory SOCKETS = sockets();

    private AnonymousTls() {}

    /** Runs the client's handshake on a connected socket. */
    static SSLSocket connect(final Socket socket) throws IOException {
        return handshake(SOCKETS.createSocket(socket, null, socket.getPort(), true));
    }

    /** Runs the server's handshake on a socket whose first byte has been read. */
    static SSLSocket accept(final Socket socket, final byte first) throws IOException {
        return handshake(SOCKETS.createSocket(socket, new ByteArrayInputStream(new byte[] {first}), true));
    }

    private static SSLSocket handshake(final Socket layered) throws IOException {
        final SSLSocket tls = (SSLSocket) layered;
        final SSLParameters parameters = tls.getSSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3"});
        parameters.setNamedGroups(new String[] {"x25519"});
        tls.setSSLParameters(parameters);
        tls.startHandshake();
        return tls;
    }

    private static SSLSocketFactory sockets() {
        try {
            final KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            final SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(
                    new KeyManager[] {new Identity(keys.getPrivate(), certificateOf(keys.getPublic()))},
                    new TrustManager[] {new AnyServer()},
                    null);
            return context.getSocketFactory();
        } catch (final GeneralSecurityException missing) {
            throw new IllegalStateException("this JVM lacks TLS 1.3 or Ed25519", missing);
        }
    }

    /** The JDK cannot create certificates. This one has only the required fields, and its signature is empty. */
    private static X509Certificate certificateOf(final PublicKey key) throws GeneralSecurityException {
        final byte[] serialNumber = HexFormat.of().parseHex("020101");
        final byte[] ed25519 = HexFormat.of().parseHex("300506032b6570");
        final byte[] signature = HexFormat.of().parseHex("030100");
        final byte[] name = new X500Principal("CN=fencegate").getEncoded();
        final byte[] validity = sequence(time("20000101000000Z"), time("99991231235959Z"));
        final byte[] content = sequence(serialNumber, ed25519, name, validity, name, key.getEncoded());
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(sequence(content, ed25519, signature)));
    }

    private static byte[] time(final String text) {
        return der(0x18, text.getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] sequence(final byte[]... elements) {
        final ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (final byte[] element : elements) {
            content.writeBytes(element);
        }
        return der(0x30, content.toByteArray());
    }

    /** Encodes a value of less than 256 bytes. */
    private static byte[] der(final int tag, final byte[] content) {
        final ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        if (content.length > Byte.MAX_VALUE) {
            value.write(0x81);
        }
        value.write(content.length);
        value.writeBytes(content);
        return value.toByteArray();
    }

    private record Identity(PrivateKey key, X509Certificate certificate) implements X509KeyManager {
        @Override
        public String chooseServerAlias(final String keyType, final Principal[] issuers, final Socket socket) {
            return KEY_TYPE.equals(keyType) ? KEY_TYPE : null;
        }

        @Override
        public String[] getServerAliases(final String keyType, final Principal[] issuers) {
            return new String[] {KEY_TYPE};
        }

        @Override
        public X509Certificate[] getCertificateChain(final String alias) {
            return new X509Certificate[] {certificate};
        }

        @Override
        public PrivateKey getPrivateKey(final String alias) {
            return key;
        }

        @Override
        public String chooseClientAlias(final String[] keyTypes, final Principal[] issuers, final Socket socket) {
            return null;
        }

        @Override
        public String[] getClientAliases(final String keyType, final Principal[] issuers) {
            return new String[0];
        }
    }

    private static final class AnyServer implements X509TrustManager {
        @Override
        public void checkServerTrusted(final X509Certificate[] chain, final String authType) {
            // The server proves a seal key after the handshake.
        }

        @Override
        public void checkClientTrusted(final X509Certificate[] chain, final String authType) {
            throw new IllegalStateException("no server asks for a client's certificate");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
