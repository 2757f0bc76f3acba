package io.fencegate.proxy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.UUID;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/** A new certificate with its key; by default self-signed, and for the loopback address. */
final class TestCertificate {
    private static final int EC_BITS = 256;

    private final KeyPair keys;
    private final byte[] encoded;
    private final X500Name name = new X500Name("CN=" + UUID.randomUUID());

    TestCertificate() throws GeneralSecurityException, IOException {
        this("EC", Instant.now().plus(Duration.ofDays(1)));
    }

    /** {@code algorithm} is RSA or EC. */
    TestCertificate(final String algorithm, final Instant expiry) throws GeneralSecurityException, IOException {
        this(
                algorithm,
                expiry,
                null,
                new GeneralName(
                        GeneralName.iPAddress,
                        ProxyFixture.LOOPBACK.getAddress().getHostAddress()));
    }

    /** It is valid for two days. A null issuer makes it self-signed; any other must have the same algorithm. */
    TestCertificate(final String algorithm, final Instant expiry, final TestCertificate issuer, final GeneralName host)
            throws GeneralSecurityException, IOException {
        final boolean isRsa = algorithm.equals("RSA");
        final KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(isRsa ? 2048 : EC_BITS);
        keys = generator.generateKeyPair();
        final AlgorithmIdentifier signedWith = isRsa
                ? new AlgorithmIdentifier(PKCSObjectIdentifiers.sha256WithRSAEncryption, DERNull.INSTANCE)
                : new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        final TBSCertificate body = body(signedWith, expiry, issuer == null ? name : issuer.name, host);
        final Signature signature = Signature.getInstance(isRsa ? "SHA256withRSA" : "SHA256withECDSA");
        signature.initSign((issuer == null ? keys : issuer.keys).getPrivate());
        signature.update(body.getEncoded());
        encoded = new DERSequence(new ASN1Encodable[] {body, signedWith, new DERBitString(signature.sign())})
                .getEncoded();
    }

    /** Replaces a file in one step, with mode 0600. */
    static Path write(final Path file, final String text) throws IOException {
        final Path temporary = Files.writeString(Files.createTempFile(file.getParent(), null, null), text);
        return Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }

    String certificatePem() {
        return pem("CERTIFICATE", encoded);
    }

    String keyPem() {
        return pem("PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    /** Returns the key in PKCS#1 or SEC1 format. */
    String traditionalKeyPem() throws IOException {
        final PrivateKeyInfo info = PrivateKeyInfo.getInstance(keys.getPrivate().getEncoded());
        if (keys.getPrivate().getAlgorithm().equals("RSA")) {
            return pem("RSA PRIVATE KEY", info.getPrivateKey().getOctets());
        }
        final ASN1Encodable curve = info.getPrivateKeyAlgorithm().getParameters();
        final ECPrivateKey key = ECPrivateKey.getInstance(info.parsePrivateKey());
        return pem("EC PARAMETERS", curve.toASN1Primitive().getEncoded())
                + pem("EC PRIVATE KEY", new ECPrivateKey(EC_BITS, key.getKey(), curve).getEncoded());
    }

    TrustManagerFactory trust() throws GeneralSecurityException, IOException {
        final TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        final KeyStore store = emptyStore();
        store.setCertificateEntry("server", certificate());
        trust.init(store);
        return trust;
    }

    /** Returns the context of a client that trusts only this certificate, and presents {@code own} unless it is null. */
    SSLContext clientContext(final TestCertificate own) throws GeneralSecurityException, IOException {
        final char[] password = "test".toCharArray();
        final KeyStore store = emptyStore();
        if (own != null) {
            store.setKeyEntry("client", own.keys.getPrivate(), password, new Certificate[] {own.certificate()});
        }
        final KeyManagerFactory identity = KeyManagerFactory.getInstance("SunX509");
        identity.init(store, password);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(identity.getKeyManagers(), trust().getTrustManagers(), null);
        return context;
    }

    private TBSCertificate body(
            final AlgorithmIdentifier signedWith, final Instant expiry, final X500Name issuer, final GeneralName host)
            throws IOException {
        final ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(host));
        final V3TBSCertificateGenerator body = new V3TBSCertificateGenerator();
        body.setSerialNumber(new ASN1Integer(1));
        body.setSignature(signedWith);
        body.setIssuer(issuer);
        body.setSubject(name);
        body.setStartDate(new Time(Date.from(expiry.minus(Duration.ofDays(2)))));
        body.setEndDate(new Time(Date.from(expiry)));
        body.setSubjectPublicKeyInfo(
                SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded()));
        body.setExtensions(extensions.generate());
        return body.generateTBSCertificate();
    }

    Certificate certificate() throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        final KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    static String pem(final String type, final byte[] content) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + type
                + "-----\n";
    }
}
