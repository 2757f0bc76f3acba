package io.fencegate.proxy.tls;

import io.fencegate.client.login.SecretFile;
import io.fencegate.client.tls.PemFile;
import io.fencegate.client.tls.TlsIdentity;
import io.fencegate.client.tls.TrustPurpose;
import io.fencegate.codecs.text.NameText;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;

/** The content of the TLS files at one time. Anything unusable throws an {@link IllegalArgumentException}. */
final class TlsMaterial {
    private static final Set<String> KEY_TYPES = Set.of("RSA", "RSASSA-PSS", "EC", "EdDSA", "Ed25519", "Ed448");
    private static final int CACHED_SESSIONS_MAX = 1024;
    private static final String CERTIFICATE = "proxy.tls.certificate=";
    private static final String KEY = "proxy.tls.key=";
    private static final String CLIENT_CA = "proxy.tls.client.ca=";

    private final TlsFiles files;
    private final PemFile certificate;
    private final PemFile key;
    private final PemFile clientCa;

    /** Reads the files. */
    TlsMaterial(final TlsFiles files) {
        this.files = files;
        certificate = PemFile.read(CERTIFICATE + files.certificate(), files.certificate());
        key = PemFile.read(KEY + files.key(), files.key());
        checkKeyMode();
        clientCa = files.clientCa() == null ? null : PemFile.read(CLIENT_CA + files.clientCa(), files.clientCa());
    }

    boolean isSameAs(final TlsMaterial other) {
        return Arrays.equals(certificate.content(), other.certificate.content())
                && Arrays.equals(key.content(), other.key.content())
                && (clientCa == null || Arrays.equals(clientCa.content(), other.clientCa.content()));
    }

    Instant expiry() {
        return chain().get(0).getNotAfter().toInstant();
    }

    boolean isFor(final String host) {
        return ChainCheck.isFor(chain().get(0), host);
    }

    /** Throws if clients that accept the current certificate would reject this one. */
    void checkReplaces(final TlsMaterial current) {
        ChainCheck.regression(current.chain(), chain(), Instant.now()).ifPresent(reason -> {
            throw new IllegalArgumentException(CERTIFICATE + files.certificate() + " " + NameText.printable(reason)
                    + ", so clients would reject it; if that is intended, restart the proxy");
        });
    }

    SslContext newContext() {
        final String keyType = chain().get(0).getPublicKey().getAlgorithm();
        if (!KEY_TYPES.contains(keyType)) {
            throw new IllegalArgumentException(
                    CERTIFICATE + files.certificate() + " has a key of type " + keyType + "; use RSA, EC or Ed25519");
        }
        final KeyManagerFactory identity = TlsIdentity.of(certificate, key, "");
        if (expiry().isBefore(Instant.now())) {
            throw new IllegalArgumentException(CERTIFICATE + files.certificate() + " expired at " + expiry());
        }
        try {
            final SslContextBuilder builder = TlsProviders.builderOf(
                            identity, chain().get(0).getPublicKey(), clientCa != null)
                    .protocols("TLSv1.3", "TLSv1.2")
                    .sessionCacheSize(CACHED_SESSIONS_MAX);
            if (clientCa != null) {
                builder.clientAuth(ClientAuth.REQUIRE);
                builder.trustManager(clientCa.authorities(TrustPurpose.CLIENTS));
            }
            return builder.build();
        } catch (final SSLException unusable) {
            final Throwable cause = Objects.requireNonNullElse(unusable.getCause(), unusable);
            throw new IllegalArgumentException(
                    CERTIFICATE + files.certificate() + " is unusable: " + cause.getMessage(), unusable);
        }
    }

    private List<X509Certificate> chain() {
        return certificate.chain();
    }

    private void checkKeyMode() {
        try {
            SecretFile.checkMode(files.key(), "TLS key");
        } catch (final IOException unreadable) {
            throw new IllegalArgumentException(KEY + files.key() + " cannot be read: " + unreadable, unreadable);
        }
    }
}
