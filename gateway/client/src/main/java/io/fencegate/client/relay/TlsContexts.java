package io.fencegate.client.relay;

import io.fencegate.client.secret.DerivedCache;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Builds a client's TLS context from PEM files, with the JDK alone. No error quotes a file's content. */
final class TlsContexts {
    private static final int FILE_LENGTH_MAX = 4 << 20;
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----([^-]*+)-----END \\1-----");
    private static final char[] NO_PASSWORD = {};

    private static final int DER_INTEGER = 0x02;
    private static final int DER_OCTET_STRING = 0x04;
    private static final int DER_SEQUENCE = 0x30;
    private static final int DER_LONG_FORM = 0x80;

    /** A resumed session skips the check of the certificate, which may expire meanwhile. */
    private static final int SESSION_TIMEOUT_S = 3600;

    private static final DerivedCache<SSLContext> SHARED = new DerivedCache<>(16);

    /** A file's content, or a null path and no text if the parameter is not set. */
    private record PemFile(String parameter, Path path, String text) {
        PemFile(final String parameter, final Path path) {
            this(parameter, path, path == null ? "" : read(parameter, path));
        }

        /** An empty file differs from none. */
        byte[] cacheKey() {
            return (path == null ? "" : parameter + text).getBytes(StandardCharsets.ISO_8859_1);
        }
    }

    private TlsContexts() {}

    /**
     * Reads the files as they are now. While they are unchanged, connections share a context and resume its sessions.
     *
     * @throws IllegalArgumentException if one is unusable
     */
    static SSLContext of(final ProxyAddresses addresses) {
        final PemFile certificate = new PemFile("cert", addresses.certificate());
        final PemFile key = addresses.key() == null ? certificate : new PemFile("key", addresses.key());
        final PemFile authorities = new PemFile("ca", addresses.authorities());
        if (authorities.path() == null && certificate.path() == null) {
            return jvmDefault();
        }
        return SHARED.get(
                () -> create(certificate, key, authorities),
                certificate.cacheKey(),
                key.cacheKey(),
                authorities.cacheKey());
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
                    certificate.path() == null ? null : identity(certificate, key),
                    authorities.path() == null ? null : trust(authorities),
                    null);
            context.getClientSessionContext().setSessionTimeout(SESSION_TIMEOUT_S);
            return context;
        } catch (final GeneralSecurityException | IOException unusable) {
            throw new IllegalArgumentException("Cannot set up TLS: " + unusable, unusable);
        }
    }

    private static TrustManager[] trust(final PemFile file) throws GeneralSecurityException, IOException {
        final KeyStore store = emptyStore();
        for (final Certificate authority : certificates(file)) {
            store.setCertificateEntry("authority" + store.size(), authority);
        }
        final TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }

    private static KeyManager[] identity(final PemFile certificate, final PemFile keyFile)
            throws GeneralSecurityException, IOException {
        final List<Certificate> chain = certificates(certificate);
        final PrivateKey key =
                privateKey(keyFile.path(), keyFile.text(), chain.get(0).getPublicKey());
        final KeyStore store = emptyStore();
        store.setKeyEntry("client", key, NO_PASSWORD, chain.toArray(Certificate[]::new));
        final KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, NO_PASSWORD);
        return factory.getKeyManagers();
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        final KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        return store;
    }

    private static List<Certificate> certificates(final PemFile file) {
        final List<Certificate> certificates = new ArrayList<>();
        final Matcher block = BLOCK.matcher(file.text());
        while (block.find()) {
            if (block.group(1).equals("CERTIFICATE")) {
                try {
                    certificates.add(CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(decode(block))));
                } catch (final CertificateException | IllegalArgumentException invalid) {
                    throw unusable(file.parameter(), file.path(), "it has an invalid certificate");
                }
            }
        }
        if (certificates.isEmpty()) {
            throw unusable(file.parameter(), file.path(), "it has no PEM block of the type CERTIFICATE");
        }
        return certificates;
    }

    private static PrivateKey privateKey(final Path file, final String text, final PublicKey certified) {
        if (text.contains("ENCRYPTED")) {
            throw unusable(
                    "key", file, "it is encrypted; decrypt it with: openssl pkey -in ENCRYPTED.pem -out KEY.pem");
        }
        final Matcher block = BLOCK.matcher(text);
        while (block.find()) {
            if (block.group(1).endsWith("PRIVATE KEY")) {
                try {
                    final byte[] key =
                            block.group(1).equals("PRIVATE KEY") ? decode(block) : toPkcs8(decode(block), certified);
                    return KeyFactory.getInstance(certified.getAlgorithm())
                            .generatePrivate(new PKCS8EncodedKeySpec(key));
                } catch (final GeneralSecurityException | IllegalArgumentException invalid) {
                    throw unusable("key", file, "the certificate needs a valid " + certified.getAlgorithm() + " key");
                }
            }
        }
        throw unusable("key", file, "it has no private key in PEM format; name that file with key=");
    }

    /** Wraps a PKCS#1 or SEC1 key. The algorithm identifier is the first element of the encoded public key. */
    private static byte[] toPkcs8(final byte[] key, final PublicKey certified) {
        final byte[] encoded = certified.getEncoded();
        final int start = 2 + (encoded[1] < 0 ? encoded[1] & (DER_LONG_FORM - 1) : 0);
        final ByteArrayOutputStream info = new ByteArrayOutputStream();
        info.writeBytes(new byte[] {DER_INTEGER, 1, 0});
        info.writeBytes(Arrays.copyOfRange(encoded, start, start + 2 + encoded[start + 1]));
        info.writeBytes(element(DER_OCTET_STRING, key));
        return element(DER_SEQUENCE, info.toByteArray());
    }

    private static byte[] element(final int tag, final byte[] content) {
        final int lengthBytes = content.length < DER_LONG_FORM ? 0 : content.length < 1 << Byte.SIZE ? 1 : 2;
        final ByteBuffer element =
                ByteBuffer.allocate(2 + lengthBytes + content.length).put((byte) tag);
        if (lengthBytes > 0) {
            element.put((byte) (DER_LONG_FORM | lengthBytes));
        }
        if (lengthBytes > 1) {
            element.put((byte) (content.length >> Byte.SIZE));
        }
        return element.put((byte) content.length).put(content).array();
    }

    private static byte[] decode(final Matcher block) {
        return Base64.getMimeDecoder().decode(block.group(2));
    }

    private static String read(final String parameter, final Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            final byte[] bytes = in.readNBytes(FILE_LENGTH_MAX + 1);
            if (bytes.length > FILE_LENGTH_MAX) {
                throw unusable(parameter, file, "it is longer than " + FILE_LENGTH_MAX + " bytes");
            }
            return new String(bytes, StandardCharsets.ISO_8859_1);
        } catch (final IOException unreadable) {
            throw unusable(
                    parameter,
                    file,
                    unreadable instanceof NoSuchFileException ? "it does not exist" : unreadable.toString());
        }
    }

    private static IllegalArgumentException unusable(final String parameter, final Path file, final String problem) {
        return new IllegalArgumentException("Cannot use " + parameter + "=" + file.toAbsolutePath() + ": " + problem);
    }
}
