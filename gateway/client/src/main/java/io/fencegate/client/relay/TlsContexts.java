package io.fencegate.client.relay;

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
import java.util.Objects;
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

    private TlsContexts() {}

    /**
     * Reads the files as they are now.
     *
     * @throws IllegalArgumentException if one is unusable
     */
    static SSLContext of(final ProxyAddresses addresses) {
        try {
            if (addresses.authorities() == null && addresses.certificate() == null) {
                return SSLContext.getDefault();
            }
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    addresses.certificate() == null ? null : identity(addresses),
                    addresses.authorities() == null ? null : trust(addresses.authorities()),
                    null);
            return context;
        } catch (final GeneralSecurityException | IOException unusable) {
            throw new IllegalArgumentException("Cannot set up TLS: " + unusable, unusable);
        }
    }

    private static TrustManager[] trust(final Path file) throws GeneralSecurityException, IOException {
        final KeyStore store = emptyStore();
        for (final Certificate authority : certificates("ca", file)) {
            store.setCertificateEntry("authority" + store.size(), authority);
        }
        final TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }

    private static KeyManager[] identity(final ProxyAddresses addresses) throws GeneralSecurityException, IOException {
        final List<Certificate> chain = certificates("cert", addresses.certificate());
        final PrivateKey key = privateKey(
                Objects.requireNonNullElse(addresses.key(), addresses.certificate()),
                chain.get(0).getPublicKey());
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

    private static List<Certificate> certificates(final String parameter, final Path file) {
        final List<Certificate> certificates = new ArrayList<>();
        final Matcher block = BLOCK.matcher(read(parameter, file));
        while (block.find()) {
            if (block.group(1).equals("CERTIFICATE")) {
                try {
                    certificates.add(CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(decode(block))));
                } catch (final CertificateException | IllegalArgumentException invalid) {
                    throw unusable(parameter, file, "it has an invalid certificate");
                }
            }
        }
        if (certificates.isEmpty()) {
            throw unusable(parameter, file, "it has no PEM block of the type CERTIFICATE");
        }
        return certificates;
    }

    private static PrivateKey privateKey(final Path file, final PublicKey certified) {
        final String text = read("key", file);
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
