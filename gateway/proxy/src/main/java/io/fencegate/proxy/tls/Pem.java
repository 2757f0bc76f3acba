package io.fencegate.proxy.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;

/**
 * Decodes PEM text. It throws {@link IllegalArgumentException} with a message that starts with {@code source}, the
 * setting and its file, and never quotes the text.
 */
final class Pem {
    private Pem() {}

    static List<X509Certificate> certificates(final String text, final String source) {
        final List<X509Certificate> certificates = new ArrayList<>();
        for (final PemObject block : blocks(text, source)) {
            if (block.getType().equals("CERTIFICATE")) {
                try {
                    certificates.add((X509Certificate) CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(block.getContent())));
                } catch (final GeneralSecurityException invalid) {
                    throw new IllegalArgumentException(source + " has an invalid certificate", invalid);
                }
            }
        }
        if (certificates.isEmpty()) {
            throw new IllegalArgumentException(source + " has no certificate in PEM format");
        }
        return certificates;
    }

    /** Decodes the first key, in PKCS#8, PKCS#1 or SEC1 format, which must be of the certificate's algorithm. */
    static PrivateKey privateKey(final String text, final String algorithm, final String source) {
        final PemObject block = blocks(text, source).stream()
                .filter(candidate -> candidate.getType().endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(source + " has no private key in PEM format"));
        if (block.getType().startsWith("ENCRYPTED") || !block.getHeaders().isEmpty()) {
            throw new IllegalArgumentException(
                    source + " is encrypted; decrypt it with: openssl pkey -in ENCRYPTED.pem -out KEY.pem");
        }
        try {
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8(block)));
        } catch (final GeneralSecurityException | IOException | RuntimeException invalid) {
            throw new IllegalArgumentException(
                    source + " does not match the certificate, which needs a valid " + algorithm + " key");
        }
    }

    private static byte[] pkcs8(final PemObject block) throws IOException {
        if (block.getType().equals("RSA PRIVATE KEY")) {
            final AlgorithmIdentifier rsa =
                    new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE);
            return new PrivateKeyInfo(rsa, RSAPrivateKey.getInstance(block.getContent())).getEncoded();
        }
        if (block.getType().equals("EC PRIVATE KEY")) {
            final ECPrivateKey key = ECPrivateKey.getInstance(block.getContent());
            final AlgorithmIdentifier curve =
                    new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, key.getParametersObject());
            return new PrivateKeyInfo(curve, key).getEncoded();
        }
        return block.getContent();
    }

    private static List<PemObject> blocks(final String text, final String source) {
        final List<PemObject> blocks = new ArrayList<>();
        try (PemReader reader = new PemReader(new StringReader(text))) {
            for (PemObject block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                blocks.add(block);
            }
        } catch (final IOException | RuntimeException invalid) {
            throw new IllegalArgumentException(source + " is truncated or is not in PEM format");
        }
        return blocks;
    }
}
