package io.fencegate.client.relay;

import io.fencegate.client.secret.DerivedCache;
import io.fencegate.client.tls.PemFile;
import io.fencegate.client.tls.TlsIdentity;
import io.fencegate.client.tls.TrustPurpose;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Builds a client's TLS context from PEM files, with the JDK alone. No error quotes a file's content. */
final class TlsContexts {
    /** A resumed session skips the check of the certificate, which may expire meanwhile. */
    private static final int SESSION_TIMEOUT_S = 3600;

    private static final DerivedCache<SSLContext> SHARED = new DerivedCache<>(16);

    private TlsContexts() {}

    /**
     * Reads the files as they are now. While they are unchanged, connections share a context and resume its sessions.
     *
     * @throws IllegalArgumentException if one is unusable
     */
    static SSLContext of(final ProxyAddresses addresses) {
        final PemFile certificate = read("cert", addresses.certificate());
        final PemFile key = read("key", addresses.key());
        final PemFile authorities = read("ca", addresses.authorities());
        if (authorities == null && certificate == null) {
            return jvmDefault();
        }
        return SHARED.get(
                () -> create(certificate, key, authorities),
                cacheKey(certificate),
                cacheKey(key),
                cacheKey(authorities));
    }

    /** Returns null if the parameter is not set. */
    private static PemFile read(final String parameter, final Path file) {
        return file == null
                ? null
                : PemFile.read("Cannot use " + parameter + "=" + file.toAbsolutePath() + ": it", file);
    }

    /** No {@link PemFile} is empty. */
    private static byte[] cacheKey(final PemFile file) {
        return file == null ? new byte[0] : file.content();
    }

    private static SSLContext jvmDefault() {
        try {
            return SSLContext.getDefault();
        } catch (final GeneralSecurityException unusable) {
            throw new IllegalArgumentException("Cannot set up TLS: " + unusable, unusable);
        }
    }

    private static SSLContext create(final PemFile certificate, final PemFile key, final PemFile authorities) {
        try {
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    certificate == null ? null : identity(certificate, key),
                    authorities == null ? null : trust(authorities),
                    null);
            context.getClientSessionContext().setSessionTimeout(SESSION_TIMEOUT_S);
            return context;
        } catch (final GeneralSecurityException | IOException unusable) {
            throw new IllegalArgumentException("Cannot set up TLS: " + unusable, unusable);
        }
    }

    private static TrustManager[] trust(final PemFile file) throws GeneralSecurityException, IOException {
        final KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (final Certificate authority : file.authorities(TrustPurpose.SERVERS)) {
            store.setCertificateEntry("authority" + store.size(), authority);
        }
        final TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }

    private static KeyManager[] identity(final PemFile certificate, final PemFile key) {
        return TlsIdentity.of(certificate, key == null ? certificate : key, "; name that file with key=")
                .getKeyManagers();
    }
}
