package io.fencegate.client.tls;

import io.fencegate.codecs.text.NameText;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;

/** Pairs a certificate chain with its private key. */
public final class TlsIdentity {
    private static final char[] NO_PASSWORD = {};

    private TlsIdentity() {}

    /**
     * Returns the key managers that present the chain.
     *
     * @param noKeyAdvice ends the message if {@code keyFile} has no key
     * @throws IllegalArgumentException if a file is unusable, or the key is not that of the first certificate
     */
    public static KeyManagerFactory of(final PemFile chainFile, final PemFile keyFile, final String noKeyAdvice) {
        final List<X509Certificate> chain = chainFile.chain();
        final PublicKey certified = chain.get(0).getPublicKey();
        final PrivateKey key = decode(keyFile, keyFile.privateKey(noKeyAdvice), certified);
        if (!isPair(key, certified)) {
            throw keyFile.unusable("does not match the first certificate of the chain, which is for "
                    + NameText.printable(chain.get(0).getSubjectX500Principal().getName()));
        }
        try {
            // PKCS#12 refuses a chain with more than one path, as a cross-signed authority has.
            final KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry("own", key, NO_PASSWORD, chain.toArray(X509Certificate[]::new));
            final KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, NO_PASSWORD);
            return factory;
        } catch (final GeneralSecurityException | IOException unusable) {
            throw chainFile.unusable("is unusable: " + unusable);
        }
    }

    private static PrivateKey decode(final PemFile file, final Der key, final PublicKey certified) {
        try {
            return KeyFactory.getInstance(certified.getAlgorithm())
                    .generatePrivate(
                            new PKCS8EncodedKeySpec(toPkcs8(key, certified).encoded()));
        } catch (final GeneralSecurityException | RuntimeException invalid) {
            throw file.unusable("does not match the certificate, which needs a valid " + certified.getAlgorithm()
                    + " key" + file.conversionHint());
        }
    }

    /** PKCS#1 and SEC1 lack the algorithm identifier, which is PKCS#8's second element and a public key's first. */
    private static Der toPkcs8(final Der key, final PublicKey certified) {
        if (key.children().get(1).tag() == Der.SEQUENCE) {
            return key;
        }
        final Der algorithm =
                Der.parse(certified.getEncoded()).get(0).children().get(0);
        return Der.sequenceOf(new Der(Der.INTEGER, new byte[1]), algorithm, new Der(Der.OCTET_STRING, key.encoded()));
    }

    private static boolean isPair(final PrivateKey key, final PublicKey certified) {
        return switch (certified.getAlgorithm()) {
            case "RSA", "DSA" -> verifies(key, certified, "SHA256with" + certified.getAlgorithm());
            case "EC" -> verifies(key, certified, "SHA256withECDSA");
            case "RSASSA-PSS" -> ((RSAKey) key).getModulus().equals(((RSAKey) certified).getModulus());
            default -> verifies(key, certified, certified.getAlgorithm());
        };
    }

    private static boolean verifies(final PrivateKey key, final PublicKey certified, final String algorithm) {
        try {
            final Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update((byte) 1);
            final byte[] signed = signature.sign();
            signature.initVerify(certified);
            signature.update((byte) 1);
            return signature.verify(signed);
        } catch (final GeneralSecurityException mismatch) {
            return false;
        }
    }
}
