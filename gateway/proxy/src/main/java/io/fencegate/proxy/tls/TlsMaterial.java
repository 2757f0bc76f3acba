package io.fencegate.proxy.tls;

import io.fencegate.client.login.SecretFile;
import io.fencegate.codecs.text.NameText;
import io.fencegate.codecs.text.TextFiles;
import io.fencegate.codecs.text.UnusableFileException;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLException;

/** The content of the TLS files at one time. Anything unusable throws an {@link IllegalArgumentException}. */
final class TlsMaterial {
    private static final int FILE_LENGTH_MAX = 1024 * 1024;
    private static final int CACHED_SESSIONS_MAX = 1024;
    private static final String CERTIFICATE = "proxy.tls.certificate=";
    private static final String KEY = "proxy.tls.key=";
    private static final String CLIENT_CA = "proxy.tls.client.ca=";

    private final TlsFiles files;
    private final String certificate;
    private final String key;
    private final String clientCa;

    /** Reads the files. */
    TlsMaterial(final TlsFiles files) {
        this.files = files;
        certificate = read(CERTIFICATE, files.certificate());
        key = read(KEY, files.key());
        clientCa = files.clientCa() == null ? null : read(CLIENT_CA, files.clientCa());
    }

    boolean isSameAs(final TlsMaterial other) {
        return certificate.equals(other.certificate)
                && key.equals(other.key)
                && Objects.equals(clientCa, other.clientCa);
    }

    Instant expiry() {
        return chain().get(0).getNotAfter().toInstant();
    }

    /** Throws if clients that accept the current certificate would reject this one. */
    void checkReplaces(final TlsMaterial current) {
        ChainCheck.regression(current.chain(), chain(), Instant.now()).ifPresent(reason -> {
            throw new IllegalArgumentException(CERTIFICATE + files.certificate() + " " + NameText.printable(reason)
                    + ", so clients would reject it; if that is intended, restart the proxy");
        });
    }

    SslContext newContext() {
        final List<X509Certificate> chain = chain();
        final PublicKey publicKey = chain.get(0).getPublicKey();
        final String signature = signatureAlgorithm(publicKey);
        final PrivateKey privateKey = Pem.privateKey(key, publicKey.getAlgorithm(), KEY + files.key());
        if (!isPair(privateKey, publicKey, signature)) {
            throw new IllegalArgumentException(
                    KEY + files.key() + " does not match the first certificate in " + files.certificate());
        }
        if (expiry().isBefore(Instant.now())) {
            throw new IllegalArgumentException(CERTIFICATE + files.certificate() + " expired at " + expiry());
        }
        try {
            final SslContextBuilder builder = SslContextBuilder.forServer(privateKey, chain)
                    .sslProvider(SslProvider.JDK)
                    .protocols("TLSv1.3", "TLSv1.2")
                    .sessionCacheSize(CACHED_SESSIONS_MAX);
            if (clientCa != null) {
                builder.clientAuth(ClientAuth.REQUIRE);
                builder.trustManager(Pem.certificates(clientCa, CLIENT_CA + files.clientCa()));
            }
            return builder.build();
        } catch (final SSLException unusable) {
            final Throwable cause = Objects.requireNonNullElse(unusable.getCause(), unusable);
            throw new IllegalArgumentException(
                    CERTIFICATE + files.certificate() + " is unusable: " + cause.getMessage(), unusable);
        }
    }

    private List<X509Certificate> chain() {
        return Pem.certificates(certificate, CERTIFICATE + files.certificate());
    }

    private String signatureAlgorithm(final PublicKey publicKey) {
        return switch (publicKey.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            case "EdDSA", "Ed25519", "Ed448" -> "EdDSA";
            default ->
                throw new IllegalArgumentException(CERTIFICATE + files.certificate() + " has a key of type "
                        + publicKey.getAlgorithm() + "; use RSA, EC or Ed25519");
        };
    }

    private static boolean isPair(final PrivateKey privateKey, final PublicKey publicKey, final String algorithm) {
        try {
            final Signature signature = Signature.getInstance(algorithm);
            signature.initSign(privateKey);
            signature.update((byte) 1);
            final byte[] signed = signature.sign();
            signature.initVerify(publicKey);
            signature.update((byte) 1);
            return signature.verify(signed);
        } catch (final GeneralSecurityException mismatch) {
            return false;
        }
    }

    private static String read(final String setting, final Path file) {
        try {
            return setting.equals(KEY)
                    ? SecretFile.read(file, "TLS key", FILE_LENGTH_MAX)
                    : TextFiles.read(file, FILE_LENGTH_MAX);
        } catch (final UnusableFileException unusable) {
            throw new IllegalArgumentException("a TLS file " + unusable.getMessage(), unusable);
        } catch (final NoSuchFileException missing) {
            throw new IllegalArgumentException(setting + file + " does not exist", missing);
        } catch (final AccessDeniedException denied) {
            throw new IllegalArgumentException(setting + file + " cannot be read: permission denied", denied);
        } catch (final IOException unreadable) {
            throw new IllegalArgumentException(
                    setting + file + " cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }
}
